#include "raftd/http/json_gateway.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/impl/codegen/proto_utils.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <charconv>
#include <chrono>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raftd/base/throttled_warning.h"
#include "raftd/http/json_requests.h"
#include "raftd/listener/client_call.h"
#include "raftd/rpc/translation.h"

namespace raft::service {
namespace {

using ProtoMessage = google::protobuf::Message;
using Json = nlohmann::ordered_json;

// Larger responses are counted while they wait to be sent, and converted on a separate thread.
constexpr std::size_t small_message_bytes = Admission::always_granted;

// A client that half-closes does so right after its request. One that closes later has given up,
// and its login must not hold up the others.
constexpr std::chrono::milliseconds half_close_grace{100};

// Consumes `bytes`.
std::string json_of(grpc::ByteBuffer& bytes, const google::protobuf::Descriptor& type) {
  const std::size_t size = bytes.Length();
  const std::unique_ptr<ProtoMessage> message = new_message(type);
  const grpc::Status parsed =
      grpc::SerializationTraits<ProtoMessage>::Deserialize(&bytes, message.get());
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string json;
  json.reserve(size + size / 2);
  ensure(parsed.ok() && google::protobuf::util::MessageToJsonString(*message, &json, options).ok(),
         "a message of ours that JSON can say");
  return json;
}

unsigned http_status_of(grpc::StatusCode code) {
  switch (code) {
    case grpc::StatusCode::OK:
      return 200;
    case grpc::StatusCode::INVALID_ARGUMENT:
    case grpc::StatusCode::FAILED_PRECONDITION:
    case grpc::StatusCode::OUT_OF_RANGE:
      return 400;
    case grpc::StatusCode::UNAUTHENTICATED:
      return 401;
    case grpc::StatusCode::PERMISSION_DENIED:
      return 403;
    case grpc::StatusCode::NOT_FOUND:
      return 404;
    case grpc::StatusCode::CANCELLED:
      return 408;
    case grpc::StatusCode::ALREADY_EXISTS:
    case grpc::StatusCode::ABORTED:
      return 409;
    case grpc::StatusCode::RESOURCE_EXHAUSTED:
      return 429;
    case grpc::StatusCode::UNIMPLEMENTED:
      return 501;
    case grpc::StatusCode::UNAVAILABLE:
      return 503;
    case grpc::StatusCode::DEADLINE_EXCEEDED:
      return 504;
    default:
      return 500;
  }
}

// These calls last until the client leaves, so they must notice the end of its input.
bool waits_without_limit(const CallDescription& call) {
  const std::string_view name = call.name();
  return name == "Watch" || name == "Observe" || name == "Lock" || name == "Campaign";
}

// Parses gRPC's notation for timeouts, such as "5S" or "100m".
std::optional<std::chrono::microseconds> parse_timeout(std::string_view text) {
  if (text.size() < 2 || text.size() > 9) return std::nullopt;
  std::uint32_t count = 0;
  if (std::from_chars(text.data(), &text.back(), count).ptr != &text.back()) return std::nullopt;
  using namespace std::chrono;
  switch (text.back()) {
    case 'H':
      return hours(count);
    case 'M':
      return minutes(count);
    case 'S':
      return seconds(count);
    case 'm':
      return milliseconds(count);
    case 'u':
      return microseconds(count);
    case 'n':
      return microseconds(count / 1000);
    default:
      return std::nullopt;
  }
}

// Passes on the headers that the services read, under the names that etcd's gateway uses.
grpc::Status apply_headers(const HttpRequest& request, grpc::ClientContext& context) {
  std::vector<std::pair<std::string, std::string>> metadata;
  if (!request.authorization.empty()) metadata.emplace_back("authorization", request.authorization);
  for (const std::string key : {"token", "authorization", "hasleader"}) {
    const auto header = request.grpc_headers.find("grpc-metadata-" + key);
    if (header != request.grpc_headers.end()) metadata.emplace_back(key, header->second);
  }
  for (const auto& [key, value] : metadata) {
    // gRPC ends the process if it is given anything else.
    if (std::ranges::all_of(value, [](char c) { return c >= ' ' && c <= '~'; })) {
      context.AddMetadata(key, value);
    } else if (key != "hasleader") {
      return status_of(store::Error::invalid_auth_token);
    }
  }
  context.AddMetadata(gateway_secret_key, gateway_secret());
  context.AddMetadata(gateway_connection_key, request.client);
  if (!request.connection.remote) context.AddMetadata(gateway_loopback_key, "true");
  if (request.connection.has_certificate) context.AddMetadata(gateway_certificate_key, "true");

  const auto header = request.grpc_headers.find("grpc-timeout");
  if (header == request.grpc_headers.end()) return grpc::Status::OK;
  const auto timeout = parse_timeout(header->second);
  if (!timeout) {
    return {grpc::StatusCode::INVALID_ARGUMENT,
            "invalid Grpc-Timeout header: use up to eight digits and a unit, such as 5S or 100m"};
  }
  constexpr std::chrono::microseconds longest = std::chrono::years(100);  // avoids an overflow
  context.set_deadline(std::chrono::system_clock::now() + std::min(*timeout, longest));
  return grpc::Status::OK;
}

}  // namespace

struct JsonGateway::Shared {
  std::shared_ptr<grpc::Channel> channel;
  // A large response would occupy one of gRPC's few threads for seconds.
  boost::asio::thread_pool converter{1};
  ThrottledWarning memory_warning = {};
  std::mutex mutex = {};  // guards `admission`
  Admission admission = {};
};

// To gRPC every call is a stream, that of one answer too; so one class makes them all. It lives
// until the call has ended.
class JsonGateway::Call final : public grpc::ClientBidiReactor<ProtoMessage, grpc::ByteBuffer>,
                                public std::enable_shared_from_this<Call> {
 public:
  Call(Shared& shared, const CallDescription& method, std::shared_ptr<HttpAnswer> answer)
      : shared_(shared), method_(method), answer_(std::move(answer)) {}

  void begin(const HttpRequest& request) {
    client_ = request.client;
    const grpc::Status headers = apply_headers(request, context_);
    if (!headers.ok()) return give_error(headers, *answer_);
    auto parsed = parse_json_requests(request.body, method_);
    if (!parsed) return give_error(parsed.error(), *answer_);
    requests_ = *std::move(parsed);
    // A stream's service reads the next request only when the client takes the responses.
    if (requests_.size() > 1) {
      std::size_t bytes = 0;
      for (const auto& message : requests_) bytes += message->SpaceUsedLong();
      if (!hold(requests_held_, bytes)) return give_error(no_room_for_stream(), *answer_);
    }

    self_ = shared_from_this();
    answer_->when_left([weak = weak_from_this()] {
      const auto self = weak.lock();
      if (!self) return;
      self->left_ = true;
      self->context_.TryCancel();
    });
    if (waits_without_limit(method_)) answer_->leave_on_end_of_input();
    if (method_.name() == "Authenticate") answer_->leave_on_late_end_of_input(half_close_grace);
    const std::string name = fmt::format("/{}/{}", method_.service()->full_name(), method_.name());
    grpc::TemplatedGenericStub<ProtoMessage, grpc::ByteBuffer>(shared_.channel)
        .PrepareBidiStreamingCall(&context_, name, {}, this);
    write_next();
    StartRead(&response_);
    StartCall();
  }

 private:
  void write_next() {
    const ProtoMessage* const request = requests_[written_++].get();
    written_ == requests_.size() ? StartWriteLast(request, {}) : StartWrite(request);
  }
  void OnWriteDone(bool ok) override {
    if (ok && written_ < requests_.size()) return write_next();
    requests_ = std::vector<std::unique_ptr<ProtoMessage>>();
    hold(requests_held_, 0);
  }

  void OnReadDone(bool ok) override {
    if (!ok || !method_.server_streaming()) return;
    AddHold();  // the next step is another thread's
    send_response([this](bool sent) {
      sent ? StartRead(&response_) : context_.TryCancel();
      RemoveHold();
    });
  }

  void OnDone(const grpc::Status& status) override {
    if (method_.server_streaming()) {
      end_stream(no_room_ ? no_room_for_stream() : status);
    } else if (!status.ok()) {
      give_error(status, *answer_);
    } else if (response_.Length() <= small_message_bytes) {
      answer_->give(200, "application/json", json_of(response_, *method_.output_type()));
    } else {
      return send_response([this](bool sent) {
        if (sent) answer_->end();
        // The call has succeeded, and `too_many_requests` would say that a write had no effect.
        const auto error = method_.name() == "Range" ? store::Error::too_many_requests
                                                     : store::Error::response_too_large;
        if (no_room_) give_error(status_of(error), *answer_);
        finish();
      });
    }
    finish();
  }
  void finish() { const std::shared_ptr<Call> self = std::exchange(self_, nullptr); }

  // Sends `response_` as one piece of the HTTP response. `done` may destroy this call.
  void send_response(const std::function<void(bool sent)>& done) {
    if (response_.Length() <= small_message_bytes) return convert_and_send(done);
    no_room_ = !hold(response_held_, copies_of_a_message * response_.Length());
    if (no_room_) return done(false);
    boost::asio::post(shared_.converter, [this, done] {
      const auto release = [this, done](bool sent) {
        hold(response_held_, 0);
        done(sent);
      };
      left_ ? release(false) : convert_and_send(release);
    });
  }
  void convert_and_send(std::function<void(bool sent)> done) {
    std::string json = json_of(response_, *method_.output_type());
    if (method_.server_streaming()) json.insert(0, "{\"result\":").append("}\n");
    told_ = true;
    std::shared_ptr(answer_)->tell(std::move(json), std::move(done));
  }

  void end_stream(const grpc::Status& status) {
    if (status.ok()) return answer_->end();
    const unsigned http_status = http_status_of(status.error_code());
    const Json error = {{"error",
                         {{"grpc_code", static_cast<int>(status.error_code())},
                          {"http_code", http_status},
                          {"message", status.error_message()}}}};
    const std::string line = error.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
    if (!told_) return answer_->give(http_status, "application/json", line);
    answer_->tell(line, [answer = answer_](bool) { answer->end(); });
  }

  bool hold(Admission::Holding& holding, std::size_t bytes) {
    {
      const std::lock_guard lock(shared_.mutex);
      if (shared_.admission.resize(client_, holding, bytes)) return true;
    }
    shared_.memory_warning.log(fmt::format(
        "rejected an HTTP call from {} that needs {} bytes: the memory for unsent messages is used "
        "up. Check for clients that do not read their responses",
        client_, bytes));
    return false;
  }

  Shared& shared_;  // valid while `answer_` is held
  const CallDescription& method_;
  // Shutdown waits for this, so it must be destroyed after `context_`. Otherwise a callback thread
  // could release the channel last, which destroys the callback threads.
  std::shared_ptr<HttpAnswer> answer_;
  std::string client_;
  std::vector<std::unique_ptr<ProtoMessage>> requests_;
  std::size_t written_ = 0;
  Admission::Holding requests_held_;
  grpc::ByteBuffer response_;
  Admission::Holding response_held_;
  bool told_ = false;     // the HTTP response has begun
  bool no_room_ = false;  // for a response
  std::atomic<bool> left_ = false;
  grpc::ClientContext context_;
  std::shared_ptr<Call> self_;
};

JsonGateway::JsonGateway(std::shared_ptr<grpc::Channel> channel)
    : shared_(new Shared{.channel = std::move(channel)}) {}

JsonGateway::~JsonGateway() = default;

void JsonGateway::call(const CallDescription& call, const HttpRequest& request,
                       std::shared_ptr<HttpAnswer> answer) const {
  std::make_shared<Call>(*shared_, call, std::move(answer))->begin(request);
}

void give_error(const grpc::Status& error, HttpAnswer& answer) {
  const Json told = {{"error", error.error_message()},
                     {"code", static_cast<int>(error.error_code())},
                     {"message", error.error_message()}};
  answer.give(http_status_of(error.error_code()), "application/json",
              told.dump(-1, ' ', false, Json::error_handler_t::replace));
}

}  // namespace raft::service
