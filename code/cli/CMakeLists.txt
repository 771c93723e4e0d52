# The program `raft`. What it writes on and what it reads is a library, so that tests can call it.

# An installed program finds its data files relative to itself.
cmake_path(RELATIVE_PATH CMAKE_INSTALL_FULL_DATADIR BASE_DIRECTORY ${CMAKE_INSTALL_FULL_BINDIR}
  OUTPUT_VARIABLE DATA_FROM_BIN)
set_source_files_properties(files/installation.cpp PROPERTIES
  COMPILE_DEFINITIONS RAFT_DATA_FROM_BIN="${DATA_FROM_BIN}/${PROJECT_NAME}")

# The first demo and the console code that it uses. raft-demo runs it before the rest is compiled.
file(GLOB FIRST_DEMO ${PROJECT_SOURCE_DIR}/chapters/06-cluster/demo.cpp)
file(GLOB DEMO_CONSOLE console/as_typed.cpp console/program_errors.cpp console/refuse.cpp
  console/run_table.cpp console/screen.cpp console/server_table.cpp console/telling.cpp
  console/demo_steps.cpp console/demo_tables.cpp console/enter_key.cpp console/scene.cpp
  console/reader_program.cpp files/player_page.cpp files/trace_file.cpp files/whole_file.cpp)
add_library(raft-console OBJECT ${DEMO_CONSOLE} ${FIRST_DEMO})
target_link_libraries(raft-console PRIVATE raft-server fmt::fmt)
add_executable(raft-demo first_demo/main.cpp)
target_link_libraries(raft-demo PRIVATE raft-stage raft-linearizability raft-nodes raft-text
  raft-plain-host raft-console raft-server raft-player fmt::fmt)

# The book and the playground record their figures with raft-record, and so need no more than this.
add_executable(raft-record record/main.cpp files/installation.cpp files/program_path.cpp
  files/scenario_files.cpp ../tutor/answer_sheet.cpp ../tutor/questions.cpp ../tutor/words.cpp)
target_link_libraries(raft-record PRIVATE raft-stage raft-linearizability raft-nodes raft-scenario
  raft-text raft-plain-host raft-console raft-server raft-player fmt::fmt)

file(GLOB CLI_SOURCES CONFIGURE_DEPENDS console/*.cpp files/*.cpp processes/*.cpp)
list(REMOVE_ITEM CLI_SOURCES ${DEMO_CONSOLE})
add_library(raft-cli STATIC ${CLI_SOURCES} $<TARGET_OBJECTS:raft-console>)
target_link_libraries(raft-cli PUBLIC raft-tools raft-bugs raft-server PRIVATE raft-player)
include(readline.cmake)

file(GLOB COMMAND_SOURCES CONFIGURE_DEPENDS main.cpp commands/*.cpp)
file(GLOB DEMO_SOURCES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/chapters/*/demo.cpp)
list(REMOVE_ITEM DEMO_SOURCES ${FIRST_DEMO})
add_executable(raft-program ${COMMAND_SOURCES} ${DEMO_SOURCES})
target_compile_definitions(raft-program PRIVATE RAFT_VERSION="${PROJECT_VERSION}")
target_link_libraries(raft-program PRIVATE raft-cli raft-store raft-tutor own-raft-pipe CLI11::CLI11)
include_switchable_plain_raft(raft-program) # the demos inspect the simulated disk
set_target_properties(raft-program PROPERTIES OUTPUT_NAME raft)
# CLI11 takes far longer to compile than what uses it: the commands are compiled as one file.
set_target_properties(raft-program PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
set_source_files_properties(${COMMAND_SOURCES} PROPERTIES UNITY_GROUP commands)
set_source_files_properties(${DEMO_SOURCES} PROPERTIES UNITY_GROUP demos)
optimise(-O1 raft-console raft-demo raft-record raft-cli raft-program)
install(TARGETS raft-program RUNTIME COMPONENT program)
include(mine/mine.cmake)

# The simulation of whole members is a program of its own, so that `raft` need not wait for it.
add_executable(raft-member-sim EXCLUDE_FROM_ALL member_sim/main.cpp console/as_typed.cpp
  console/program_errors.cpp console/refuse.cpp files/installation.cpp files/player_page.cpp
  files/program_path.cpp files/whole_file.cpp)
target_link_libraries(raft-member-sim PRIVATE raft-member-simulation raft-member-switchable
  raft-player CLI11::CLI11)
target_compile_definitions(raft-member-sim PRIVATE RAFT_VERSION="${PROJECT_VERSION}")
optimise(-O1 raft-member-sim)
install(TARGETS raft-member-sim RUNTIME COMPONENT program OPTIONAL)
