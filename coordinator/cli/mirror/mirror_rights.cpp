#include "coordinator/cli/mirror/mirror_rights.hpp"

#include "common/base/json.hpp"
#include "coordinator/cli/client/admin_call.hpp"

namespace ballast::cli {
namespace {

Json::Value mirror_acl(const std::string& user, const char* operation, const char* resource,
                       const std::string& name, const char* pattern = "LITERAL") {
    return json_object({{"principal", user},
                        {"permission", "ALLOW"},
                        {"operation", operation},
                        {"resource", resource},
                        {"name", name},
                        {"pattern", pattern}});
}

Result<MirrorRights> review_mirror_acls(const ClusterChoice& choice, Json::Value acls) {
    MirrorRights rights;
    rights.request["acls"] = std::move(acls);
    TRY(const auto plan,
        call_admin(choice, {.method = "POST", .path = "/v1/plan/acls", .body = rights.request}));
    for (const auto& effect : plan["effects"]) {
        if (effect["kind"] != "locks_clients_out") {
            continue;
        }
        rights.lockouts.push_back(effect["message"].asString());
        if (effect["needs_consent"].asBool()) {
            rights.request["accept_effects"].append(effect["id"]);
        }
    }
    return rights;
}

}  // namespace

Result<MirrorRights> plan_mirror_rights(const ClusterChoice& choice,
                                        const mirror::CreationPlan& plan) {
    const auto& user = plan.definition.user;
    if (user.empty()) {
        return MirrorRights();
    }
    // This one shows the free space. Where it would lock others out, everybody has it already.
    Json::Value acls;
    acls.append(mirror_acl(user, "DESCRIBE", "CLUSTER", "kafka-cluster"));
    TRY(const auto of_cluster, review_mirror_acls(choice, acls));
    if (!of_cluster.lockouts.empty()) {
        acls.clear();
    }
    const auto own = mirror::state_topic(plan.name);
    acls.append(mirror_acl(user, "READ", "GROUP", own));
    acls.append(mirror_acl(user, "CREATE", "TOPIC", own + ".", "PREFIXED"));
    for (const auto* const operation : {"READ", "WRITE", "DESCRIBE_CONFIGS"}) {
        acls.append(mirror_acl(user, operation, "TOPIC", own));
        acls.append(mirror_acl(user, operation, "TOPIC", own + ".", "PREFIXED"));
        for (const auto& topic : plan.topics) {
            acls.append(mirror_acl(user, operation, "TOPIC", topic.name));
        }
    }
    return review_mirror_acls(choice, std::move(acls));
}

}  // namespace ballast::cli
