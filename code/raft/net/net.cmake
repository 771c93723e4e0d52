# raft::net needs Boost.Asio (headers only) and OpenSSL. Without them, everything else still builds.
find_package(OpenSSL 3 QUIET COMPONENTS SSL)
find_path(RAFT_ASIO_INCLUDE_DIR boost/asio.hpp)
if(NOT (OPENSSL_FOUND AND Threads_FOUND AND RAFT_ASIO_INCLUDE_DIR))
  message(STATUS "No raft::net: libboost-dev or libssl-dev is missing")
  return()
endif()
raft_library(net FOLDERS directory transport net)
target_include_directories(raft-net SYSTEM PRIVATE ${RAFT_ASIO_INCLUDE_DIR})
target_link_libraries(raft-net PUBLIC raft-replica Threads::Threads PRIVATE OpenSSL::SSL)

# Asio is header-only, and the linker keeps one copy of each inline function. A program that uses
# another Boost would get a mixture of the two and crash, so our copy has names of its own. Hidden
# visibility would not separate them, because it has no effect within one link.
target_compile_definitions(raft-net PRIVATE boost=raft_boost BOOST_ASIO_HEADER_ONLY
  # These two parts build the paths of headers with macros, which would rename the folder too.
  BOOST_NO_USER_CONFIG BOOST_ASIO_DISABLE_BOOST_DATE_TIME)
# Asio's names outside its namespace. Their prefix depends on the version.
foreach(name detail_posix_thread_function prefer_fn query_fn require_fn execution_bulk_execute_fn
    execution_connect_fn execution_execute_fn execution_schedule_fn execution_set_done_fn
    execution_set_error_fn execution_set_value_fn execution_start_fn execution_submit_fn)
  target_compile_definitions(raft-net PRIVATE
    asio_${name}=raft_asio_${name} boost_asio_${name}=raft_asio_${name})
endforeach()

# Boost 1.74 relies on std::result_of and on an indirect include, which libc++ has removed.
target_compile_definitions(raft-net PRIVATE BOOST_ASIO_HAS_STD_INVOKE_RESULT)
target_compile_options(raft-net PRIVATE "SHELL:-include exception")

optimise(-O2 raft-net)
# A unity build compiles two files: the transport, with Asio and OpenSSL, and the rest.
set_target_properties(raft-net PROPERTIES UNITY_BUILD_MODE GROUP)
get_target_property(net_sources raft-net SOURCES)
set_source_files_properties(${net_sources} PROPERTIES UNITY_GROUP net)
list(FILTER net_sources INCLUDE REGEX "/transport/[^/]+$")
set_source_files_properties(${net_sources} PROPERTIES UNITY_GROUP transport)
