// An agent that looks at a JVM without its ballast-init, for as long as `up` asks whether its node
// can be spared: without one the coordinator knows nothing of the node, nor, where all lost theirs,
// of the cluster.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <memory>

#include "common/base/process_identity.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast {

// Tells the agent that this process were its ballast-init and takes no order from it, so that the
// JVM goes on whatever the agent thinks of it. The agent ends with us.
class LostJvmAgent {
  public:
    // Errors: io.
    static Result<std::unique_ptr<LostJvmAgent>> start(const std::filesystem::path& agent,
                                                       const NodeFolder& folder,
                                                       const ProcessIdentity& jvm);
    // Blocks until the agent is gone, since the node's next one wants its ports: milliseconds, and
    // never more than a few seconds.
    ~LostJvmAgent();
    LostJvmAgent(const LostJvmAgent&) = delete;
    LostJvmAgent& operator=(const LostJvmAgent&) = delete;

  private:
    LostJvmAgent(pid_t pid, int socket) : pid_(pid), socket_(socket) {}

    pid_t pid_;
    int socket_;  // what the agent orders stays in it, unread
};

}  // namespace ballast
