#include "raftd/http2/request_scanner.h"

#include <algorithm>
#include <utility>

namespace raft::service::http2 {
namespace {

// RFC 7541, appendix A.
constexpr std::size_t content_type_index = 31;
constexpr std::size_t user_agent_index = 58;
constexpr std::size_t first_dynamic_index = 62;

// The two texts of interest in HPACK's Huffman code, so that nothing needs decoding. The second
// ends at a byte boundary, and is therefore also a prefix of "application/grpc+proto".
constexpr std::string_view coded_content_type = "\x21\xea\x49\x6a\x4a\xc9\xf5\x59\x7f";
constexpr std::string_view coded_grpc = "\x1d\x75\xd0\x62\x0d\x26\x3d\x4c\x4d\x65\x64";
// "grpc" and the first bit of "-".
constexpr std::string_view coded_grpc_agent = "\x9a\xca\xc8";
// "grpc-no", the start of "grpc-node-js".
constexpr std::string_view coded_node_agent = "\x9a\xca\xc8\xb5\x47";

struct Literal {
  bool huffman = false;
  std::string_view bytes = {};
};

unsigned first_byte(std::string_view bytes) { return static_cast<std::uint8_t>(bytes.front()); }

// RFC 7541, section 5.1.
std::optional<std::size_t> take_integer(std::string_view& block, unsigned prefix_bits) {
  if (block.empty()) return std::nullopt;
  const unsigned mask = (1U << prefix_bits) - 1;
  std::size_t number = first_byte(block) & mask;
  block.remove_prefix(1);
  if (number < mask) return number;
  for (unsigned shift = 0; shift <= 21 && !block.empty(); shift += 7) {
    const unsigned byte = first_byte(block);
    block.remove_prefix(1);
    number += std::size_t{byte & 0x7fU} << shift;
    if (byte < 0x80) return number;
  }
  return std::nullopt;
}

// RFC 7541, section 5.2.
std::optional<Literal> take_literal(std::string_view& block) {
  const bool huffman = !block.empty() && first_byte(block) >= 0x80;
  const auto size = take_integer(block, 7);
  if (!size || *size > block.size()) return std::nullopt;
  const Literal literal{huffman, block.substr(0, *size)};
  block.remove_prefix(*size);
  return literal;
}

}  // namespace

// RFC 9113, section 6.5.1. Other clients that use the same two settings as Go's library are rare,
// because nearly all of them also disable server push.
std::optional<bool> are_settings_of_grpc_library(std::string_view payload) {
  using std::string_view_literals::operator""sv;
  constexpr std::size_t setting_bytes = 6;
  constexpr std::string_view initial_window_size = "\0\4"sv;
  constexpr std::string_view max_header_list_size = "\0\6"sv;
  constexpr std::string_view grpc_true_binary_metadata = "\xfe\x03";
  std::optional<bool> known;
  for (; payload.size() >= setting_bytes; payload.remove_prefix(setting_bytes)) {
    const std::string_view name = payload.substr(0, 2);
    if (name == grpc_true_binary_metadata) return true;
    if (name != initial_window_size && name != max_header_list_size) known = false;
  }
  return known;
}

std::vector<RequestScanner::Request> RequestScanner::scan(std::string_view bytes) {
  std::vector<Request> requests;
  frames_.read(bytes, [&](const FrameHeader& frame, std::size_t offset, std::string_view part) {
    if (frame.type != FrameType::headers && frame.type != FrameType::continuation) return;
    add_fragment(frame, offset, part);
    if (!frame.has(end_headers_flag) || offset + part.size() < frame.length) return;
    const Request request = decode_block(frame.stream);
    if (frame.stream <= last_stream_) return;  // trailers
    last_stream_ = frame.stream;
    requests.push_back(request);
  });
  return requests;
}

// RFC 9113, section 6.2.
void RequestScanner::add_fragment(const FrameHeader& frame, std::size_t offset,
                                  std::string_view part) {
  const bool padded = frame.type == FrameType::headers && frame.has(padded_flag);
  const bool prioritized = frame.type == FrameType::headers && frame.has(priority_flag);
  if (offset == 0) padding_ = padded && !part.empty() ? first_byte(part) : 0;
  const std::size_t start = (padded ? 1U : 0U) + (prioritized ? 5U : 0U);
  if (start + padding_ > frame.length || block_.size() + part.size() > max_block_bytes) {
    failed_ = true;
    return;
  }
  const std::size_t first = std::max(start, offset);
  const std::size_t end = std::min(frame.length - padding_, offset + part.size());
  if (first < end) block_ += part.substr(first - offset, end - first);
}

RequestScanner::Request RequestScanner::decode_block(std::uint32_t stream) {
  const std::string whole = std::exchange(block_, {});
  Request request{stream};
  for (std::string_view block = whole; !block.empty() && !failed_;) {
    const auto field = take_field(block);
    failed_ = !field;
    if (field && field->is_grpc) request.is_grpc = true;
    if (field && field->is_grpc_agent) request.has_grpc_agent = true;
  }
  return failed_ ? Request{stream} : request;
}

// RFC 7541, section 6.
std::optional<RequestScanner::Field> RequestScanner::take_field(std::string_view& block) {
  const unsigned kind = first_byte(block);
  if (kind >= 0x80) {
    const auto index = take_integer(block, 7);
    return index ? field_at(*index) : std::nullopt;
  }
  const bool resizes_table = (kind & 0xe0U) == 0x20;
  if (resizes_table) return take_integer(block, 5) ? std::optional(Field{}) : std::nullopt;

  const bool enters_table = kind >= 0x40;
  const auto name_index = take_integer(block, enters_table ? 6 : 4);
  auto field = name_index ? field_at(*name_index) : std::nullopt;
  if (!field) return std::nullopt;
  if (name_index == std::size_t{0}) {
    const auto name = take_literal(block);
    if (!name) return std::nullopt;
    field->is_content_type = name->bytes == (name->huffman ? coded_content_type : "content-type");
  }
  const auto value = take_literal(block);
  if (!value) return std::nullopt;
  field->is_grpc = field->is_content_type &&
                   value->bytes.starts_with(value->huffman ? coded_grpc : "application/grpc");
  field->is_grpc_agent = name_index == user_agent_index &&
                         value->bytes.starts_with(value->huffman ? coded_grpc_agent : "grpc") &&
                         !value->bytes.starts_with(value->huffman ? coded_node_agent : "grpc-no");
  if (enters_table) {
    (content_types_ <<= 1)[0] = field->is_content_type;
    (grpc_content_types_ <<= 1)[0] = field->is_grpc;
  }
  return field;
}

std::optional<RequestScanner::Field> RequestScanner::field_at(std::size_t index) const {
  if (index < first_dynamic_index) return Field{.is_content_type = index == content_type_index};
  const std::size_t age = index - first_dynamic_index;
  if (age >= max_table_entries) return std::nullopt;
  return Field{content_types_[age], grpc_content_types_[age]};
}

}  // namespace raft::service::http2
