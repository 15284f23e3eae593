// How `mirror run` reaches the cluster that it copies into: with the user's file or address, or
// else as Ballast's other commands do.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/direct/direct_cluster.hpp"

namespace ballast::cli {

class MirrorTarget {
  public:
    // Errors: those of find_nodes(), broker_access() and open_java_client().
    static Result<MirrorTarget> open(const Reader& read, const ClusterChoice& choice);

    const std::shared_ptr<coordinator::DirectCluster>& cluster() const { return cluster_; }
    // The client properties, which MirrorMaker reads too. It is empty if none are needed.
    const std::string& file() const { return file_; }

    // A mirror outlives rotations of the password and the CA, so call this after a failed
    // connection. It looks at most once a minute, and returns whether cluster() and file() are new.
    bool follow_login(SteadyTime now);

  private:
    std::shared_ptr<coordinator::DirectCluster> cluster_;
    std::string file_;
    std::optional<ClusterChoice> choice_;  // It is set unless the user has named the connection.
    std::string login_;                    // This changes with the addresses, password or CA.
    std::optional<SteadyTime> looked_;

    Result<bool> read_login();
    Result<void> connect(const std::string& bootstrap, const std::string& file);
};

}  // namespace ballast::cli
