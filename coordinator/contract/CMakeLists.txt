# The structs of the API's messages are generated while CMake configures, so they exist before any
# target is built or linted.
file(GLOB schemas CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/coordinator/api/schemas/*.json)
set(generator ${CMAKE_CURRENT_SOURCE_DIR}/generate_messages.py)
set(messages ${PROJECT_BINARY_DIR}/generated/coordinator/contract/messages)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schemas} ${generator})
execute_process(COMMAND python3 ${generator} ${messages} ${schemas} COMMAND_ERROR_IS_FATAL ANY)
target_include_directories(ballast_options INTERFACE ${PROJECT_BINARY_DIR}/generated)

ballast_library(coordinator_contract SOURCES transfer.cpp ${messages}.cpp DEPS ballast_base jsoncpp_lib)
