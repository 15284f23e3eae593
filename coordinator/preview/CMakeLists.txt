file(GLOB sources CONFIGURE_DEPENDS *.cpp)
ballast_library(preview SOURCES ${sources} DEPS ballast_coordinator_contract ballast_guard)
