"""The deliberate differences from etcd. Each is a row in docs/operations/etcd-compatibility.md."""

from typing import NamedTuple

from grpc_client import Error

OK = "OK"


class Difference(NamedTuple):
    name: str  # in the first column of the manual's tables
    raftd: object = None  # what the test observes at each
    etcd: object = None
    etcd_changed: bool = False  # some releases after 3.4.23 behave as raftd does
    fields: tuple = ()  # response fields that are not compared
    errors: frozenset = frozenset()  # errors that count as equal
    methods: tuple = ()  # to which it applies


# Keys and transactions
UNKNOWN_SORT_OPTION = Difference(
    "Unknown sort option", Error("INVALID_ARGUMENT", "etcdserver: invalid sort option"), OK,
    etcd_changed=True)
UNKNOWN_COMPARISON = Difference(
    "Unknown comparison", Error("INVALID_ARGUMENT", "etcdserver: invalid compare result or target"),
    OK)
SORT_BEFORE_LIMIT = Difference("Sort target without a sort order", b"sort/c", b"sort/b")
PUT_AND_DELETE = Difference(
    "Put and delete of one key",
    Error("INVALID_ARGUMENT", "etcdserver: duplicate key given in txn request"), OK)
FAILING_RANGE = Difference(
    "Failing range beside a write",
    Error("OUT_OF_RANGE", "etcdserver: mvcc: required revision is a future revision"))
SEVERAL_FAULTS = Difference("Several invalid operations", errors=frozenset({
    Error("INVALID_ARGUMENT", "etcdserver: key not found"),
    Error("NOT_FOUND", "etcdserver: requested lease not found"),
    Error("OUT_OF_RANGE", "etcdserver: mvcc: required revision has been compacted"),
    Error("OUT_OF_RANGE", "etcdserver: mvcc: required revision is a future revision")}))

# Watches
NEGATIVE_START_REVISION = Difference(
    "Negative start revision", "etcdserver: mvcc: required revision has been compacted", None,
    etcd_changed=True)
EARLY_PROGRESS = Difference("Progress before the start revision", "no progress", "progress",
                            etcd_changed=True)

# Membership
LEARNER_REQUESTS = Difference("Requests at a learner", OK,
                              "etcdserver: rpc not supported for learner")
ADDED_AS_LEARNER = Difference("Adding a voter", "learner", "voter")
LEARNER_WHILE_DOWN = Difference("Adding a learner while a voter is down", OK,
                                Error("UNAVAILABLE", "etcdserver: unhealthy cluster"),
                                etcd_changed=True)
SEVERAL_LEARNERS = Difference(
    "Number of learners", OK,
    Error("FAILED_PRECONDITION", "etcdserver: too many learner members in cluster"))
UPDATE_OF_LEARNER = Difference("Updating a learner", "learner", "voter", etcd_changed=True)
UPDATE_WITH_BAD_URL = Difference(
    "Updating to an invalid URL",
    Error("INVALID_ARGUMENT", "etcdserver: given member URLs are invalid"))

# Maintenance
COMPLETE_HEADERS = Difference("Response headers", methods=(
    "MemberAdd", "MemberRemove", "MemberUpdate", "MemberList", "MemberPromote", "Alarm",
    "Defragment", "MoveLeader"))
STATUS_FIELDS = Difference("Status", fields=(
    "version", "dbSize", "dbSizeInUse", "raftIndex", "raftAppliedIndex", "storageVersion",
    "dbSizeQuota", "downgradeInfo"))
UNKNOWN_ALARM = Difference(
    "Unknown alarm", Error("INVALID_ARGUMENT", "etcdserver: invalid alarm action or type"))
READS_WHILE_CORRUPT = Difference(
    "Reads during a CORRUPT alarm", Error("DATA_LOSS", "etcdserver: corrupt cluster"), OK)
HASHES = Difference("Hash values", fields=("hash", "hash_revision"))
HASH_AT_COMPACTION = Difference(
    "Hash at the compacted revision", OK,
    Error("OUT_OF_RANGE", "etcdserver: mvcc: required revision has been compacted"),
    etcd_changed=True)

# These depend on timing, size or file formats, so they are not compared with etcd.
FOUNDING = Difference("Forming a cluster")  # ../wrong_directory_test.py
EARLY_CHANGES = Difference("Changes after a restart")
LEADER_CHANGE = Difference("Requests during a leader change")  # ../follower_test.py
RESPONSE_SIZE = Difference("Response size")  # ../large_response_test.py
LEASE_CHECKPOINTS = Difference("Lease checkpoints")  # ../lease_faults_test.py
# ../outage_test.py and ../../member/outage_test.cpp
NO_LEADER_WHILE_RUNNING = Difference("`hasleader` without a leader")
NO_LEADER_WHILE_STARTING = Difference("`hasleader` during startup")
NO_LEADER_WHILE_STOPPING = Difference("`hasleader` during shutdown")
HTTP_RENEWALS = Difference("Renewals in one HTTP request")
SNAPSHOT_FORMAT = Difference("Snapshot format")  # ../backup_test.py
SNAPSHOT_WITHOUT_QUORUM = Difference("Snapshot without a quorum")  # ../current_backup_test.py
DEFRAGMENT = Difference("Defragment")
DOWNGRADE = Difference("Downgrade")
