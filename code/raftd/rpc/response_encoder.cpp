#include "raftd/rpc/response_encoder.h"

#include <google/protobuf/io/coded_stream.h>
#include <grpcpp/support/slice.h>

#include <algorithm>
#include <array>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace raft::service {
namespace {

using google::protobuf::io::CodedOutputStream;
using KeyValueRef = Shared<store::KeyValue>;

constexpr std::size_t min_shared_value = 4096;  // bytes; copying a smaller value is cheaper
constexpr std::size_t typical_response = 1000;
constexpr std::size_t max_chunk = 256 << 10;

// The two sinks for write_fields().
struct SizeCounter {
  std::size_t size = 0;

  void varint(std::uint64_t value) { size += CodedOutputStream::VarintSize64(value); }
  void bytes(std::string_view text) { size += text.size(); }
  void value_of(const KeyValueRef& kv) { size += kv->value.size(); }
};

class SliceWriter {
 public:
  SliceWriter() { chunk_.reserve(typical_response); }

  void varint(std::uint64_t value) {
    std::array<std::uint8_t, 10> encoded;
    const std::uint8_t* const end = CodedOutputStream::WriteVarint64ToArray(value, encoded.data());
    chunk_.append(reinterpret_cast<const char*>(encoded.data()),
                  static_cast<std::size_t>(end - encoded.data()));
  }
  void bytes(std::string_view text) {
    if (chunk_.size() >= max_chunk) end_chunk();
    chunk_ += text;
  }
  void value_of(const KeyValueRef& kv) {
    if (kv->value.size() < min_shared_value) return bytes(kv->value);
    end_chunk();
    const auto release = [](void* owner) { delete static_cast<KeyValueRef*>(owner); };
    slices_.emplace_back(const_cast<char*>(kv->value.data()), kv->value.size(), release,
                         new KeyValueRef(kv));
  }

  grpc::ByteBuffer finish() {
    if (slices_.empty()) {
      const grpc::Slice whole(chunk_);
      return {&whole, 1};
    }
    end_chunk();
    return {slices_.data(), slices_.size()};
  }

 private:
  void end_chunk() {
    slices_.emplace_back(chunk_);
    chunk_.clear();
  }

  std::string chunk_;
  std::vector<grpc::Slice> slices_;
};

// As proto3 requires, a scalar field with its default value is left out.
void number_field(auto& out, unsigned field, auto value) {
  if (value == decltype(value){}) return;
  out.varint(field << 3);
  out.varint(static_cast<std::uint64_t>(value));
}

void length_prefix(auto& out, unsigned field, std::size_t size) {
  out.varint(field << 3 | 2);
  out.varint(size);
}

void bytes_field(auto& out, unsigned field, std::string_view text) {
  if (text.empty()) return;
  length_prefix(out, field, text.size());
  out.bytes(text);
}

// A response inside a transaction's response, as a ResponseOp.
struct Operation {
  const store::Response& response;
};
struct WithHeader {
  member::Header header;
  const store::Response& response;
};

template <class Out>
void write_fields(Out& out, const member::Header& header);
template <class Out>
void write_fields(Out& out, const KeyValueRef& kv);
template <class Out>
void write_fields(Out& out, const store::Event& event);
template <class Out>
void write_fields(Out& out, const Operation& operation);
template <class Out>
void write_fields(Out& out, const WithHeader& message);

template <class Out, class Message>
void message_field(Out& out, unsigned field, const Message& message) {
  SizeCounter counter;
  write_fields(counter, message);
  length_prefix(out, field, counter.size);
  if constexpr (std::same_as<Out, SizeCounter>) {
    out.size += counter.size;
  } else {
    write_fields(out, message);
  }
}

template <class Out>
void write_fields(Out& out, const member::Header& header) {
  number_field(out, 1, header.cluster_id);
  number_field(out, 2, header.member_id);
  number_field(out, 3, header.revision);
  number_field(out, 4, header.raft_term);
}

template <class Out>
void write_fields(Out& out, const KeyValueRef& kv) {
  bytes_field(out, 1, kv->key);
  number_field(out, 2, kv->create_revision);
  number_field(out, 3, kv->mod_revision);
  number_field(out, 4, kv->version);
  if (!kv->value.empty()) {
    length_prefix(out, 5, kv->value.size());
    out.value_of(kv);
  }
  number_field(out, 6, kv->lease);
}

template <class Out>
void write_fields(Out& out, const store::Event& event) {
  number_field(out, 1, event.kv->deleted());
  message_field(out, 2, event.kv);
  if (event.prev_kv) message_field(out, 3, *event.prev_kv);
}

template <class Out>
void write_fields(Out& out, const Operation& operation) {
  const auto& body = operation.response.body;
  unsigned field = 4;
  if (std::holds_alternative<store::RangeResponse>(body)) field = 1;
  if (std::holds_alternative<store::PutResponse>(body)) field = 2;
  if (std::holds_alternative<store::DeleteRangeResponse>(body)) field = 3;
  message_field(out, field,
                WithHeader{{.revision = operation.response.revision}, operation.response});
}

template <class Out>
void write_fields(Out& out, const WithHeader& message) {
  message_field(out, 1, message.header);
  const auto& body = message.response.body;
  if (const auto* range = std::get_if<store::RangeResponse>(&body)) {
    for (const KeyValueRef& kv : range->kvs) message_field(out, 2, kv);
    number_field(out, 3, range->more);
    number_field(out, 4, range->count);
  } else if (const auto* put = std::get_if<store::PutResponse>(&body)) {
    if (put->prev_kv) message_field(out, 2, *put->prev_kv);
  } else if (const auto* deletion = std::get_if<store::DeleteRangeResponse>(&body)) {
    number_field(out, 2, deletion->deleted);
    for (const KeyValueRef& kv : deletion->prev_kvs) message_field(out, 3, kv);
  } else if (const auto* txn = std::get_if<store::TxnResponse>(&body)) {
    number_field(out, 2, txn->succeeded);
    for (const store::Response& part : txn->responses) message_field(out, 3, Operation{part});
  }
}

// Takes the cost of encoding from `budget`, and returns false once that is used up.
bool fits(const store::Response& response, std::size_t& budget) {
  const auto spend = [&](std::size_t cost) {
    if (cost > budget) return false;
    budget -= cost;
    return true;
  };
  const auto all_fit = [&](const std::vector<KeyValueRef>& kvs) {
    return std::ranges::all_of(kvs, [&](const KeyValueRef& kv) { return spend(kv->bytes()); });
  };
  const auto& body = response.body;
  if (const auto* range = std::get_if<store::RangeResponse>(&body)) return all_fit(range->kvs);
  if (const auto* put = std::get_if<store::PutResponse>(&body)) {
    return !put->prev_kv || spend((*put->prev_kv)->bytes());
  }
  if (const auto* deletion = std::get_if<store::DeleteRangeResponse>(&body)) {
    return all_fit(deletion->prev_kvs);
  }
  const auto* const txn = std::get_if<store::TxnResponse>(&body);
  return txn == nullptr || std::ranges::all_of(txn->responses, [&](const store::Response& part) {
           return spend(store::KeyValue::numbers_and_lengths) && fits(part, budget);
         });
}

}  // namespace

grpc::ByteBuffer encode_response(const member::Header& header, const store::Response& response) {
  SliceWriter out;
  write_fields(out, WithHeader{header, response});
  return out.finish();
}

grpc::ByteBuffer encode_response(member::Header header, const store::WatchResponse& response) {
  header.revision = response.revision;
  SliceWriter out;
  message_field(out, 1, header);
  number_field(out, 2, response.id);
  number_field(out, 3, response.created);
  number_field(out, 4, response.canceled);
  number_field(out, 5, response.compact_revision);
  bytes_field(out, 6, response.cancel_reason);
  number_field(out, 7, response.fragment);
  for (const store::Event& event : response.events) message_field(out, 11, event);
  return out.finish();
}

bool is_quick_to_encode(const store::Response& response) {
  std::size_t budget = 16 << 10;
  return fits(response, budget);
}

}  // namespace raft::service
