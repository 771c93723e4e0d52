#pragma once
/// @file
/// Encodes the responses that contain keys straight from the store's values. Going through protobuf
/// messages would hold a response in memory three times. Here small values are copied once, and
/// large ones are not copied at all, however many clients receive them.

#include <grpcpp/support/byte_buffer.h>

#include "raftd/member/request.h"
#include "raftd/store/responses.h"
#include "raftd/store/watches.h"

namespace raft::service {

/// A RangeResponse, PutResponse, DeleteRangeResponse or TxnResponse, according to the body.
grpc::ByteBuffer encode_response(const member::Header& header, const store::Response& response);
/// A WatchResponse. The response's revision replaces the header's.
grpc::ByteBuffer encode_response(member::Header header, const store::WatchResponse& response);

/// Whether encoding takes only microseconds. This check does, too.
bool is_quick_to_encode(const store::Response& response);

}  // namespace raft::service
