// Where an earlier credential may still get in, and why. Pure.
//
// A revocation travels two ways: the list through the agents, and passwords and ACLs through
// Kafka's metadata. Either can miss a broker that clients still reach. So a running broker counts
// only when it has shown both, and commands, declarations and `health` all ask find_unenforced().
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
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
    bool may_serve = false;  // See may_serve_clients().
};

// A broker that starts reads the current metadata before it accepts a client.
bool may_serve_clients(std::string_view incarnation, std::string_view state);

// Which brokers have applied the metadata up to a change.
struct MetadataProgress {
    std::optional<std::int64_t> mark = {};  // The change is at or before this offset.
    std::map<std::string, std::int64_t> reached = {};
    std::set<std::string> applied = {};

    // A broker shows an image before it has applied its passwords and ACLs, so only the next image
    // proves that. `has_next` says that one follows soon, even in an idle cluster.
    void note(const std::string& node, std::int64_t offset, bool has_next);
    bool awaits(const RevocationProof& broker) const {
        return broker.answers && broker.may_serve && !applied.contains(broker.node);
    }
};

struct Unenforced {
    std::string node;
    std::string reason;  // It follows the node's name: "needs a restart ...".
    std::string next_step;
    bool may_pass = false;  // It can end within seconds, without anybody's help.
};

// A broker that is down is left out, because it gets the list before it accepts clients.
std::vector<Unenforced> find_unenforced(const std::vector<RevocationProof>& brokers,
                                        std::string_view digest, const MetadataProgress& metadata);

std::vector<RevocationProof> revocation_proofs(const coordinator::ClusterView& view);

// One sentence for each reason.
std::vector<std::string> unenforced_sentences(const std::vector<Unenforced>& brokers);
// One warning for each reason. Only a release that deletes a user waits for them, or fails.
std::vector<coordinator::Notice> unenforced_notices(const std::vector<Unenforced>& brokers);

// Returns the finding if at least half of these times of agents are over a minute from `own`.
std::optional<coordinator::Notice> wrong_clock_notice(WallTime own,
                                                      std::vector<WallTime> of_agents);

// Returns the finding if the list of revoked users is four fifths full.
std::optional<coordinator::Notice> filling_list_notice(std::size_t names);

}  // namespace ballast
