# The program box-office. README.md lists the packages that it needs.
find_package(OpenSSL 3 REQUIRED)
find_package(CLI11 REQUIRED)
# gRPC loads Protobuf's own CMake file where there is one, and it conflicts with CMake's module.
find_package(Protobuf CONFIG QUIET)
if(NOT Protobuf_FOUND)
  find_package(Protobuf REQUIRED)
endif()
find_package(gRPC CONFIG REQUIRED)
find_package(httplib CONFIG QUIET)
if(NOT httplib_FOUND) # Debian describes it only for pkg-config
  find_package(PkgConfig REQUIRED)
  pkg_check_modules(httplib REQUIRED IMPORTED_TARGET cpp-httplib)
  add_library(httplib::httplib ALIAS PkgConfig::httplib)
endif()

set(here ${CMAKE_CURRENT_LIST_DIR})
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
file(MAKE_DIRECTORY ${generated})
set(outputs box_office.pb.cc box_office.pb.h box_office.grpc.pb.cc box_office.grpc.pb.h
  box_office_pb2.py box_office_pb2_grpc.py)
list(TRANSFORM outputs PREPEND ${generated}/)
add_custom_command(OUTPUT ${outputs}
  COMMAND protobuf::protoc -I ${here} box_office.proto
    --cpp_out=${generated} --python_out=${generated}
    --plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin> --grpc_out=${generated}
    --plugin=protoc-gen-pygrpc=$<TARGET_FILE:gRPC::grpc_python_plugin> --pygrpc_out=${generated}
  DEPENDS ${here}/box_office.proto
  VERBATIM)
add_library(box-office-protocol STATIC ${outputs})
target_include_directories(box-office-protocol SYSTEM PUBLIC ${generated})
target_link_libraries(box-office-protocol PUBLIC gRPC::grpc++ protobuf::libprotobuf)
target_compile_options(box-office-protocol PUBLIC -Wno-cpp) # Debian's Abseil includes <ciso646>

# For readers of chapter 17, who call gRPC from try.cpp before they have a main.cpp.
if(TARGET try)
  target_link_libraries(try PRIVATE box-office-protocol)
endif()
string(REGEX REPLACE "([][*?])" "[\\1]" escaped "${here}") # as in CMakeLists.txt
file(GLOB main CONFIGURE_DEPENDS ${escaped}/main.cpp)
if(NOT main)
  return()
endif()

add_executable(box-office ${main} ${here}/options.cpp)
target_link_libraries(box-office PRIVATE raft::net box-office-protocol httplib::httplib
  absl::synchronization CLI11::CLI11 OpenSSL::SSL)
# CLI11 is slow to optimize, and runs once.
set_source_files_properties(${here}/options.cpp PROPERTIES COMPILE_OPTIONS -O0)
