// The options of the commands that start or steer an operation.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/output_format.hpp"

namespace ballast::cli {

struct PlanRollOptions {
    std::string role;                 // kafka, zookeeper or all
    std::vector<std::string> nodes;   // empty: all of the role
    std::optional<int> max_parallel;  // empty: as many as is safe
    int spare = 0;
    bool allow_unavailable = false;
    OutputFormat output = OutputFormat::text;
};

struct RollOptions {
    PlanRollOptions plan;
    std::string reason;
    std::chrono::milliseconds progress_deadline{0};
    bool supersede = false;
    bool dry_run = false;
    bool wait = false;
    Deadline deadline = {};
};

struct RebalanceOptions {
    std::vector<std::string> exclude;  // topics
    std::vector<std::string> leave;    // nodes
    std::string topic;
    int replicas = 0;
    bool leaders = false;
    bool disks = false;  // of each broker by itself; nothing else
    std::string empty;   // one of these, that gives all it has to the others
    std::string plan;    // a file
    std::string throttle;
    std::string reason;
    bool dry_run = false;
    bool wait = false;
    OutputFormat output = OutputFormat::text;
    bool yes = false;  // do not ask before a replication factor is lowered
    Deadline deadline = {};
};

struct ScaleOptions {
    std::string role = "kafka";  // or "zookeeper"
    int count = 0;               // that there shall be
    std::string throttle;
    std::vector<std::string> remove;  // who shall go; none: the last ones
    bool purge = false;               // with what they have on their disks
    bool rebalance = true;            // new ones take their part
    // Of a cluster on machines of its own.
    std::filesystem::path hosts;     // empty: as they are
    std::filesystem::path archives;  // where these go; empty: here
    bool dry_run = false;
    bool wait = false;
    OutputFormat output = OutputFormat::text;
    Deadline deadline = {};
};

struct OperationOptions {
    std::string verb;  // list, show, watch, explain, pause, resume or cancel
    std::string id;    // empty: the one that is not over, else the last one
    OutputFormat output = OutputFormat::text;
    bool wait = false;
    Deadline deadline = {};
};

struct DocumentChoice {
    std::filesystem::path file;    // empty: the cluster's own
    std::vector<std::string> set;  // KEY=VALUE, on top
    int against = 0;               // revision; 0: the one that the file names, if it does
};

struct UpgradeOptions {
    enum class Step : std::uint8_t { change, finalize, revert };
    Step step = Step::change;
    std::string to;  // of a change
    std::string reason;
    bool dry_run = false;
    bool wait = false;
    bool eligible_leaders = false;
    Deadline deadline = {};
};

struct MigrateOptions {
    std::string goal;  // "kraft", "revert" or "finalize"
    bool dry_run = false;
    bool yes = false;
    bool allow_unavailable = false;
    std::filesystem::path hosts;     // as in ScaleOptions
    std::filesystem::path archives;  // likewise
    Deadline deadline = {};
};

struct EditOptions {
    std::string reason;
    bool wait = false;
    bool yes = false;
    Deadline deadline = {};
};

struct ApplyOptions {
    DocumentChoice document;
    std::string reason;
    bool allow_unavailable = false;
    bool allow_less_security = false;
    bool supersede = false;
    bool dry_run = false;
    bool wait = false;
    bool yes = false;
    Deadline deadline = {};
};

}  // namespace ballast::cli
