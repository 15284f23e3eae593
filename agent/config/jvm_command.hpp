// The command line of a node's JVM: built here, without a shell script in between. Pure.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "agent/config/node_paths.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

struct JvmInputs {
    const document::Document* document = nullptr;
    const NodeIdentity* identity = nullptr;
    NodePaths paths;
    std::vector<std::filesystem::path> jars;         // the class path, in this order
    std::int64_t memory_limit = 0;                   // bytes of the control group; 0: none
    std::int64_t default_heap = 0;                   // see default_heap.hpp; 0: none
    int processors = 0;                              // that the JVM may use; 0: not known
    std::map<std::string, std::string> environment;  // KAFKA_OPTS and the like are looked up here
    std::filesystem::path archive;                   // class-data archive; empty: none
    std::vector<std::string> more_options;           // before the main class
    bool can_load_agents = true;                     // the Java has the module java.instrument
};

struct JvmCommandLine {
    std::vector<std::string> argv;
    std::int64_t heap_bytes = 0;  // -Xmx; 0 where the user's options leave it to the JVM
};

// Honours, as Kafka's and ZooKeeper's scripts do: KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_GC_LOG_OPTS,
// JMX_PORT (both roles; bound to loopback); KAFKA_HEAP_OPTS, KAFKA_JMX_OPTS, KAFKA_LOG4J_OPTS,
// KAFKA_OPTS (broker); ZK_SERVER_HEAP (MiB), SERVER_JVMFLAGS, JVMFLAGS (ZooKeeper).
// The heap: the document's, else KAFKA_HEAP_OPTS or ZK_SERVER_HEAP, else what other options set,
// else heap_for_memory() of the document's memory or the group's limit, else 512Mi or 256Mi.
// A `default_heap` takes the place of the 512Mi, and of a larger share of the group's limit.
// The document's options come last, so they win.
// Where the cluster's JVMs share one machine (all have loopback addresses) and have no processor
// each, they do without the JIT's second compiler: it would take half a minute of a core after each
// start, and the clients of all other brokers would wait for that.
// Errors: invalid (a quote that is never closed, a port or size that is none, a ':' in a jar's
// path).
Result<JvmCommandLine> build_jvm_command(const JvmInputs& inputs);

}  // namespace ballast::agent
