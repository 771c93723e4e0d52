#pragma once
/// @file
/// Makes the functions for small files available in namespace `service`.

#include "raft/directory/small_file.h"

namespace raft::service {

using net::perform_all;
using net::read_small_file;
using net::replace_small_file;

}  // namespace raft::service
