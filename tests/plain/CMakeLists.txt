# The plain database as real processes. Readers build it with g++, and so do these tests.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU" OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  return()
endif()

tests_use(raft-program)

# plain_program(TARGET SOURCE OPTION...): the command in the source's opening comment, with warnings
# as errors. These options replace the project's, and -O0 undoes the build type's.
function(plain_program target source)
  add_executable(${target} ${PROJECT_SOURCE_DIR}/code/plain/${source})
  set(options -O0 -UNDEBUG -Wall -Wextra -Werror ${ARGN})
  set_target_properties(${target} PROPERTIES
    CXX_EXTENSIONS OFF UNITY_BUILD OFF EXPORT_COMPILE_COMMANDS ON
    COMPILE_OPTIONS "${options}" LINK_OPTIONS "${ARGN}")
endfunction()

chapter_versions(6 11 versions)
foreach(version IN LISTS versions)
  plain_program(plain-server-${version} ${version}/server.cpp)
endforeach()
plain_program(plain-server-performance performance/server.cpp -O2)
foreach(version clients availability)
  plain_program(plain-client-${version} ${version}/client.cpp)
endforeach()
plain_program(plain-server-sanitized availability/server.cpp
  -g1 -fsanitize=address,undefined -fno-sanitize-recover=all -D_GLIBCXX_ASSERTIONS)
# For `./learn bench curve`.
foreach(version availability performance)
  plain_program(plain-optimized-${version} ${version}/server.cpp -O2)
  set_target_properties(plain-optimized-${version} PROPERTIES EXCLUDE_FROM_ALL ON AREAS bench)
endforeach()
plain_program(plain-optimized-slow-disk availability/server.cpp -O2 -DSYNC_MS=4)
target_sources(plain-optimized-slow-disk PRIVATE slow_sync.cpp)
set_target_properties(plain-optimized-slow-disk PROPERTIES EXCLUDE_FROM_ALL ON AREAS bench)

function(plain_test name script)
  add_area_test(NAME plain.${name}
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(plain.${name} PROPERTIES
    ENVIRONMENT RAFT_PROGRAMS=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endfunction()

foreach(suite versions requests messages startup driver service)
  plain_test(${suite} ${suite}_test.py -v)
endforeach()
plain_test(planted_bugs planted_bugs_test.py -v AREAS long)
plain_test(kill kill_test.py)
plain_test(kill_sanitized kill_test.py --seed 2 --server $<TARGET_FILE:plain-server-sanitized>)
plain_test(kill_performance kill_test.py --seed 4 --server $<TARGET_FILE:plain-server-performance>)
find_package(OpenSSL 3 QUIET COMPONENTS SSL)
if(OPENSSL_FOUND) # only chapter 12's version needs it
  foreach(program server client)
    plain_program(plain-${program}-security security/${program}.cpp)
    target_link_libraries(plain-${program}-security PRIVATE ssl crypto)
    set_property(TARGET plain-${program}-security PROPERTY AREAS default)
  endforeach()
  plain_test(security security_test.py -v)
  plain_test(security_quick security_test.py -v Senders Handshake.test_no_certificate
    Permissions.test_each_kind_of_request Permissions.test_the_client_acts_as_its_user
    AREAS default)
  plain_test(kill_security kill_test.py
    --seed 5 --tls --server $<TARGET_FILE:plain-server-security>)
  plain_program(plain-server-final final/server.cpp)
  target_link_libraries(plain-server-final PRIVATE ssl crypto)
  plain_test(kill_final kill_test.py --seed 6 --tls --server $<TARGET_FILE:plain-server-final>)
  plain_program(plain-optimized-final final/server.cpp -O2) # for `./learn bench curve`
  target_link_libraries(plain-optimized-final PRIVATE ssl crypto)
  set_target_properties(plain-optimized-final PROPERTIES EXCLUDE_FROM_ALL ON AREAS bench)
endif()
plain_test(kill_long kill_test.py --seed 3 --rounds 12 AREAS long)
plain_test(copy copy_test.py AREAS default)
plain_test(library_folder mine_library_test.py BeforeCompiling AREAS default)
if(RAFT_PROVES_EXERCISES_IN_CPP) # this is the build that ./learn uses
  plain_test(mine mine_test.py OneChangedLine AREAS long)
  plain_test(mine_chapters mine_test.py TheBooksFiles AREAS long)
  plain_test(mine_mistakes mine_test.py TypedFiles Mistakes FaultyDemos Recording AREAS long)
  plain_test(mine_guide mine_test.py Guide LaterGuarantees AREAS long)
  plain_test(mine_difference mine_difference_test.py Difference OwnWords AREAS long)
  plain_test(mine_compare mine_compare_test.py AREAS long)
  plain_test(mine_library mine_library_test.py Starter Solution Mistakes AREAS long)
  set_tests_properties(plain.mine plain.mine_chapters plain.mine_mistakes plain.mine_guide
    plain.mine_difference plain.mine_compare plain.mine_library
    PROPERTIES RESOURCE_LOCK raft-mine TIMEOUT 1800)
endif()
if(RAFT_TESTS_MAY_CALL_LEARN)
  plain_test(mine_run mine_test.py Run AREAS default)
  set_tests_properties(plain.mine_run PROPERTIES RESOURCE_LOCK "raft-mine;build-folder")
endif()
plain_test(backups backups_test.py AREAS default book)
plain_test(checkpoints_checker checkpoints_checker_test.py)
foreach(chapter RANGE 2 14)
  set(area long)
  if(chapter LESS_EQUAL 5)
    set(area quick)
  endif()
  plain_test(checkpoints_${chapter} checkpoints_test.py ${chapter} AREAS ${area})
  plain_test(zsh_${chapter} checkpoints_test.py ${chapter} --shell zsh AREAS long)
  set_tests_properties(plain.zsh_${chapter} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
plain_test(checkpoints_15 part_four_test.py 15 AREAS default book)
plain_test(listings_16_and_17 part_four_test.py listings AREAS default book)
set(missing "")
if(NOT TARGET box-office)
  set(missing "the box office's packages are missing (./learn doctor lists them)")
endif()
set(part_four ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/part_four_test.py 16-17)
add_test_unless("${missing}" plain.checkpoints_16_and_17 ${part_four} AREAS long)
add_test_unless("${missing}" plain.zsh_16_and_17 ${part_four} --shell zsh AREAS long)
set_tests_properties(plain.checkpoints_16_and_17 plain.zsh_16_and_17 PROPERTIES TIMEOUT 1800)
