// What one pass over the declarations did and found.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast {

struct DeclarationReport {
    // In a preview, and while the declarations may be outdated, it lists what would be done.
    std::vector<std::string> done;
    std::vector<std::string> refused;  // until the declarations or the cluster change
    std::vector<std::string> waiting;  // for the next pass
    std::vector<std::string> drift;    // made by hand, and left as it is
    std::vector<std::string> overrides;
    std::string dropped_users = {};  // the line of `refused` about users that were left out
    guard::Effects effects;          // of `done` and `reassignments`
    std::vector<guard::Approved<guard::ReplicationChange>> reassignments;
    std::size_t changed_entries = 0;  // of a file that was applied
    bool is_compared = false;         // Kafka could be read.
    bool is_outdated = false;
    bool has_all_acls = false;

    // Files an error under `refused` or `waiting`.
    void add_failure(const std::string& subject, const Error& error);
};

// "created topic a; created topic b; and 7 more"
std::string summary_of(const std::vector<std::string>& lines);

}  // namespace ballast
