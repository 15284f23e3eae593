// A cluster whose document changes while it runs.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "common/base/files.hpp"
#include "tests/integration/support/fault_fixture.hpp"

namespace ballast::test {

class Apply : public FaultFixture<Apply> {
  protected:
    static void SetUpTestSuite() { start_cluster("apply", {}); }

    // Of these nodes, by their names' beginning.
    static std::map<std::string, pid_t> jvms(std::string_view beginning = "") {
        std::map<std::string, pid_t> found;
        for (const std::string node :
             {"kafka-0", "kafka-1", "kafka-2", "zookeeper-1", "zookeeper-2", "zookeeper-3"}) {
            if (node.starts_with(beginning)) {
                found[node] = faults().jvm(node);
            }
        }
        return found;
    }
    // How many JVMs are others than before.
    static int restarted(const std::map<std::string, pid_t>& before) {
        int count = 0;
        for (const auto& [node, jvm] : jvms()) {
            count += jvm != before.at(node) ? 1 : 0;
        }
        return count;
    }
    static std::string properties(const std::string& node) {
        return read_file(cluster().node_folder(node) / "config" / "server.properties").value_or("");
    }
    static Outcome apply(const std::string& assignment) {
        return cluster().ballast("apply", {"--wait", "--set", assignment});
    }
};

}  // namespace ballast::test
