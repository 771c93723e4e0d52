// What the headers of the plain program offered in release aea6053c but not in 94f2edb6, header by
// header. It is compiled like plain_94f2edb6.cpp. Chapter 12's version extends chapter 11's, so it
// has CHAPTER=11 and SECURITY in both programs.

#include "declarations.h"
#include "raft.h"

using namespace plain;

// ---- raft.h

#if CHAPTER >= 5
MEMBER(Server, ticks_since_contact, std::map<ServerId, std::size_t>);
MEMBER(Server, lost_entries, std::set<ServerId>);
MEMBER(Server, configuration_cache, ConfigurationCache);
MEMBER(Server, handle_success, void(ServerId, const AppendEntriesReply&));
MEMBER(Server, handle_rejection, void(ServerId, const AppendEntriesReply&));
MEMBER(Server, commit_candidates, std::set<Index>() const);
MEMBER(Server, new_servers_have_caught_up, bool());
MEMBER(Server, reachable_servers, std::set<ServerId>() const);
FUNCTION(Server::count_missing, std::size_t(const std::set<ServerId>&, const std::set<ServerId>&));
MEMBER(Server, tick_membership, void());
FUNCTION(Server::add_all, void(std::set<ServerId>&, const std::set<ServerId>&));
#if CHAPTER >= 5 && CHAPTER <= 7
AGGREGATE(ConfigurationCache, FIELD(indexes, std::set<Index>), FIELD(last_index, Index),
          FIELD(last_term, Term));
MEMBER(ConfigurationCache, matches, bool(const std::vector<Entry>&) const);
MEMBER(ConfigurationCache, update, void(const std::vector<Entry>&));
#endif
#if CHAPTER >= 8
AGGREGATE(ConfigurationCache, FIELD(indexes, std::set<Index>), FIELD(last_index, Index),
          FIELD(last_term, Term), FIELD(start, Index));
MEMBER(ConfigurationCache, matches, bool(const Log&) const);
MEMBER(ConfigurationCache, update, void(const Log&));
MEMBER(Server, snapshot_sent, std::set<ServerId>);
#endif
#if CHAPTER >= 9
MEMBER(Server, handle_verify_leader, void(ServerId, const VerifyLeader&));
MEMBER(Server, handle_verify_leader_reply, void(ServerId, const VerifyLeaderReply&));
#endif
#if CHAPTER == 13
MEMBER(Server, probing, std::set<ServerId>);
#endif
#endif

// ---- text.h

#if CHAPTER >= 6
#include "text.h"

FUNCTION(contains, bool(std::string_view, std::string_view));
MEMBER(Reader, is_complete, bool());
MEMBER(Reader, expect, void(std::string_view));
MEMBER(Reader, flag, bool());
FUNCTION(split, std::vector<std::string>(std::string_view));
FUNCTION(join, std::string(const std::vector<std::string>&));
#endif

// ---- encoding.h

#if CHAPTER >= 6
#include "encoding.h"

FUNCTION(encode_vote_request, std::string(const RequestVote&));
FUNCTION(read_vote_request, RequestVote(Reader&));
FUNCTION(encode_vote_reply, std::string(const RequestVoteReply&));
FUNCTION(read_vote_reply, RequestVoteReply(Reader&));
FUNCTION(encode_append_request, std::string(const AppendEntries&));
FUNCTION(read_append_request, AppendEntries(Reader&));
FUNCTION(encode_append_reply, std::string(const AppendEntriesReply&));
FUNCTION(read_append_reply, AppendEntriesReply(Reader&));
FUNCTION(encode_body, std::string(const Body&));
#if CHAPTER >= 8
FUNCTION(encode_snapshot_request, std::string(const InstallSnapshot&));
FUNCTION(read_snapshot_request, InstallSnapshot(Reader&));
#endif
#if CHAPTER >= 9
FUNCTION(encode_verify_request, std::string(const VerifyLeader&));
FUNCTION(read_verify_request, VerifyLeader(Reader&));
FUNCTION(encode_verify_reply, std::string(const VerifyLeaderReply&));
FUNCTION(read_verify_reply, VerifyLeaderReply(Reader&));
#endif
#if CHAPTER >= 10
FUNCTION(encode_pre_vote_request, std::string(const RequestPreVote&));
FUNCTION(read_pre_vote_request, RequestPreVote(Reader&));
FUNCTION(encode_pre_vote_reply, std::string(const RequestPreVoteReply&));
FUNCTION(read_pre_vote_reply, RequestPreVoteReply(Reader&));
#endif
#endif

// ---- store.h

#if CHAPTER >= 6
#include "store.h"

MEMBER(Store, apply_words, std::string(const std::string&));
FUNCTION(Store::is_word, bool(const std::string&));
MEMBER(Store, book, std::string(const std::string&, const std::string&));
MEMBER(Store, compare_and_set,
       std::string(const std::string&, const std::string&, const std::string&));
#if CHAPTER >= 6 && CHAPTER != 11
MEMBER(Store, erase, std::string(const std::string&));
#endif
#if CHAPTER == 11
AGGREGATE(Store, FIELD(items, std::map<std::string, Item>), FIELD(revision, Revision),
          FIELD(history, std::deque<Event>), FIELD(history_limit, std::size_t),
          FIELD(leases, std::map<LeaseId, Lease>), FIELD(last_lease, LeaseId),
          FIELD(attached, std::map<LeaseId, std::set<std::string>>));
MEMBER(Store, attach, void(const std::string&, LeaseId));
MEMBER(Store, detach, void(const std::string&));
MEMBER(Store, restore_item, void(Reader&));
MEMBER(Store, restore_event, void(Reader&));
MEMBER(Store, restore_lease, void(Reader&));
#endif
#endif

// ---- permissions.h

#if defined(SECURITY)
#include "permissions.h"

ALIAS(decltype(permission_denied), const char* const);
FUNCTION(may_access, bool(const Store&, const std::string&, std::string_view));
FUNCTION(is_allowed, bool(const Store&, const std::string&, std::string_view));
FUNCTION(apply_as, std::string(Store&, const std::string&, const std::string&));
FUNCTION(with_user, std::string(const std::string&, const std::string&));
AGGREGATE(UserRequest, FIELD(user, std::string), FIELD(line, std::string));
FUNCTION(read_user_request, UserRequest(const std::string&));
#endif

// ---- sessions.h

#if CHAPTER >= 9
#include "sessions.h"

AGGREGATE(Tag, FIELD(session, std::size_t), FIELD(sequence, std::size_t));
FUNCTION(read_tag, std::optional<Tag>(Reader&));
MEMBER(Sessions, highest_id, std::size_t() const);
MEMBER(Sessions, expire_least_recently_used, void());
#if defined(SECURITY)
AGGREGATE(Session, FIELD(last_used, std::size_t), FIELD(sequence, std::size_t),
          FIELD(result, std::string), FIELD(owner, std::string));
MEMBER(Sessions, open, std::string(const std::string&, std::size_t));
#endif
#endif

// ---- timers.h

#if CHAPTER == 11
#include "timers.h"

AGGREGATE(Timer, FIELD(renewals, std::size_t), FIELD(ticks, std::size_t),
          FIELD(started, std::size_t));
AGGREGATE(LeaseTimers, FIELD(running, std::map<LeaseId, Timer>), FIELD(now, std::size_t),
          FIELD(unchecked, std::deque<LeaseId>), FIELD(last_proposed, Index));
MEMBER(LeaseTimers, reset, void());
MEMBER(LeaseTimers, start_pass, void(const Store&));
MEMBER(LeaseTimers, check, void(LeaseId, const Store&, Server&));
#endif

// ---- watches.h

#if CHAPTER == 11
#include "watches.h"

FUNCTION(Watches::advance, std::optional<std::string>(Watch&, const Store&));
#if defined(SECURITY)
AGGREGATE(Watch, FIELD(client, ClientId), FIELD(prefix, std::string), FIELD(after, Revision),
          FIELD(ticks_left, unsigned), FIELD(user, std::string));
#endif
#endif

// ---- replica.h

#if CHAPTER >= 6
#include "replica.h"

FUNCTION(check_line, std::optional<std::string>(const std::string&));
FUNCTION(check_command, std::optional<std::string>(std::string_view));
MEMBER(Replica, handle_message, void(ClientId, const std::string&));
MEMBER(Replica, conflicts_with_committed, bool(const AppendEntries&) const);
MEMBER(Replica, handle_request, void(ClientId, const std::string&));
MEMBER(Replica, respond_to_entry, void(Index, Term, std::string));
MEMBER(Replica, abandon_requests, void());
MEMBER(Replica, describe_role, std::string() const);
#if CHAPTER >= 9
MEMBER(Replica, respond_to_reads, void());
#endif
#if CHAPTER >= 10
AGGREGATE(VotersRequest, FIELD(client, ClientId), FIELD(voters, std::set<ServerId>));
MEMBER(Replica, start_change, void(ClientId, const std::set<ServerId>&));
MEMBER(Replica, is_pending, bool(const std::set<ServerId>&) const);
MEMBER(Replica, respond_to_changes, void());
MEMBER(Replica, is_changing, bool() const);
#endif
#if CHAPTER >= 10 && CHAPTER != 11
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store), FIELD(sessions, Sessions),
          FIELD(snapshot_interval, Index),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(reads, std::map<Round, Line>), FIELD(responses, std::vector<Line>),
          FIELD(voters_requests, std::vector<VotersRequest>));
#endif
#if CHAPTER == 11
FUNCTION(without_conditions, std::string_view(std::string_view));
MEMBER(Replica, list, void(ClientId, Reader&));
#endif
#if CHAPTER == 11 && !defined(SECURITY)
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store), FIELD(sessions, Sessions),
          FIELD(snapshot_interval, Index),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(reads, std::map<Round, Line>), FIELD(responses, std::vector<Line>),
          FIELD(watches, Watches), FIELD(timers, LeaseTimers),
          FIELD(voters_requests, std::vector<VotersRequest>));
#endif
#if defined(SECURITY)
AGGREGATE(Read, FIELD(client, ClientId), FIELD(user, std::string), FIELD(key, std::string));
FUNCTION(is_administrative, bool(Reader));
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store), FIELD(sessions, Sessions),
          FIELD(snapshot_interval, Index),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(reads, std::map<Round, Read>), FIELD(responses, std::vector<Line>),
          FIELD(watches, Watches), FIELD(timers, LeaseTimers),
          FIELD(voters_requests, std::vector<VotersRequest>), FIELD(caller, std::string));
MEMBER(Replica, handle_line_from, void(const std::string&, const Line&));
#endif
#endif

// ---- disk.h

#if CHAPTER >= 6
#include "disk.h"

FUNCTION(PosixDisk::make_durable, bool(int));
MEMBER(PosixDisk, lock, void(const std::string&));
#endif

// ---- wal.h

#if CHAPTER >= 7
#include "wal.h"

FUNCTION(payload_of, std::string_view(std::string_view));
#endif

// ---- storage.h

#if CHAPTER >= 6
#include "storage.h"

FUNCTION(read_vote, std::optional<ServerId>(Reader&));
#if CHAPTER >= 6 && CHAPTER <= 7
FUNCTION(read_into_log, void(Reader&, std::vector<Entry>&));
#endif
#if CHAPTER >= 7
FUNCTION(Storage::header, std::string(const Server&));
MEMBER(Storage, count_unchanged, std::size_t(const std::vector<Entry>&) const);
#endif
#if CHAPTER >= 8
FUNCTION(read_into_log, void(Reader&, Log&));
FUNCTION(read_compacted_log, Log(Reader&));
MEMBER(Storage, start_over, void(Index));
#endif
#if CHAPTER == 8
FUNCTION(uses_sessions, bool(const Log&));
#endif
#endif

// ---- tls.h

#if defined(SECURITY)
#include "tls.h"

FUNCTION(is_name, bool(const std::string&));
FUNCTION(common_name, std::optional<std::string>(const X509*));
FUNCTION(check_own_certificate, std::optional<std::string>(SSL_CTX*, const std::string&));
FUNCTION(load_files, void(SSL_CTX*, const std::string&));
FUNCTION(make_tls_context, SSL_CTX*(const std::string&));
AGGREGATE(Tls, FIELD(ssl, std::shared_ptr<SSL>), FIELD(server, unsigned), FIELD(name, std::string),
          FIELD(awaited, short), FIELD(failed, bool), FIELD(problem, std::string));
MEMBER(Tls, is_established, bool() const);
MEMBER(Tls, handshake, bool());
MEMBER(Tls, check_name, void());
MEMBER(Tls, read, ssize_t(char*, std::size_t));
MEMBER(Tls, write, ssize_t(const char*, std::size_t));
MEMBER(Tls, finish, ssize_t(std::size_t, int));
MEMBER(Tls, handle_error, int(int));
MEMBER(Tls, describe_error, std::string() const);
MEMBER(Tls, fail, void(const std::string&));
MEMBER(Tls, describe_problem, std::string() const);
FUNCTION(start_tls, Tls(SSL_CTX*, int, unsigned));
FUNCTION(warn_about, void(const Tls&));
#endif

// ---- network.h

#if CHAPTER >= 6
#include "network.h"

ALIAS(Clock, std::chrono::steady_clock);
ALIAS(decltype(mebibyte), const std::size_t);
ALIAS(decltype(max_line_size), const std::size_t);
ALIAS(decltype(max_queued_output), const std::size_t);
ALIAS(decltype(max_connections), const std::size_t);
ALIAS(decltype(probe_interval), const std::chrono::seconds);
ALIAS(decltype(stall_timeout), const std::chrono::seconds);
FUNCTION(is_message, bool(const std::string&));
MEMBER(Connection, poll_request, pollfd() const);
MEMBER(Connection, is_busy, bool() const);
MEMBER(Connection, has_line, bool() const);
MEMBER(Connection, needs_input, bool() const);
MEMBER(Connection, write_output, void());
MEMBER(Connection, read_input, void());
MEMBER(Connection, add_input, void(std::string_view));
MEMBER(Connection, end_input, void());
MEMBER(Connection, pop_line, std::string());
MEMBER(Connection, take_lines, std::vector<std::string>());
MEMBER(Connection, probe, void());
MEMBER(Connection, handle_responses, void());
MEMBER(Network, transfer_all, void());
MEMBER(Network, close_finished, void());
MEMBER(Network, accept_all, void());
MEMBER(Network, remove, void(ClientId));
MEMBER(Network, connection_to, Connection&(unsigned));
#if CHAPTER >= 6 && !defined(SECURITY)
AGGREGATE(Connection, FIELD(socket, int), FIELD(server, unsigned), FIELD(input, std::string),
          FIELD(output, std::string), FIELD(waiting, bool), FIELD(closing, bool),
          FIELD(probing, bool), FIELD(last_progress, Clock::time_point));
#endif
#if defined(SECURITY)
AGGREGATE(Connection, FIELD(socket, int), FIELD(server, unsigned), FIELD(input, std::string),
          FIELD(output, std::string), FIELD(waiting, bool), FIELD(closing, bool),
          FIELD(probing, bool), FIELD(last_progress, Clock::time_point), FIELD(tls, Tls));
MEMBER(Network, tls_context, SSL_CTX*);
static_assert(std::is_constructible_v<Network, const Address&, SSL_CTX*>);
MEMBER(Network, connection_to_evict, ClientId() const);
MEMBER(Network, name_of, std::string(ClientId) const);
#endif
#endif

// ---- simulator.h

#if defined(TESTING)
#include "simulator.h"

MEMBER(Simulator, perform, void(const Action&));
#endif

// ---- fuzzer.h

#if defined(TESTING)
#include "fuzzer.h"

MEMBER(Fuzzer, one_in, bool(unsigned));
MEMBER(Fuzzer, random_server, ServerId());
MEMBER(Fuzzer, busy_links, std::vector<Link>() const);
MEMBER(Fuzzer, perform, void(const Action&, Schedule&));
MEMBER(Fuzzer, run_deep, Schedule());
#endif
