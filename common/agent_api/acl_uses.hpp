// What Kafka's authorizer logs about requests, and POST /v1/acl-uses, by which an agent counts
// them.
#pragma once

#include <json/forwards.h>

#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::agent_api {

struct AclUse {
    std::string principal;
    std::string operation;  // "IDEMPOTENT_WRITE"
    std::string resource;   // "TRANSACTIONAL_ID"
    std::string name;
    bool is_denied = false;

    auto operator<=>(const AclUse&) const = default;
};

// The views point into the message.
struct AuthorizerDecision {
    AclUse use;
    std::string_view request;  // "Produce"
    // Why it was decided so, such as "DefaultAllow". The authorizer for ZooKeeper does not say.
    std::string_view rule;
    // Kafka asks about an invented name to learn whether a client may write to any topic.
    bool is_hypothetical = false;
};

// Returns nothing for any other message.
std::optional<AuthorizerDecision> parse_decision(std::string_view message);

// An agent ends an observation that has not been asked for in this long.
inline constexpr std::chrono::seconds kAclUsesLease{30};

struct AclUsesRequest {
    std::int64_t observation = 0;
    bool is_first = false;
    bool is_last = false;
    std::size_t known = 0;  // the `total` of the previous answer
};

struct AclUses {
    // The denied requests, and those that were allowed because their resource has no ACL. It leaves
    // out the first `known` ones.
    std::vector<AclUse> uses = {};
    std::size_t total = 0;
    // Why requests between the first request and this one may be missing. It continues a sentence
    // about the node, and is empty only if none are.
    std::string gap = {};
};

Json::Value to_json_value(AclUsesRequest request);
Json::Value to_json_value(AclUses uses);
// Errors of both: invalid.
Result<AclUsesRequest> read_acl_uses_request(std::string_view json);
Result<AclUses> read_acl_uses(std::string_view json);

}  // namespace ballast::agent_api
