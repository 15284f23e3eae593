// Turns what the agents have observed into the ACLs that clients lack. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/agent_api/acl_uses.hpp"
#include "common/base/clock.hpp"
#include "common/kafka/acls.hpp"

namespace ballast::coordinator {

struct MissingAcls {
    std::vector<kafka::Acl> acls = {};
    std::vector<kafka::Acl> creatable = {};   // those of `acls` that need no person's decision
    std::vector<std::string> undecided = {};  // what to do about the other requests
    std::vector<std::string> denied = {};     // such as "User:bob WRITE on TOPIC orders"
    std::vector<std::string> gaps = {};       // why `acls` may be incomplete
};

// `before` and `after` are the cluster's ACLs at the beginning and the end of the observation.
MissingAcls find_missing_acls(const std::set<agent_api::AclUse>& uses,
                              const std::vector<kafka::Acl>& before,
                              const std::vector<kafka::Acl>& after);

// The latest observation. A request starts it, and keep_acl_observation() carries it out.
struct AclObservation {
    std::int64_t id = 0;  // when it was requested, in Unix milliseconds
    std::chrono::seconds duration{};
    std::string caller;
    SteadyTime read;  // when somebody last asked for it
    bool ends_now = false;
    bool is_observing = false;  // The period has begun.
    std::chrono::seconds observed{};
    std::map<std::string, std::string> gaps = {};  // the first one of each node, as a sentence
    std::optional<MissingAcls> outcome = {};       // empty while it runs
};

}  // namespace ballast::coordinator
