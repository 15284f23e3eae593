// Condition: the folder for temporary files had no room when the JVM started.
//
// Detects: the JVM's own warning over its shared memory file.
// Safe action: a warning; the node serves.
// Refuses: to delete files there, and to restart the JVM for it.
#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"

namespace ballast::agent {
namespace temporary_folder_full {
namespace {

constexpr std::string_view kCode = "TEMPORARY_FOLDER_FULL";

std::optional<Finding> in_log(const LogEntry& entry) {
    // HotSpot's perfMemory_linux.cpp, JDK 11 to 25; always /tmp, whatever java.io.tmpdir says.
    if (!is_native(entry) || !entry.message.contains("Insufficient space for shared memory file")) {
        return std::nullopt;
    }
    return Finding{.code = std::string(kCode),
                   .reason =
                       "/tmp was full when the JVM started; without the JVM's file there, Ballast "
                       "cannot read its MBeans (metrics, `ballast jmx`), and Kafka may be unable "
                       "to unpack its compression libraries",
                   .next_step = "free up space in /tmp, then restart the node"};
}

}  // namespace
}  // namespace temporary_folder_full

const Condition kTemporaryFolderFull{.in_log = temporary_folder_full::in_log};

}  // namespace ballast::agent
