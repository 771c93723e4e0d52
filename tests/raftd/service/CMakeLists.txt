# The tests of the parsers that the fuzzers link. They build without gRPC.
if(RAFT_FUZZ AND TARGET raft-input)
  test_program(service-input-tests raft-input client_protocol_test.cpp http_listener_test.cpp)
  add_test(NAME service.input COMMAND service-input-tests)
elseif(RAFT_FUZZ)
  add_test_unless("libssl-dev, libboost-dev or libyaml-cpp-dev is not installed"
    service.input)
endif()

if(NOT RAFT_SERVICE)
  return()
elseif(TARGET raftd)
  add_subdirectory(load)
  if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread")
    add_library(grpc-annotations OBJECT tsan/grpc_annotations.cpp)
    target_link_libraries(raftd PRIVATE grpc-annotations ${CMAKE_DL_LIBS})
  endif()
else()
  add_test_unless("raftd is not built, so its C++ unit tests are not either" service.unit_tests
    AREAS default)
endif()

# With -v, a unittest suite names the cases that it skips.
add_raftd_test(smoke.raftd smoke_test.py -v AREAS default)
# The process from outside: what clients see who talk to three members while one of them dies.
add_raftd_test(service.members service_test.py -v AREAS long tsan)
# `tests/raftd/service/killed.py build/bin/raftd 200` is the long form.
add_raftd_test(service.killed killed.py 10 AREAS long)
# Certificates, and strangers without them.
add_raftd_test(service.tls tls_test.py -v AREAS long tsan)
# Each TLS rule and each failed reload, against gRPC, HTTP and peers.
add_raftd_test(service.tls_policy tls_policy_test.py -v AREAS long tsan)
# What their options do.
add_raftd_test(service.tls_options tls_options_test.py -v AREAS long)
# Whose certificate makes a member; and that memory has the limits that requests have.
add_raftd_test(service.peers peers_test.py -v AREAS long)
add_raftd_test(service.peer_protocol peer_protocol_test.py -v AREAS long)
add_raftd_test(service.limits limits_test.py -v AREAS long)
# Strangers in crowds. `tests/raftd/service/strangers_test.py build/bin/raftd 10` is the long form.
add_raftd_test(service.strangers strangers_test.py AREAS long)
# What the book shows of it.
add_raftd_test(service.page page_test.py AREAS long)
add_raftd_test(service.chapter chapter_test.py AREAS long)
# The same by HTTP.
add_raftd_test(service.http http_test.py -v AREAS long tsan)
# gRPC and HTTP on one port, and the limits on connections and streams.
add_raftd_test(service.client_port client_port_test.py -v AREAS long tsan)
add_raftd_test(service.connection_limits connection_limits_test.py -v AREAS long)
add_raftd_test(service.http2 http2_test.py -v AREAS long)
# What clients see of a graceful stop.
add_raftd_test(service.shutdown shutdown_test.py -v AREAS long)
add_raftd_test(service.shutdown_locks shutdown_locks_test.py -v AREAS long)
# What only one client can have, and who waits for it.
add_raftd_test(service.queues queue_test.py -v AREAS long tsan)
# Backups, and what is left when a majority is lost.
add_raftd_test(service.backups backup_test.py -v AREAS long tsan)
add_raftd_test(service.current_backup current_backup_test.py -v AREAS long)
add_raftd_test(service.compaction compaction_test.py -v AREAS long)
add_raftd_test(service.restore restore_test.py -v AREAS long)
add_raftd_test(service.revisions revision_test.py -v AREAS long)
add_raftd_test(service.txn_limit txn_limit_test.py -v AREAS long)
add_raftd_test(service.snapshots snapshot_test.py -v AREAS long)
# Data directories with missing or outdated files, and a crash at each sync of a start.
add_raftd_test(service.data_directory data_directory_test.py -v AREAS long)
# A new cluster waits for all founders, and empty, old and foreign directories serve nothing.
add_raftd_test(service.wrong_directory wrong_directory_test.py -v AREAS long)
# An I/O error and a kill at each system call of a start, a join, a restore and a forced cluster.
add_raftd_test(service.io_faults_start io_faults_test.py -v Start AREAS long)
add_raftd_test(service.io_faults_join io_faults_test.py -v Join AREAS long)
add_raftd_test(service.io_faults_peer io_faults_test.py -v RestartWithPeer AREAS long)
add_raftd_test(service.io_faults_restore io_faults_test.py -v Restore AREAS long)
add_raftd_test(service.io_faults_force io_faults_test.py -v ForceNewCluster AREAS long)
# Where its options come from, and what it says of itself.
add_raftd_test(service.options options_test.py -v AREAS long)
# etcd's flags, variables and file, and the usual ways to start etcd.
add_raftd_test(service.config config_test.py -v AREAS long)
add_raftd_test(service.etcd_setups etcd_setups_test.py -v AREAS long)
# The commands in docs/operations. As root, add `--namespaces` to use the manual's own addresses.
add_raftd_test(service.manual manual_test.py AREAS long)

# `./learn bench curve`, in a run that is too short to measure anything.
add_raftd_test(service.curve curve_test.py -v AREAS bench)

# Clients that nobody here wrote, with all that they can ask for; and what nobody should ask for.
add_raftd_test(service.etcdctl etcdctl_test.py -v AREAS long tsan)
add_raftd_test(service.python_client python_client_test.py -v AREAS long)
add_raftd_test(service.grpc grpc_test.py -v AREAS long tsan)
add_raftd_test(service.bad_input bad_input_test.py -v AREAS long)
add_raftd_test(service.node_client node_client.py AREAS long)
# The same requests to raftd and etcd: to one member of each, and to three voters and a learner.
add_raftd_test(service.same_as_etcd same_as_etcd.py
  --one-member --requests 3000 manual_test kv_test AREAS default)
add_raftd_test(service.same_as_etcd_cluster same_as_etcd.py AREAS long)
# etcd's guarantees at followers, under faults, and with large responses.
add_raftd_test(service.certificate_login certificate_login_test.py -v
  AREAS long)
add_raftd_test(service.follower follower_test.py -v AREAS long tsan)
add_raftd_test(service.large_response large_response_test.py -v AREAS long)
add_raftd_test(service.lease lease_test.py -v AREAS long tsan)
add_raftd_test(service.lease_faults lease_faults_test.py -v AREAS long)
add_raftd_test(service.outage outage_test.py -v AREAS long)
add_raftd_test(service.reconfiguration reconfiguration_test.py -v AREAS long)
add_raftd_test(service.token token_test.py -v AREAS long)
# Metrics, health checks and logs; and the shipped alerts in a real Prometheus.
add_raftd_test(service.monitoring monitoring_test.py -v AREAS long)
add_raftd_test(prometheus.alerts alerts_test.py -v AREAS integration)
add_raftd_test(patroni.failover patroni_test.py -v AREAS integration)
# `kubernetes_test.py build/bin/raftd --repeat 35` is the long form.
add_raftd_test(kubernetes.failover kubernetes_test.py AREAS integration)
# Nobody gets in where they do not belong.
add_raftd_test(service.auth auth_test.py -v AREAS long tsan)
add_raftd_test(service.anonymous anonymous_test.py -v AREAS long)
add_raftd_test(service.jwt jwt_test.py -v AREAS long)
add_raftd_test(service.login login_test.py -v AREAS long)
if(NOT (JOSE AND JANSSON))
  add_raftd_test(service.without_jwt without_jwt_test.py -v AREAS default)
endif()
add_raftd_test(service.log_outputs log_outputs_test.py -v AREAS long)
