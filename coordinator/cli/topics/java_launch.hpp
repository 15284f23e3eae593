// What the commands share that run one of Kafka's Java programs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::cli {

// With this option, Log4j 2 needs no file and writes to standard error.
inline constexpr std::string_view kSimpleLogger =
    "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory";

// Adds what KAFKA_HEAP_OPTS or a similar variable holds, split as Kafka's scripts do.
void add_java_options(std::vector<std::string>& argv, const char* variable,
                      const std::string& fallback);

// Returns a descriptor that outlives exec, and that nobody else can read. Errors: io.
Result<int> write_in_memory(const char* name, std::string_view text);
std::string path_of_descriptor(int file);

// The words must outlive the result.
std::vector<char*> to_argv(std::vector<std::string>& words);

}  // namespace ballast::cli
