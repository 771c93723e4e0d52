#pragma once
/// @file
/// Whoever has started this process and wants to know when it is ready: systemd does, for units of
/// `Type=notify`. It says in the variable NOTIFY_SOCKET where it listens (sd_notify(3)).

#include <string_view>

namespace raft::service {

/// @param state  "READY=1". Nothing happens if nobody wants to know
void tell_supervisor(std::string_view state);

}  // namespace raft::service
