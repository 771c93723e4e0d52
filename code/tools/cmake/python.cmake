# Debian's Python has the modules that apt-get installs, so only CMAKE_PREFIX_PATH comes before it.
function(is_recent_python result program)
  execute_process(COMMAND ${program} -c "import tomllib" RESULT_VARIABLE failed ERROR_QUIET) # 3.11
  if(failed)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
find_program(PYTHON python3 HINTS /usr/bin VALIDATOR is_recent_python)
