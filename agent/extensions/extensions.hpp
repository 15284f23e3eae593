// Ballast's Java classes for Kafka, which the agent carries inside its binary.
#pragma once

#include <filesystem>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::agent {

constexpr const char* kKafkaCorrectionsJar = "kafka-corrections.jar";

// Writes kKafkaCorrectionsJar and the classes that Kafka's settings name below `folder`, which is
// then an entry of the class path. Errors: io.
Result<void> write_extensions(const std::filesystem::path& folder);

std::string_view shutdown_without_quorum_jar();

}  // namespace ballast::agent
