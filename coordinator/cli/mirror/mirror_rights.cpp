#include "coordinator/cli/mirror/mirror_rights.hpp"

#include "coordinator/cli/operations/run_change.hpp"

namespace ballast::cli {
namespace {

api::Acl mirror_acl(const std::string& user, const char* operation, const char* resource,
                    const std::string& name, const char* pattern = "LITERAL") {
    return {user, "ALLOW", operation, resource, name, pattern};
}

Result<MirrorRights> review_mirror_acls(const ClusterChoice& choice, std::vector<api::Acl> acls) {
    MirrorRights rights{.request = {std::move(acls)}};
    TRY(const auto plan, post_admin<api::CreatedAcls>(choice, "/v1/plan/acls", rights.request));
    for (const auto& effect : *plan.effects) {
        if (effect.kind != "locks_clients_out") {
            continue;
        }
        rights.lockouts.push_back(effect.message);
        if (*effect.needs_consent) {
            rights.request.accept_effects.edit().push_back(effect.id);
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
    std::vector acls{mirror_acl(user, "DESCRIBE", "CLUSTER", "kafka-cluster")};
    TRY(const auto of_cluster, review_mirror_acls(choice, acls));
    if (!of_cluster.lockouts.empty()) {
        acls.clear();
    }
    const auto own = mirror::state_topic(plan.name);
    acls.push_back(mirror_acl(user, "READ", "GROUP", own));
    acls.push_back(mirror_acl(user, "CREATE", "TOPIC", own + ".", "PREFIXED"));
    for (const auto* const operation : {"READ", "WRITE", "DESCRIBE_CONFIGS"}) {
        acls.push_back(mirror_acl(user, operation, "TOPIC", own));
        acls.push_back(mirror_acl(user, operation, "TOPIC", own + ".", "PREFIXED"));
        for (const auto& topic : plan.topics) {
            acls.push_back(mirror_acl(user, operation, "TOPIC", topic.name));
        }
    }
    return review_mirror_acls(choice, std::move(acls));
}

}  // namespace ballast::cli
