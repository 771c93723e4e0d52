// Any request of a client, in JSON as HTTP has it or in protobuf's own bytes, on its way into a
// store and back. The first byte says which kind it is.

#include <google/protobuf/util/json_util.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "raft/core/ensure.h"
#include "raftd/rpc/translation.h"
#include "raftd/security/guarded_store.h"
#include "raftd/store/encoding.h"
#include "raftd/store/request_check.h"

namespace {

using namespace raft;

store::Answer ask(security::GuardedStore& machine, const store::Request& request) {
  const auto bytes =
      machine.apply(security::signed_by(security::Nobody{}, store::encoded(request)));
  auto answer = store::answer_in(bytes);
  ensure(answer.has_value(), "an answer that can be read");
  return *std::move(answer);
}

security::GuardedStore some_keys() {
  security::GuardedStore machine;
  for (const char* key : {"a", "b", "c", "a"}) {
    ensure(ask(machine, store::Put{.key = key, .value = "1"}).has_value(), "a key");
  }
  return machine;
}

store::Request in_log(const auto& request) { return service::translated(request); }
// What changes nothing is asked in a transaction here.
store::Request in_log(const etcdserverpb::RangeRequest& request) {
  return store::Txn{.success = {store::Operation{service::translated(request)}}};
}

template <class Request, class Response>
void read(const std::string& text) {
  Request request;
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  if (!google::protobuf::util::JsonStringToMessage(text, &request, options).ok() &&
      !request.ParseFromString(text)) {
    return;
  }
  static const security::GuardedStore before = some_keys();
  security::GuardedStore machine = before;
  const store::Request asked = in_log(request);
  const auto objection = store::objection_to(asked);
  const store::Answer answer = ask(machine, asked);
  ensure(!objection || !answer, "a store that refuses what its member does");
  if (!answer) {
    ensure(!service::status_of(answer.error()).ok(), "a status for each error");
    ensure(machine.store().revision() == before.store().revision(), "nothing done when refused");
    return;
  }
  Response response;
  service::translate(*answer, response);
  std::string json;
  ensure(google::protobuf::util::MessageToJsonString(response, &json).ok(), "an answer in JSON");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace etcdserverpb;
  if (size == 0) return 0;
  const std::string text(reinterpret_cast<const char*>(data) + 1, size - 1);
  switch (data[0]) {
    case 'r':
      read<RangeRequest, TxnResponse>(text);
      break;
    case 'p':
      read<PutRequest, PutResponse>(text);
      break;
    case 'd':
      read<DeleteRangeRequest, DeleteRangeResponse>(text);
      break;
    default:
      read<TxnRequest, TxnResponse>(text);
  }
  return 0;
}
