#include "raftd/security/caller.h"

#include <utility>

#include "raftd/store/fields_as_bytes.h"

namespace raft::security {
namespace {

constexpr char proposal_id_tag = '\xff';  // a command without an ID starts with a Caller's index
constexpr std::size_t proposal_id_size = 17;

bool has_proposal_id(std::string_view command) {
  return command.size() >= proposal_id_size && command.front() == proposal_id_tag;
}

}  // namespace

std::string signed_by(const Caller& caller, std::string_view request) {
  std::string bytes;
  bytes.reserve(request.size() + 1);
  store::FieldWriter(bytes).add(caller);
  bytes += request;
  return bytes;
}

Signed signed_in(std::string_view bytes) {
  if (has_proposal_id(bytes)) bytes.remove_prefix(proposal_id_size);
  store::FieldReader reader(bytes);
  Caller caller;
  reader.take(caller);
  return reader.sound() ? Signed{std::move(caller), reader.rest()} : Signed{};
}

std::string command_prefix(const ProposalId& id, const Caller& caller) {
  std::string bytes(1, proposal_id_tag);
  store::FieldWriter writer(bytes);
  writer.add(id);
  writer.add(caller);
  return bytes;
}

std::optional<ProposalId> proposal_id_of(std::string_view command) {
  if (!has_proposal_id(command)) return std::nullopt;
  ProposalId id;
  store::FieldReader(command.substr(1)).take(id);
  return id;
}

}  // namespace raft::security
