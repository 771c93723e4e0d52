#pragma once
/// @file
/// Makes the member's address book and URL functions available in namespace `service`.

#include "raftd/member/address_book.h"

namespace raft::service {

using member::AddressBook;
using member::entry_of;
using member::host_and_port;
using member::place_of;
using member::split_at_commas;

}  // namespace raft::service
