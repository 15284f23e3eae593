// Where Kafka's jars are: an unpacked Apache distribution, a package, or a folder that
// `./quickstart` filled.
#pragma once

#include <filesystem>
#include <string>

#include "common/base/result.hpp"

namespace ballast {

struct KafkaChoices {
    std::filesystem::path flag;      // --kafka-home; binding when given
    std::filesystem::path recorded;  // what the cluster used before
    std::filesystem::path cache;     // has kafka/VERSION
};

// The newest version on this machine that is `wanted` or begins with it ("4", "3.9"): in `cache` or
// from a package. Where there is none: what `wanted` says, for the error of find_kafka_home().
std::string find_kafka_version(const std::string& wanted, const std::filesystem::path& cache);

// Flag, recorded, $KAFKA_HOME, CACHE/kafka/VERSION, that of a package beside the programs: the
// first that has libs/kafka_2.13-VERSION.jar (or Scala 2.12). Errors: not_found, with what to do.
Result<std::filesystem::path> find_kafka_home(const std::string& version,
                                              const KafkaChoices& choices);

// "3.8.1" for a home that has libs/kafka_2.13-3.8.1.jar; empty where it has none.
std::string kafka_version_in(const std::filesystem::path& home);

}  // namespace ballast
