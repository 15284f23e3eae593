#include "coordinator/usage/missing_acls.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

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
    if (!resource || !operation || use.name == "*" || use.name.empty() ||
        use.principal == guard::kEveryPrincipal) {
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

// Returns the resources on which some client did more than look. Of a topic, that is its producer,
// because an idle one only describes it, while its consumers keep reading.
std::set<std::pair<std::string, std::string>> find_active_resources(const std::set<AclUse>& uses) {
    std::set<std::pair<std::string, std::string>> active;
    for (const auto& use : uses) {
        if (!use.is_denied &&
            (use.resource == "TOPIC"
                 ? use.operation == "WRITE"
                 : use.resource == "CLUSTER" || !use.operation.starts_with("DESCRIBE"))) {
            active.emplace(use.resource, use.name);
        }
    }
    return active;
}

// The requests that one sentence is about.
struct UseRemark {
    const char* sentence;
    std::vector<std::string> subjects = {};
};

std::vector<std::string> remarks_of(std::initializer_list<UseRemark> remarks) {
    constexpr std::size_t kMostSubjects = 3;
    std::vector<std::string> texts;
    for (const auto& [sentence, subjects] : remarks) {
        if (!subjects.empty()) {
            texts.push_back(fmt::format("{}: {}", first_few(subjects, kMostSubjects), sentence));
        }
    }
    return texts;
}

}  // namespace

MissingAcls find_missing_acls(const std::set<AclUse>& uses, const std::vector<kafka::Acl>& before,
                              const std::vector<kafka::Acl>& after) {
    constexpr std::size_t kMostDenied = 20;
    guard::AclIndex index;
    for (const auto& acl : after) {
        index.add(acl);
    }
    const auto producers = find_producers(uses, after);
    const auto active = find_active_resources(uses);
    UseRemark inexpressible{"no ACL can allow only this, so change the client or allow it more"};
    UseRemark idle{
        "a client only described this, perhaps because it was idle, and the first ACL would lock "
        "it out; observe for longer, or create the ACLs of all its users with `ballast acl allow`"};
    UseRemark deleting{
        "this ACL would allow deleting every topic, so --allow creates none at all; create the "
        "other ACLs of the cluster resource, or close it with `ballast acl deny USER delete "
        "--cluster`, and observe again to learn the topics"};
    UseRemark locked_out{"an ACL that was created meanwhile locks this client out"};
    MissingAcls missing;
    std::set<std::pair<std::int8_t, std::string>> left_open;
    for (const auto& use : uses) {
        const auto acl = acl_for(use);
        if (use.is_denied) {
            missing.denied.push_back(describe_use(use));
        } else if (!acl) {
            inexpressible.subjects.push_back(describe_use(use));
        } else if (is_needless(use, uses, producers) || index.allows(*acl, false) ||
                   !why_resource_never_matches(*acl).empty()) {
            continue;
        } else if (index.protects(*acl)) {
            locked_out.subjects.push_back(describe_use(use));
        } else {
            missing.acls.push_back(*acl);
            if (use.resource == "CLUSTER" && use.operation == "DELETE") {
                deleting.subjects.push_back(describe_use(use));
            } else if (use.operation.starts_with("DESCRIBE") &&
                       !active.contains({use.resource, use.name})) {
                idle.subjects.push_back(describe_use(use));
                left_open.emplace(acl->resource, acl->name);
            }
        }
    }
    if (deleting.subjects.empty()) {
        std::ranges::copy_if(
            missing.acls, std::back_inserter(missing.creatable),
            [&](const kafka::Acl& acl) { return !left_open.contains({acl.resource, acl.name}); });
    }
    missing.denied.resize(std::min(missing.denied.size(), kMostDenied));
    missing.undecided = remarks_of({inexpressible, idle, deleting});

    const std::set kept(after.begin(), after.end());
    UseRemark removed{"this ACL was removed meanwhile, and its requests were not counted"};
    for (const auto& acl : before) {
        if (!kept.contains(acl)) {
            removed.subjects.push_back(describe_acl(acl));
        }
    }
    missing.gaps = remarks_of({locked_out, removed});
    return missing;
}

}  // namespace ballast::coordinator
