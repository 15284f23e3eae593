// What each kind of operation does: a row for each. Pure.
#pragma once

#include <string>

#include "coordinator/operations/turns.hpp"

namespace ballast::coordinator {

struct Kind {
    std::string_view name;
    // What it would do now, and which nodes cannot have their turn as things are.
    RollPlan (*plan)(const ClusterView& view, const RollOptions& options);
    Turns turns;  // its only stage
    // These two list members of a request, separated by spaces: those that a kind without stages
    // accepts, and those that identify an operation with stages.
    std::string_view members = {};
    std::string_view subject = {};
    std::string_view instead = {};  // If this kind cannot be requested, this says which one can.
    // Whether it may start beside an unfinished operation. If null, it never may.
    bool (*runs_beside)(const Goal& goal, const Operation& other) = nullptr;
    bool needs_nodes = false;  // A request must name at least one.
    bool needs_no_agents = false;
    bool changes_desired_state = false;  // It changes the configuration or the members.
    bool renews_secrets = false;         // In Kubernetes, its restarts need new pods.
    bool runs_in_background = false;     // It neither blocks other operations nor waits for them.
    bool allows_old_agents = false;      // It replaces agents, or makes a roll possible again.
    bool has_stages = false;
};
const Kind& row_of(OperationKind kind);
// Lists the kinds that can be requested, for a message.
std::string kind_names(bool only_staged);
// Returns the subject of a request for an operation with stages.
std::string subject_of(const Json::Value& request);

// Codes of what ended or halted an operation, beside those of plans.
inline constexpr const char* kNodeFailed = "NODE_FAILED";  // it went elsewhere, or back
inline constexpr const char* kNodeRefused = "NODE_REFUSED";
inline constexpr const char* kNodeSilent = "NODE_SILENT";
inline constexpr const char* kDocumentRefused = "DOCUMENT_REFUSED";  // it runs by the last one
inline constexpr const char* kNoProgress = "NO_PROGRESS";            // for as long as it was given

// A node does not come back: the operation halts, or ends, as its kind does.
void give_up(Operation& operation, WallTime at, std::string code, const std::string& why);

}  // namespace ballast::coordinator
