// What an operation remembers in order to tell whether its change makes client requests fail.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

// The keys are made by error_key() in plan/health/client_errors.hpp.
using ErrorKeys = std::set<std::string>;
using ErrorCounts = std::map<std::string, std::int64_t>;

// This part is in the journal.
struct ClientCheck {
    ErrorCounts earlier = {};  // what all brokers had counted shortly before the change
    bool has_passed = false;   // One broker has served clients with this step's change.
    ErrorKeys blamed = {};     // The operation has stopped for these errors.
    ErrorKeys accepted = {};   // It was resumed in spite of these.
    // An earlier operation was stopped for these, so their past is no excuse.
    ErrorKeys suspects = {};

    bool operator==(const ClientCheck&) const = default;
};

// This part is not. A new coordinator watches the changed brokers again.
struct ClientWatch {
    struct Rise {
        std::int64_t count = 0;
        int readings = 0;  // in which it rose
    };
    struct Broker {
        std::string incarnation;
        std::int64_t reading = 0;  // the number of the last one
        int readings = 0;          // since the first one
        ErrorCounts last = {};
        std::map<std::string, Rise> rises = {};
    };
    std::map<std::string, Broker> brokers;
    std::optional<SteadyTime> since;
};

}  // namespace ballast::coordinator
