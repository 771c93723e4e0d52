#include "raftd/security/requests.h"

#include "raftd/store/fields_as_bytes.h"
#include "raftd/store/requests.h"

namespace raft::security {
namespace {

// A request begins with its place in the list. Those of the store have the lower half.
constexpr unsigned char first_of_users = 128;
static_assert(std::variant_size_v<store::Request> <= first_of_users);

}  // namespace

std::string encoded(const UsersRequest& request) {
  std::string bytes;
  store::FieldWriter(bytes).add(request);
  bytes.front() = static_cast<char>(first_of_users + request.index());
  return bytes;
}

bool about_users(std::string_view request) {
  return !request.empty() && static_cast<unsigned char>(request.front()) >= first_of_users;
}

std::expected<UsersRequest, std::string> users_request_in(std::string_view bytes) {
  if (!about_users(bytes)) return std::unexpected("these bytes are no request about users");
  std::string fields(bytes);
  fields.front() = static_cast<char>(static_cast<unsigned char>(bytes.front()) - first_of_users);
  store::FieldReader reader(fields);
  UsersRequest request;
  reader.take(request);
  if (reader.at_end()) return request;
  return std::unexpected("these bytes are no request about users that this version knows");
}

}  // namespace raft::security
