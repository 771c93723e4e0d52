# The process: a member of a cluster that speaks etcd's interface. It needs a few packages more than
# the rest (`./learn` lists them); without them everything else is built as ever.
option(RAFT_SERVICE "Make raftd, where it can be made" ON)
include(dependencies.cmake)
set(JWT_SOURCES auth/without_jwt.cpp)
if(JWT_LIBRARIES)
  set(JWT_SOURCES auth/signing_key.cpp auth/web_tokens.cpp)
endif()

# What reads what anybody may have written: options, tokens, HTTP. It knows nothing of gRPC, so that
# the fuzzers can do without.
set(OPTION_SOURCES app/load_config.cpp app/option_help.cpp app/option_table.cpp
  app/option_value.cpp app/options.cpp app/unsupported_options.cpp listener/listen_urls.cpp)
set(INPUT_SOURCES app/config_file.cpp app/plain_yaml.cpp base/duration.cpp
  base/log_line.cpp datadir/identity.cpp http/http_connection.cpp http/http_listener.cpp
  http/http_tls.cpp listener/acceptor.cpp listener/client_protocol.cpp
  http2/request_scanner.cpp http2/status_rewriter.cpp
  peer/peer_protocol.cpp tls/caller_rules.cpp tls/tls_files.cpp
  tls/tls_options.cpp tls/tls_versions.cpp
  tls/tls_context.cpp tls/tls_policy.cpp tls/tls_relay.cpp tls/tls_stream.cpp)
list(APPEND INPUT_SOURCES base/log_outputs.cpp ${JWT_SOURCES} ${OPTION_SOURCES})
if(NOT INPUT_MISSING)
  add_library(raft-input STATIC EXCLUDE_FROM_ALL ${INPUT_SOURCES})
  target_link_libraries(raft-input PUBLIC raft-member raft-net fmt::fmt OpenSSL::SSL
    PRIVATE nlohmann_json::nlohmann_json Threads::Threads)
  target_compile_definitions(raft-input PRIVATE RAFT_VERSION="${PROJECT_VERSION}")
  target_link_libraries(raft-input PRIVATE ${YAML_CPP} ${JWT_LIBRARIES})
  # The unity build has three units: the options, the users of yaml-cpp, and everything else.
  set_target_properties(raft-input PROPERTIES UNITY_BUILD_MODE GROUP)
  set_source_files_properties(${INPUT_SOURCES} PROPERTIES UNITY_GROUP input)
  set_source_files_properties(${OPTION_SOURCES} PROPERTIES UNITY_GROUP options)
  set_source_files_properties(app/config_file.cpp app/plain_yaml.cpp PROPERTIES UNITY_GROUP yaml)
  optimise(-O1 raft-input)
  compile_alone(http/http_connection.cpp auth/signing_key.cpp)
endif()

if(NOT RAFT_SERVICE)
  return()
endif()
list(JOIN RAFTD_MISSING "\n" missing)
file(WRITE ${PROJECT_BINARY_DIR}/raftd-missing.txt "${missing}") # for ./learn
if(RAFTD_MISSING)
  list(JOIN RAFTD_MISSING ", " missing)
  message(STATUS "No raftd, because these are missing: ${missing}")
  return()
endif()
if(NOT JWT_LIBRARIES)
  message(STATUS "raftd has no JWT: libjose-dev is missing")
endif()

add_subdirectory(proto)

raft_glob(SERVICE_SOURCES CONFIGURE_DEPENDS */*.cpp)
list(FILTER SERVICE_SOURCES EXCLUDE REGEX "/(store|security|member)/[^/]*$")
list(TRANSFORM INPUT_SOURCES PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
list(REMOVE_ITEM SERVICE_SOURCES ${INPUT_SOURCES})
list(FILTER SERVICE_SOURCES EXCLUDE REGEX
  "/(main|header_guard|signing_key|web_tokens|without_jwt)[.]cpp$")
add_library(raft-service STATIC ${SERVICE_SOURCES})
target_link_libraries(raft-service PUBLIC raft-input raft-net
  PRIVATE raft-protocol raft-live CLI11::CLI11 nlohmann_json::nlohmann_json Threads::Threads
  OpenSSL::SSL ${CRYPT} ${PROMETHEUS_CORE})
target_compile_definitions(raft-service PRIVATE RAFT_VERSION="${PROJECT_VERSION}")
optimise(-O2 raft-service)
# Each unit spends about ten seconds on the headers of gRPC and the member, so folders share units.
# A single unit would need too much memory.
set_target_properties(raft-service PROPERTIES UNITY_BUILD_MODE GROUP)
foreach(source ${SERVICE_SOURCES})
  set(unit process)
  if(source MATCHES "/rpc/[^/]*$")
    set(unit rpc)
  elseif(source MATCHES "/(http|http2|listener|metrics|tracing)/[^/]*$")
    set(unit http)
  elseif(source MATCHES "/(commands/[^/]*|certificates[.]cpp)$") # the users of CLI11
    set(unit commands)
  endif()
  set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
endforeach()

add_executable(raftd app/main.cpp)
target_link_libraries(raftd PRIVATE raft-service absl::synchronization)
option(RAFT_GRPC_HEADER_GUARD "Limit the size of headers by wrapping two functions of gRPC 1.51" ON)
if(RAFT_GRPC_HEADER_GUARD AND gRPC_VERSION MATCHES "^1[.]51[.]")
  target_sources(raftd PRIVATE listener/header_guard.cpp)
  compile_alone(listener/header_guard.cpp)
  target_link_libraries(raftd PRIVATE absl::status ${CMAKE_DL_LIBS})
endif()
install(TARGETS raftd RUNTIME COMPONENT program)
# For a machine that starts it by itself: the unit says where raftd is, which is known by now.
install(CODE "
  set(RAFTD \"\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_BINDIR}/raftd\")
  set(unit \"\${CMAKE_INSTALL_PREFIX}/lib/systemd/system/raftd.service\")
  configure_file(\"${CMAKE_CURRENT_SOURCE_DIR}/systemd/raftd.service.in\" \"\$ENV{DESTDIR}\${unit}\" @ONLY)
  message(STATUS \"Installing: \$ENV{DESTDIR}\${unit}\")" COMPONENT program)
install(FILES systemd/raftd.sysusers DESTINATION lib/sysusers.d RENAME raftd.conf COMPONENT program)
install(FILES metrics/raftd-alerts.yml DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)
install(FILES systemd/raftd.conf DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)
