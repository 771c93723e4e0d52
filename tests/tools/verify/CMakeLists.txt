function(chapter_test name script)
  add_area_test(NAME chapters.${name}
    COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
endfunction()

chapter_test(reports reports_test.py -v)
chapter_test(names names_test.py)
chapter_test(variation proof.py 2 --only backoff-by-default AREAS default)
chapter_test(recovery proof.py 5 --only inherited-joint-never-left AREAS default)
chapter_test(sample proof.py --sample 1 --seed 1)
find_program(clang clang++-22 NO_CACHE)
set(proof_compiler g++)
if(clang) # it takes half the time
  set(proof_compiler ${PROJECT_SOURCE_DIR}/code/tools/cmake/clang++)
endif()
foreach(chapter RANGE 2 13)
  chapter_test(proof_${chapter} proof.py ${chapter} --compiler ${proof_compiler}
    AREAS long)
endforeach()
