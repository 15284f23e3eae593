#include "coordinator/usage/missing_acls.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/first_few.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_rights.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::AclUse;
using kafka::AclPart;

std::string describe_use(const AclUse& use) {
    return fmt::format("{} {} on {} {}", use.principal, use.operation, use.resource, use.name);
}

// An ACL for the name "*" would apply to all resources or users.
std::optional<kafka::Acl> acl_for(const AclUse& use) {
    const auto resource = acl_code(AclPart::resource, use.resource);
    const auto operation = acl_code(AclPart::operation, use.operation);
    if (!resource || !operation || use.name == "*" || use.principal == guard::kEveryPrincipal) {
        return std::nullopt;
    }
    return kafka::Acl{.resource = *resource,
                      .name = use.name,
                      .pattern = acl_code(AclPart::pattern, "LITERAL").value_or(0),
                      .principal = use.principal,
                      .host = "*",
                      .operation = *operation,
                      .permission = acl_code(AclPart::permission, "ALLOW").value_or(0)};
}

// Returns the principals that may write to some topic once the missing ACLs exist.
std::set<std::string> find_producers(const std::set<AclUse>& uses,
                                     const std::vector<kafka::Acl>& acls) {
    std::set<std::string> producers;
    for (const auto& use : uses) {
        if (!use.is_denied && use.resource == "TOPIC" && use.operation == "WRITE") {
            producers.insert(use.principal);
        }
    }
    for (const auto& acl : acls) {
        const auto operation = acl_word(AclPart::operation, acl.operation);
        if (!is_deny(acl) && acl_word(AclPart::resource, acl.resource) == "TOPIC" &&
            (operation == "WRITE" || operation == "ALL")) {
            producers.insert(acl.principal);
        }
    }
    return producers;
}

// Whether the client does as well without an ACL for this use.
bool is_needless(const AclUse& use, const std::set<AclUse>& uses,
                 const std::set<std::string>& producers) {
    const auto also_uses = [&](const char* operation) {
        return uses.contains({use.principal, operation, use.resource, use.name});
    };
    if (use.operation == "IDEMPOTENT_WRITE") {
        return producers.contains(use.principal) || producers.contains(guard::kEveryPrincipal);
    }
    if (use.operation == "DESCRIBE") {
        // Kafka checks each topic for a client that lists all of them.
        return std::ranges::any_of(std::array{"READ", "WRITE", "DELETE", "ALTER"}, also_uses) ||
               (use.resource == "TOPIC" && use.name == kafka::kCanaryTopic);
    }
    return use.operation == "DESCRIBE_CONFIGS" && also_uses("ALTER_CONFIGS");
}

}  // namespace

MissingAcls find_missing_acls(const std::set<AclUse>& uses, const std::vector<kafka::Acl>& before,
                              const std::vector<kafka::Acl>& after) {
    constexpr std::size_t kMostDenied = 20;
    constexpr std::size_t kMostInGap = 3;
    guard::AclIndex index;
    for (const auto& acl : after) {
        index.add(acl);
    }
    const auto producers = find_producers(uses, after);
    MissingAcls missing;
    std::vector<std::string> inexpressible;
    std::vector<std::string> locked_out;
    for (const auto& use : uses) {
        const auto acl = acl_for(use);
        if (use.is_denied) {
            missing.denied.push_back(describe_use(use));
        } else if (!acl) {
            inexpressible.push_back(describe_use(use));
        } else if (is_needless(use, uses, producers) || index.allows(*acl, false)) {
            continue;
        } else if (index.protects(*acl)) {
            locked_out.push_back(describe_use(use));
        } else {
            missing.acls.push_back(*acl);
        }
    }
    missing.denied.resize(std::min(missing.denied.size(), kMostDenied));

    // The agents did not count the requests that these allowed.
    const std::set kept(after.begin(), after.end());
    std::vector<std::string> removed;
    for (const auto& acl : before) {
        if (!kept.contains(acl)) {
            removed.push_back(describe_acl(acl));
        }
    }
    for (const auto& [what, list] :
         {std::pair{"no ACL can allow only this request", &inexpressible},
          {"an ACL that was created meanwhile locks this client out", &locked_out},
          {"an ACL was removed meanwhile", &removed}}) {
        if (!list->empty()) {
            missing.gaps.push_back(fmt::format("{}: {}", what, first_few(*list, kMostInGap)));
        }
    }
    return missing;
}

}  // namespace ballast::coordinator
