// Everything that the headers of the plain program offered in release 94f2edb6, header by header.
// It is compiled once for each version, whose folder is on the include path. CHAPTER is the
// version's chapter; chapter 14's has chapter 4's raft.h, so it has CHAPTER=4 and TESTING.
// Chapter 12's came later. It has CHAPTER=11 and SECURITY, which leaves out what it never had.

#include "declarations.h"

// ---- raft.h

#include "raft.h"

using namespace plain;

ALIAS(ServerId, unsigned);
ALIAS(Term, std::size_t);
AGGREGATE(RequestVoteReply, FIELD(vote_granted, bool));
AGGREGATE(Message, FIELD(from, ServerId), FIELD(to, ServerId), FIELD(term, Term),
          FIELD(body, Body));
static_assert(compat::counts_from_zero({Role::follower, Role::candidate, Role::leader}));
MEMBER(Server, id, ServerId);
MEMBER(Server, settings, Settings);
MEMBER(Server, random, std::minstd_rand);
MEMBER(Server, outbox, std::vector<Message>);
MEMBER(Server, current_term, Term);
MEMBER(Server, voted_for, std::optional<ServerId>);
MEMBER(Server, role, Role);
MEMBER(Server, leader, std::optional<ServerId>);
MEMBER(Server, votes, std::set<ServerId>);
MEMBER(Server, ticks, unsigned);
MEMBER(Server, election_timeout, unsigned);
static_assert(std::is_constructible_v<Server, ServerId, std::set<ServerId>, unsigned>);
static_assert(std::is_constructible_v<Server, ServerId, std::set<ServerId>, unsigned, Settings>);
MEMBER(Server, tick, void());
MEMBER(Server, reset_election_timer, void());
MEMBER(Server, send, void(ServerId, const Body&));
MEMBER(Server, receive, void(const Message&));
MEMBER(Server, reject_stale, void(const Message&));
MEMBER(Server, become_follower, void());
MEMBER(Server, handle_request_vote, void(ServerId, const RequestVote&));
MEMBER(Server, handle_request_vote_reply, void(ServerId, const RequestVoteReply&));
MEMBER(Server, become_leader, void());
MEMBER(Server, send_heartbeats, void());
MEMBER(Server, handle_append_entries, void(ServerId, const AppendEntries&));
MEMBER(Server, peers, std::set<ServerId>() const);
MEMBER(Server, is_quorum, bool(const std::set<ServerId>&) const);
static_assert(std::copyable<Server>);
#if CHAPTER == 2
AGGREGATE(AppendEntries);
AGGREGATE(AppendEntriesReply);
AGGREGATE(Settings, FIELD(election_timeout_min, unsigned), FIELD(election_timeout_max, unsigned),
          FIELD(heartbeat_interval, unsigned));
#endif
#if CHAPTER <= 3
AGGREGATE(RequestVote);
#endif
#if CHAPTER >= 3
ALIAS(Index, std::size_t);
AGGREGATE(AppendEntries, FIELD(prev_log_index, Index), FIELD(prev_log_term, Term),
          FIELD(entries, std::vector<Entry>), FIELD(leader_commit, Index));
MEMBER(Server, commit_index, Index);
MEMBER(Server, last_applied, Index);
MEMBER(Server, next_index, std::map<ServerId, Index>);
MEMBER(Server, match_index, std::map<ServerId, Index>);
MEMBER(Server, last_index, Index() const);
MEMBER(Server, propose, std::optional<Index>(std::string));
MEMBER(Server, append, void(Entry));
MEMBER(Server, send_append_entries, void(ServerId));
MEMBER(Server, handle_append_entries_reply, void(ServerId, const AppendEntriesReply&));
MEMBER(Server, advance_commit_index, void());
MEMBER(Server, reject_entries, void());
MEMBER(Server, next_to_apply, std::optional<Entry>());
#endif
#if CHAPTER >= 3 && CHAPTER <= 11
AGGREGATE(Settings, FIELD(election_timeout_min, unsigned), FIELD(election_timeout_max, unsigned),
          FIELD(heartbeat_interval, unsigned), FIELD(max_entries_per_message, std::size_t));
#endif
#if CHAPTER >= 3 && CHAPTER <= 4
AGGREGATE(Entry, FIELD(term, Term), FIELD(command, std::string));
AGGREGATE(AppendEntriesReply, FIELD(success, bool), FIELD(match_index, Index));
#endif
#if CHAPTER >= 3 && CHAPTER <= 7
MEMBER(Server, log, std::vector<Entry>);
#endif
#if CHAPTER <= 4
MEMBER(Server, voters, std::set<ServerId>);
#endif
#if CHAPTER >= 4
MEMBER(Server, persistent_state, PersistentState() const);
MEMBER(Server, restore, void(const PersistentState&));
MEMBER(Server, is_up_to_date, bool(const RequestVote&) const);
#endif
#if CHAPTER >= 4 && CHAPTER <= 7
AGGREGATE(PersistentState, FIELD(current_term, Term), FIELD(voted_for, std::optional<ServerId>),
          FIELD(log, std::vector<Entry>));
#endif
#if CHAPTER >= 4 && CHAPTER <= 9
AGGREGATE(RequestVote, FIELD(last_log_index, Index), FIELD(last_log_term, Term));
#endif
#if CHAPTER >= 5
AGGREGATE(Configuration, FIELD(voters, std::set<ServerId>), FIELD(old_voters, std::set<ServerId>));
MEMBER(Configuration, is_joint, bool() const);
MEMBER(Configuration, includes, bool(ServerId) const);
AGGREGATE(Entry, FIELD(term, Term), FIELD(command, std::string),
          FIELD(configuration, std::optional<Configuration>));
AGGREGATE(AppendEntriesReply, FIELD(success, bool), FIELD(match_index, Index),
          FIELD(last_log_index, Index));
static_assert(compat::counts_from_zero({ChangeResult::started, ChangeResult::not_leader,
                                        ChangeResult::no_voters, ChangeResult::in_progress,
                                        ChangeResult::no_commit_in_this_term}));
MEMBER(Server, pending_change, std::optional<Server::PendingChange>);
AGGREGATE(Server::PendingChange, FIELD(voters, std::set<ServerId>), FIELD(target, Index),
          FIELD(ticks_left, unsigned));
MEMBER(Server, is_disruptive, bool(const Message&) const);
MEMBER(Server, change_voters, ChangeResult(const std::set<ServerId>&));
MEMBER(Server, has_committed_in_term, bool() const);
MEMBER(Server, continue_change, void());
MEMBER(Server, finish_change, void());
MEMBER(Server, configuration_index, Index(Index) const);
MEMBER(Server, configuration, const Configuration&() const);
MEMBER(Server, previous_configuration, const Configuration&() const);
MEMBER(Server, configuration_committed, bool() const);
MEMBER(Server, is_removed, bool() const);
FUNCTION(Server::is_majority, bool(const std::set<ServerId>&, const std::set<ServerId>&));
#endif
#if CHAPTER <= 7
ALIAS(Body, std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply>);
#endif
#if CHAPTER == 8
ALIAS(Body, std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply,
                         InstallSnapshot>);
#endif
#if CHAPTER >= 8
AGGREGATE(Log, FIELD(start, Index), FIELD(snapshot, std::string),
          FIELD(entries, std::vector<Entry>));
MEMBER(Log, operator[], const Entry&(Index) const);
MEMBER(Log, back, const Entry&() const);
MEMBER(Log, size, Index() const);
MEMBER(Log, resize, void(Index));
MEMBER(Log, push_back, void(Entry));
AGGREGATE(InstallSnapshot, FIELD(last_index, Index), FIELD(last_entry, Entry),
          FIELD(data, std::string));
AGGREGATE(PersistentState, FIELD(current_term, Term), FIELD(voted_for, std::optional<ServerId>),
          FIELD(log, Log));
MEMBER(Server, log, Log);
MEMBER(Server, compact, void(std::string));
MEMBER(Server, send_snapshot, void(ServerId));
MEMBER(Server, handle_install_snapshot, void(ServerId, const InstallSnapshot&));
#endif
#if CHAPTER <= 9
MEMBER(Server, start_election, void());
#endif
#if CHAPTER == 9
ALIAS(Body, std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply,
                         InstallSnapshot, VerifyLeader, VerifyLeaderReply>);
#endif
#if CHAPTER >= 9
ALIAS(Round, std::size_t);
AGGREGATE(VerifyLeader, FIELD(round, Round));
AGGREGATE(VerifyLeaderReply, FIELD(round, Round));
MEMBER(Server, round, Round);
MEMBER(Server, confirmed_round, std::map<ServerId, Round>);
MEMBER(Server, start_read, Round());
MEMBER(Server, send_verify_leader, void());
MEMBER(Server, can_read, bool(Round) const);
#endif
#if CHAPTER >= 10
AGGREGATE(RequestVote, FIELD(last_log_index, Index), FIELD(last_log_term, Term),
          FIELD(transfer, bool));
AGGREGATE(RequestPreVote, FIELD(poll, std::size_t), FIELD(last_log_index, Index),
          FIELD(last_log_term, Term));
AGGREGATE(RequestPreVoteReply, FIELD(poll, std::size_t), FIELD(vote_granted, bool));
AGGREGATE(TimeoutNow);
ALIAS(
    Body,
    std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot,
                 VerifyLeader, VerifyLeaderReply, RequestPreVote, RequestPreVoteReply, TimeoutNow>);
MEMBER(Server, poll, std::optional<std::size_t>);
MEMBER(Server, responded, std::set<ServerId>);
MEMBER(Server, ticks_since_check, unsigned);
MEMBER(Server, transfer_target, ServerId);
MEMBER(Server, transfer_ticks_left, unsigned);
MEMBER(Server, start_election, void(bool));
MEMBER(Server, start_pre_vote, void());
MEMBER(Server, handle_request_pre_vote, void(ServerId, const RequestPreVote&));
MEMBER(Server, handle_request_pre_vote_reply, void(ServerId, const RequestPreVoteReply&));
MEMBER(Server, check_quorum, void());
MEMBER(Server, transfer_leadership, bool(ServerId));
MEMBER(Server, continue_transfer, void());
MEMBER(Server, is_transferring, bool() const);
COMPILES(std::declval<Server&>().start_election());
#endif
#if CHAPTER == 13
AGGREGATE(Settings, FIELD(election_timeout_min, unsigned), FIELD(election_timeout_max, unsigned),
          FIELD(heartbeat_interval, unsigned), FIELD(max_entries_per_message, std::size_t),
          FIELD(batching, bool), FIELD(pipelining, bool));
MEMBER(Server, needs_flush, bool);
MEMBER(Server, flush, void());
MEMBER(Server, is_pipelining, bool(ServerId));
#endif

// ---- text.h

#if CHAPTER >= 6
#include "text.h"

ALIAS(ClientId, std::size_t);
AGGREGATE(Line, FIELD(client, ClientId), FIELD(text, std::string));
FUNCTION(numbers, std::string(std::initializer_list<std::size_t>));
FUNCTION(with_length, std::string(const std::string&));
FUNCTION(to_integer, std::optional<long long>(std::string_view));
AGGREGATE(Reader, FIELD(rest, std::string_view), FIELD(ok, bool));
MEMBER(Reader, more, bool());
MEMBER(Reader, word, std::string_view(const char*));
MEMBER(Reader, accept, bool(std::string_view));
MEMBER(Reader, number, std::size_t(const char*));
MEMBER(Reader, string, std::string());
COMPILES(Reader{}.word(), Reader{}.number());
#endif

// ---- encoding.h

#if CHAPTER >= 6
#include "encoding.h"

FUNCTION(encode, std::string(const std::set<ServerId>&));
FUNCTION(encode, std::string(const Entry&));
FUNCTION(encode, std::string(const Message&));
FUNCTION(read_id, ServerId(Reader&));
FUNCTION(read_ids, std::set<ServerId>(Reader&));
FUNCTION(read_entry, Entry(Reader&));
FUNCTION(read_body, Body(Reader&));
FUNCTION(decode, std::optional<Message>(std::string_view));
#endif

// ---- store.h

#if CHAPTER >= 6
#include "store.h"

MEMBER(Store, apply, std::string(const std::string&));
MEMBER(Store, get, std::string(const std::string&) const);
MEMBER(Store, add, std::string(const std::string&, const std::string&));
#if CHAPTER >= 8
MEMBER(Store, snapshot, std::string() const);
MEMBER(Store, restore, void(Reader&));
#endif
#if CHAPTER != 11
AGGREGATE(Store, FIELD(values, std::map<std::string, std::string>));
MEMBER(Store, put, std::string(const std::string&, const std::string&));
#endif
#if CHAPTER == 11
ALIAS(Revision, std::size_t);
ALIAS(LeaseId, std::size_t);
AGGREGATE(Item, FIELD(value, std::string), FIELD(revision, Revision), FIELD(lease, LeaseId));
AGGREGATE(Event, FIELD(revision, Revision), FIELD(key, std::string), FIELD(change, std::string));
AGGREGATE(Lease, FIELD(ttl, std::size_t), FIELD(renewals, std::size_t));
FUNCTION(at, std::string(Revision));
AGGREGATE(Store, FIELD(items, std::map<std::string, Item>), FIELD(revision, Revision),
          FIELD(history, std::deque<Event>), FIELD(history_limit, std::size_t),
          FIELD(leases, std::map<LeaseId, Lease>), FIELD(last_lease, LeaseId));
MEMBER(Store, find, Item(const std::string&) const);
MEMBER(Store, put, std::string(const std::string&, const std::string&, LeaseId));
MEMBER(Store, erase, std::string(const std::string&));
MEMBER(Store, apply_if, std::string(Reader&));
MEMBER(Store, record, void(const std::string&, const std::string&));
MEMBER(Store, next_change, std::optional<std::string>(const std::string&, Revision) const);
MEMBER(Store, list, std::string(const std::string&) const);
MEMBER(Store, grant, std::string(Reader&));
MEMBER(Store, put_with_lease, std::string(Reader&));
MEMBER(Store, renew, std::string(Reader&));
MEMBER(Store, expire, std::string(Reader&));
COMPILES(Store{}.put("x", "1"));
#endif
#endif

// ---- sessions.h

#if CHAPTER >= 9
#include "sessions.h"

AGGREGATE(Session, FIELD(last_used, std::size_t), FIELD(sequence, std::size_t),
          FIELD(result, std::string));
AGGREGATE(Sessions, FIELD(table, std::map<std::size_t, Session>), FIELD(limit, std::size_t));
MEMBER(Sessions, apply, std::string(Store&, const std::string&, std::size_t));
#if !defined(SECURITY)
MEMBER(Sessions, open, std::string(std::size_t));
#endif
MEMBER(Sessions, snapshot, std::string() const);
MEMBER(Sessions, restore, void(Reader&));
#endif

// ---- timers.h

#if CHAPTER == 11
#include "timers.h"

AGGREGATE(Timer, FIELD(renewals, std::size_t), FIELD(ticks, std::size_t));
AGGREGATE(LeaseTimers, FIELD(running, std::map<LeaseId, Timer>));
MEMBER(LeaseTimers, tick, void(const Store&, Server&));
#endif

// ---- watches.h

#if CHAPTER == 11
#include "watches.h"

AGGREGATE(Watch, FIELD(client, ClientId), FIELD(prefix, std::string), FIELD(after, Revision),
          FIELD(ticks_left, unsigned));
AGGREGATE(Watches, FIELD(waiting, std::vector<Watch>));
MEMBER(Watches, tick, void(const Store&, std::vector<Line>&));
#endif

// ---- replica.h

#if CHAPTER >= 6
#include "replica.h"

MEMBER(Replica, handle_line, void(ClientId, const std::string&));
MEMBER(Replica, is_valid, bool(const Message&) const);
MEMBER(Replica, propose, void(ClientId, const std::string&));
MEMBER(Replica, apply, void());
MEMBER(Replica, respond, void(ClientId, const std::string&));
MEMBER(Replica, redirect, void(ClientId));
MEMBER(Replica, status, std::string() const);
#if CHAPTER <= 7
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(responses, std::vector<Line>));
#endif
#if CHAPTER == 8
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store), FIELD(snapshot_interval, Index),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(responses, std::vector<Line>));
#endif
#if CHAPTER >= 8
MEMBER(Replica, take_snapshot, void());
MEMBER(Replica, restore_snapshot, void());
#endif
#if CHAPTER >= 9
MEMBER(Replica, read, void(ClientId, Reader&));
#endif
#if CHAPTER >= 9 && CHAPTER != 11
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store), FIELD(sessions, Sessions),
          FIELD(snapshot_interval, Index),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(reads, std::map<Round, Line>), FIELD(responses, std::vector<Line>));
#endif
#if CHAPTER >= 10
MEMBER(Replica, transfer, void(ClientId, Reader&));
MEMBER(Replica, change_voters, void(ClientId, Reader&));
#endif
#if CHAPTER == 11 && !defined(SECURITY)
AGGREGATE(Replica, FIELD(raft, Server), FIELD(store, Store), FIELD(sessions, Sessions),
          FIELD(snapshot_interval, Index),
          FIELD(waiting, std::map<Index, std::pair<ClientId, Term>>),
          FIELD(reads, std::map<Round, Line>), FIELD(responses, std::vector<Line>),
          FIELD(watches, Watches), FIELD(timers, LeaseTimers));
#endif
#if CHAPTER == 11
MEMBER(Replica, tick, void());
MEMBER(Replica, watch, void(ClientId, Reader&));
#endif
#endif

// ---- disk.h

#if CHAPTER >= 6
#include "disk.h"

static_assert(std::has_virtual_destructor_v<Disk>);
MEMBER(Disk, read, std::optional<std::string>(const std::string&));
MEMBER(Disk, create, void(const std::string&));
MEMBER(Disk, write, void(const std::string&));
MEMBER(Disk, sync, void());
MEMBER(Disk, rename, void(const std::string&));
MEMBER(Disk, sync_directory, void());
FUNCTION(replace_file, void(Disk&, const std::string&, const std::string&));
MEMBER(PosixDisk, directory, int);
MEMBER(PosixDisk, file, std::FILE*);
MEMBER(PosixDisk, path, std::string);
MEMBER(PosixDisk, check, void(bool, const char*) const);
MEMBER(PosixDisk, read, std::optional<std::string>(const std::string&));
MEMBER(PosixDisk, create, void(const std::string&));
MEMBER(PosixDisk, write, void(const std::string&));
MEMBER(PosixDisk, rename, void(const std::string&));
MEMBER(PosixDisk, sync, void());
MEMBER(PosixDisk, sync_directory, void());
static_assert(std::is_default_constructible_v<PosixDisk>);
static_assert(std::is_convertible_v<PosixDisk*, Disk*>);

struct ReadersDisk : Disk {
  std::optional<std::string> read(const std::string& name) override;
  void create(const std::string& name) override;
  void write(const std::string& bytes) override;
  void sync() override;
  void rename(const std::string& name) override;
  void sync_directory() override;
};
static_assert(!std::is_abstract_v<ReadersDisk>);
#endif

// ---- wal.h

#if CHAPTER >= 7
#include "wal.h"

FUNCTION(checksum, std::uint32_t(std::string_view));
FUNCTION(make_record, std::string(const std::string&));
FUNCTION(append_record, void(Disk&, const std::string&));
FUNCTION(has_valid_checksum, bool(std::string_view));
FUNCTION(is_torn, bool(std::string_view));
FUNCTION(read_records, std::pair<std::string, std::optional<std::size_t>>(std::string_view));
#endif

// ---- storage.h

#if CHAPTER >= 6
#include "storage.h"

FUNCTION(term_and_vote, std::string(const Server&));
FUNCTION(read_state, PersistentState(Reader&));
MEMBER(Storage, load, std::optional<std::string>(Server&) const);
MEMBER(Storage, save, void(const Server&));
#if CHAPTER == 6
AGGREGATE(Storage, FIELD(disk, Disk*), FIELD(name, std::string), FIELD(saved, std::string));
#endif
#if CHAPTER == 7
AGGREGATE(Storage, FIELD(disk, Disk*), FIELD(name, std::string),
          FIELD(saved_term_and_vote, std::string), FIELD(saved_terms, std::vector<Term>));
#endif
#if CHAPTER >= 7
MEMBER(Storage, take_changes, std::string(const Server&));
#endif
#if CHAPTER >= 8
AGGREGATE(Storage, FIELD(disk, Disk*), FIELD(name, std::string), FIELD(saved_start, Index),
          FIELD(saved_term_and_vote, std::string), FIELD(saved_terms, std::vector<Term>));
#endif
#endif

// ---- network.h

#if CHAPTER >= 6
#include "network.h"

MEMBER(Address, text, std::string);
MEMBER(Address, ip, sockaddr_in);
static_assert(std::is_constructible_v<Address, std::size_t>);
MEMBER(Address, get, const sockaddr*() const);
AGGREGATE(Connection, FIELD(socket, int), FIELD(server, unsigned), FIELD(input, std::string),
          FIELD(output, std::string), FIELD(waiting, bool), FIELD(closing, bool));
MEMBER(Connection, transfer, void());
MEMBER(Connection, close_with, void(const char*));
MEMBER(Connection, is_finished, bool() const);
MEMBER(Connection, next_line, std::optional<std::string>());
MEMBER(Network, listener, int);
MEMBER(Network, connections, std::map<ClientId, Connection>);
MEMBER(Network, next_id, ClientId);
MEMBER(Network, on, const int);
#if !defined(SECURITY)
static_assert(std::is_constructible_v<Network, const Address&>);
#endif
MEMBER(Network, receive, std::vector<Line>());
MEMBER(Network, add, Connection&(const Connection&));
MEMBER(Network, respond, void(const Line&));
MEMBER(Network, send, void(unsigned, const std::string&));
#endif

// ---- checker.h

#if defined(TESTING)
#include "checker.h"

AGGREGATE(Checker, FIELD(leaders, std::map<Term, ServerId>), FIELD(applied, std::map<Index, Entry>),
          FIELD(violation, std::string));
MEMBER(Checker, check_server, void(const Server&));
MEMBER(Checker, check_apply, void(Index, const Entry&));
#endif

// ---- simulator.h

#if defined(TESTING)
#include "simulator.h"

static_assert(compat::counts_from_zero({Kind::deliver, Kind::deliver_last, Kind::drop,
                                        Kind::duplicate, Kind::timeout, Kind::propose,
                                        Kind::restart, Kind::isolate, Kind::heal}));
AGGREGATE(Action, FIELD(kind, Kind), FIELD(server, ServerId), FIELD(from, ServerId));
ALIAS(Schedule, std::vector<Action>);
ALIAS(Link, std::pair<ServerId, ServerId>);
MEMBER(Simulator, servers, std::map<ServerId, Server>);
MEMBER(Simulator, network, std::map<Link, std::deque<Message>>);
MEMBER(Simulator, isolated, ServerId);
MEMBER(Simulator, proposals, unsigned);
MEMBER(Simulator, checker, Checker);
static_assert(std::is_constructible_v<Simulator>);
FUNCTION(Simulator::new_server, Server(ServerId));
MEMBER(Simulator, step, void(const Action&));
MEMBER(Simulator, move_message, void(const Action&));
FUNCTION(replay, std::string(const Schedule&));
#endif

// ---- fuzzer.h

#if defined(TESTING)
#include "fuzzer.h"

AGGREGATE(Fuzzer, FIELD(random, std::mt19937), FIELD(simulator, Simulator),
          FIELD(progress, std::pair<Term, Index>));
MEMBER(Fuzzer, below, unsigned(std::size_t));
MEMBER(Fuzzer, uniform_action, Action());
MEMBER(Fuzzer, aimed_action, Action());
MEMBER(Fuzzer, run, Schedule(bool));
#endif

// ---- shrink.h

#if defined(TESTING)
#include "shrink.h"

FUNCTION(shrink, Schedule(Schedule));
#endif
