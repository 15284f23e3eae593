# cmake -D SOURCES=DIR -D VERSION=V -D OUTPUT=FILE -P Commit.cmake writes a header with the commit.
# The file keeps its modification time while the commit stays the same.
cmake_minimum_required(VERSION 3.25)

set(commit "$Format:%H$") # `git archive` replaces this.
if(EXISTS "${SOURCES}/.git")
  execute_process(COMMAND git -C "${SOURCES}" rev-parse HEAD
    OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  execute_process(COMMAND git -C "${SOURCES}" --no-optional-locks status --porcelain --untracked-files=no
    OUTPUT_VARIABLE modified ERROR_QUIET)
endif()
if(commit MATCHES "^[0-9a-f]+$")
  string(SUBSTRING ${commit} 0 12 commit)
  if(modified)
    string(APPEND commit -dirty)
  endif()
else()
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" CONTENT [[
#define BALLAST_COMMIT "@commit@"
#define BALLAST_BUILD "@VERSION@ (commit @commit@)"
]])
