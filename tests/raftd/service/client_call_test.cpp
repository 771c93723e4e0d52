#include "raftd/listener/client_call.h"

#include <gmock/gmock.h>
#include <grpcpp/create_channel_posix.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/server_posix.h>
#include <rpc.grpc.pb.h>
#include <sys/socket.h>

#include <array>
#include <memory>
#include <string>

namespace raft::service {
namespace {

// Responds with how the call's client was classified.
class ClassifyingService final : public etcdserverpb::Maintenance::CallbackService {
  grpc::ServerUnaryReactor* Status(grpc::CallbackServerContext* context,
                                   const etcdserverpb::StatusRequest* request,
                                   etcdserverpb::StatusResponse* response) override {
    ClientCall& call = counted(context, request);
    response->set_version(std::string(call.refused() ? "refused" : "served") +
                          (call.client().remote ? " remote" : " loopback") +
                          (call.client().has_certificate ? " certificate" : ""));
    grpc::ServerUnaryReactor* const reactor = call.unary_reactor();
    call.finish(grpc::Status::OK);
    return reactor;
  }
};

class GatewayMetadata : public testing::Test {
 protected:
  GatewayMetadata() {
    grpc::ServerBuilder builder;
    builder.SetContextAllocator(std::make_unique<ClientCalls>(100));
    builder.RegisterService(&service_);
    server_ = builder.BuildAndStart();
  }

  std::shared_ptr<grpc::Channel> in_process() { return server_->InProcessChannel({}); }

  // gRPC gives this connection an address that is neither TCP nor a relay.
  std::shared_ptr<grpc::Channel> socket_pair() {
    std::array<int, 2> sockets = {};
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, sockets.data()), 0);
    grpc::AddInsecureChannelFromFd(server_.get(), sockets[0]);
    return grpc::CreateInsecureChannelFromFd("pair", sockets[1]);
  }

  // The call claims a loopback address and a certificate.
  static std::string classify(const std::shared_ptr<grpc::Channel>& channel,
                              const std::string& secret) {
    grpc::ClientContext context;
    context.AddMetadata(gateway_loopback_key, "true");
    context.AddMetadata(gateway_certificate_key, "true");
    if (!secret.empty()) context.AddMetadata(gateway_secret_key, secret);
    etcdserverpb::StatusResponse response;
    EXPECT_TRUE(etcdserverpb::Maintenance::NewStub(channel)->Status(&context, {}, &response).ok());
    return response.version();
  }

 private:
  ClassifyingService service_;
  std::unique_ptr<grpc::Server> server_;
};

TEST_F(GatewayMetadata, IsTrustedFromTheGateway) {
  EXPECT_EQ(classify(in_process(), gateway_secret()), "served loopback certificate");
}

TEST_F(GatewayMetadata, DoesNotAdmitACallFromAnUnknownAddress) {
  for (const auto& channel : {socket_pair(), in_process()}) {
    EXPECT_EQ(classify(channel, ""), "refused remote");
    EXPECT_EQ(classify(channel, "true"), "refused remote");
    EXPECT_EQ(classify(channel, std::string(gateway_secret().size(), 'x')), "refused remote");
  }
}

}  // namespace
}  // namespace raft::service
