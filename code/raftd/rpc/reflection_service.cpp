#include "raftd/rpc/reflection_service.h"

#include <election.pb.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <health.pb.h>
#include <lock.pb.h>
#include <rpc.pb.h>

#include <algorithm>
#include <cstddef>
#include <vector>

#include "raftd/listener/client_call.h"

namespace raft::service {
namespace {

using google::protobuf::FileDescriptor;

void list_services(reflection::ListServiceResponse& list) {
  // A message of each file that has services for clients.
  for (const auto* message :
       {etcdserverpb::PutRequest::descriptor(), v3lockpb::LockRequest::descriptor(),
        v3electionpb::CampaignRequest::descriptor(),
        grpc::health::v1::HealthCheckRequest::descriptor(),
        reflection::ServerReflectionRequest::descriptor()}) {
    for (int i = 0; i < message->file()->service_count(); ++i) {
      list.add_service()->set_name(message->file()->service(i)->full_name());
    }
  }
}

void describe_with_imports(const FileDescriptor* first, reflection::FileDescriptorResponse& told) {
  std::vector<const FileDescriptor*> files{first};
  for (std::size_t next = 0; next < files.size(); ++next) {
    const FileDescriptor& one = *files[next];
    google::protobuf::FileDescriptorProto description;
    one.CopyTo(&description);
    told.add_file_descriptor_proto(description.SerializeAsString());
    for (int i = 0; i < one.dependency_count(); ++i) {
      if (!std::ranges::count(files, one.dependency(i))) files.push_back(one.dependency(i));
    }
  }
}

const FileDescriptor* file_asked_for(const reflection::ServerReflectionRequest& request) {
  constexpr std::size_t longest_name = 200;  // the search copies a name once for each of its dots
  if (request.file_containing_symbol().size() > longest_name) return nullptr;
  const auto& pool = *google::protobuf::DescriptorPool::generated_pool();
  return request.has_file_by_filename()
             ? pool.FindFileByName(request.file_by_filename())
             : pool.FindFileContainingSymbol(request.file_containing_symbol());
}

// The next question is read when the answer is taken, so a client that reads nothing costs one.
class ReflectionStream final : public ReflectionService::Call {
 public:
  explicit ReflectionStream(bool has_room) {
    has_room ? StartRead(&request_) : Finish(no_room_for_stream());
  }

 private:
  void OnReadDone(bool well) override {
    if (!well) return Finish(grpc::Status::OK);
    response_.Clear();
    if (request_.has_list_services()) {
      list_services(*response_.mutable_list_services_response());
    } else if (const FileDescriptor* const found = file_asked_for(request_)) {
      describe_with_imports(found, *response_.mutable_file_descriptor_response());
    } else {
      response_.mutable_error_response()->set_error_code(grpc::StatusCode::NOT_FOUND);
      response_.mutable_error_response()->set_error_message("symbol or file not found");
    }
    request_ = {};  // it may be huge, and the stream may stay
    StartWrite(&response_);
  }
  void OnWriteDone(bool) override { StartRead(&request_); }
  void OnDone() override { delete this; }

  reflection::ServerReflectionRequest request_;
  reflection::ServerReflectionResponse response_;
};

}  // namespace

auto ReflectionService::ServerReflectionInfo(grpc::CallbackServerContext* context) -> Call* {
  constexpr std::size_t for_an_answer = 32 << 10;
  return new ReflectionStream(counted(context, nullptr).hold(for_an_answer));
}

}  // namespace raft::service
