// What the coordinator last applied of the declarations. It tells a setting or an ACL that was
// removed from them from one that somebody added by hand, and makes each confirmation count once.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast {

struct AppliedRecord {
    coordinator::Inventory objects;
    std::set<std::string> deleted;  // "topic orders", "user billing"

    bool operator==(const AppliedRecord&) const = default;
};

std::string record_text(const AppliedRecord& record);
// Errors: invalid.
Result<AppliedRecord> parse_applied_record(std::string_view text);

// What one pass over the declarations did and found, as sentences.
struct DeclarationReport {
    struct Reassignment {
        std::string topic;
        int replicas = 0;
    };
    std::vector<std::string> done;
    std::vector<std::string> refused;  // until the declarations or the cluster change
    std::vector<std::string> waiting;  // for the next pass
    std::vector<std::string> drift;    // made by hand, and left as it is
    std::vector<Reassignment> reassignments;

    // Files an error under `refused` or `waiting`.
    void add_failure(const std::string& subject, const Error& error);
};

}  // namespace ballast
