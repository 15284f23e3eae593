ballast_library(yaml SOURCES emit.cpp references.cpp yaml.cpp DEPS ballast_base yaml-cpp)
