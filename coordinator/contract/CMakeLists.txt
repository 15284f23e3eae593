ballast_library(coordinator_contract SOURCES codec.cpp DEPS ballast_base jsoncpp_lib)
