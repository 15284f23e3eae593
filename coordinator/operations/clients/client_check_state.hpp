// What an operation remembers in order to tell whether its change makes client requests fail.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/clock.hpp"

namespace ballast::agent_api {
struct Symptoms;
}  // namespace ballast::agent_api

namespace ballast::coordinator {

// The keys are made by error_key() in plan/health/client_errors.hpp.
using ErrorKeys = std::set<std::string>;
using ErrorCounts = std::map<std::string, std::int64_t>;

// This part is in the journal.
struct ClientCheck {
    ErrorCounts earlier = {};  // what all brokers had counted shortly before the change
    bool has_passed = false;   // The brokers that were changed last have been watched.
    ErrorKeys blamed = {};     // The operation has stopped for these errors.
    ErrorKeys accepted = {};   // It was resumed in spite of these.
    // An earlier operation was stopped for these, so their past is no excuse.
    ErrorKeys suspects = {};
    bool is_repeated = false;  // The errors of its first trial went on without the settings.

    bool operator==(const ClientCheck&) const = default;
};

// This part is not. A new coordinator watches the changed brokers again.
struct ClientWatch {
    struct Rise {
        std::int64_t count = 0;
        int readings = 0;  // These three are of its latest streak.
        SteadyTime first{};
        SteadyTime last{};
    };
    struct Writes {
        std::int64_t requests = 0;
        std::int64_t bytes = 0;
        std::int64_t together = 0;  // the readings in which two brokers had some at once
        std::string broker = {};    // It had the last ones,
        SteadyTime last{};          // and then.
    };
    // What a broker received for a topic before the operation.
    struct UsualWrites {
        double rate = 0;                       // requests per second
        std::vector<std::int32_t> partitions;  // It led these.
    };
    // A changed broker has led those partitions again since then, without a write.
    struct AwaitedWrites {
        SteadyTime since{};
        Writes before = {};  // of all brokers until then
    };
    struct Broker {
        std::string incarnation;
        std::shared_ptr<const agent_api::Symptoms> last = {};  // It has the latest reading.
        SteadyTime read{};                                     // when that arrived
        std::map<std::string, Rise> rises = {};
        std::optional<SteadyTime> changed = {};
        SteadyTime committed{};  // A commit last succeeded then.
        std::shared_ptr<const std::map<std::string, UsualWrites>> usual = {};
        std::map<std::string, AwaitedWrites> awaited = {};
    };
    std::string operation = {};
    std::map<std::string, Broker> brokers = {};
    std::map<std::string, Writes> written = {};  // by topic, on all brokers
    std::optional<SteadyTime> began = {};        // of all readings
    std::optional<SteadyTime> since = {};        // The latest change has been watched since then.
    std::optional<SteadyTime> taken_back = {};
    // The changed keys of kafka.config. It is empty if anything else changes too.
    std::optional<std::vector<std::string>> settings = {};
    bool has_traffic = false;  // A changed broker has served a write or a commit.
    bool had_commits = false;  // An unchanged one has had commits.
    bool has_commit = false;   // A changed one has.
    bool has_login = false;    // A client has logged in to one.
    // It stands while the leaders return to a broker that was about to stop.
    std::string failure = {};
    ErrorKeys blamed = {};

    // After a pause or a halt, only the traffic from before the change is still of use.
    ClientWatch rested() const {
        ClientWatch kept{.operation = operation, .had_commits = had_commits};
        for (const auto& [name, broker] : brokers) {
            auto& same = kept.brokers[name] = {.incarnation = broker.incarnation,
                                               .changed = broker.changed,
                                               .usual = broker.usual};
            for (const auto& [topic, awaited] : broker.awaited) {
                same.awaited[topic] = {};
            }
        }
        return kept;
    }
};

}  // namespace ballast::coordinator
