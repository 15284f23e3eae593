// Which brokers have not proved that they enforce the list of revoked users, and why. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"

namespace ballast {

struct RevocationProof {
    std::string node;
    bool answers = false;       // its agent
    bool is_registered = true;  // It is false only if Kafka is known not to list the broker.
    // These two are as in the agent's report.
    std::optional<std::string> held = {};
    std::string obstacle = {};
};

struct Unenforced {
    std::string node;
    std::string reason;  // It follows the node's name: "needs a restart ...".
    std::string next_step;
    bool may_pass = false;  // It can end within seconds, without anybody's help.
};

// A broker that is down is left out, because it gets the list before it accepts clients.
std::vector<Unenforced> find_unenforced(const std::vector<RevocationProof>& brokers,
                                        std::string_view digest);

std::vector<RevocationProof> revocation_proofs(const coordinator::ClusterView& view);

// One warning for each reason. None of them fails a Helm release.
std::vector<coordinator::Notice> unenforced_notices(const std::vector<Unenforced>& brokers);

}  // namespace ballast
