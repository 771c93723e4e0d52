#pragma once
/// @file
/// The byte order mark that some editors put at the start of a UTF-8 file.

#include <string_view>

namespace raft {

/// `file` without its leading UTF-8 byte order mark, if it has one.
constexpr std::string_view without_byte_order_mark(std::string_view file) {
  return file.starts_with("\xef\xbb\xbf") ? file.substr(3) : file;
}

}  // namespace raft
