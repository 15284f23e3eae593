ballast_executable(ready_judge SOURCES ready_judge.cpp DEPS ballast_kafka PkgConfig::rdkafka)
