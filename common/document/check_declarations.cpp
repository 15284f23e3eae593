// Checks `topics`, `users`, `acls` and `quotas`: each by itself, and against the cluster.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "common/base/kafka_names.hpp"
#include "common/base/text.hpp"
#include "common/document/checks.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"

namespace ballast::document {
namespace {

using Words = std::vector<std::string>;

// Adds a problem unless `word` is one of `known`.
bool check_word(const std::string& key, const std::string& word, const Words& known,
                std::string_view what, Findings& out) {
    if (std::ranges::count(known, word) != 0) {
        return true;
    }
    const auto near = nearest(word, known);
    out.add(key, fmt::format("'{}' is not {}", word, what),
            near ? fmt::format("did you mean {}?", *near) : "use one of " + join(known, ", "));
    return false;
}

void check_topics(const std::vector<DeclaredTopic>& topics, Findings& out) {
    std::set<std::string_view> names;
    for (std::size_t i = 0; i < topics.size(); ++i) {
        const auto& name = topics[i].name;
        const auto key = fmt::format("topics[{}].name", i);
        if (!is_topic_name(name)) {
            out.add(key, fmt::format("'{}' is not a valid topic name", name),
                    "use 1 to 249 letters, digits or ._-");
        } else if (name.starts_with("__")) {
            out.add(key, fmt::format("'{}' is named like an internal topic", name),
                    "use a name that does not begin with two underscores");
        } else if (!names.insert(name).second) {
            out.add(key, fmt::format("topic {} is declared twice", name), "merge the two entries");
        }
    }
}

// Only the brokers know which settings exist.
void check_groups(const std::vector<DeclaredGroup>& groups, Findings& out) {
    std::set<std::string_view> names;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const auto& name = groups[i].name;
        const auto key = fmt::format("groups[{}].name", i);
        if (name.empty() || has_control_character(name)) {
            out.add(key, "the group ID is missing or has a control character",
                    "use the group.id of its consumers");
        } else if (!names.insert(name).second) {
            out.add(key, fmt::format("group {} is declared twice", name), "merge the two entries");
        }
    }
}

void check_acl(const std::string& key, const DeclaredAcl& acl, Findings& out) {
    static const Words kOperations{"produce",
                                   "consume",
                                   "all",
                                   "read",
                                   "write",
                                   "create",
                                   "delete",
                                   "alter",
                                   "describe",
                                   "cluster-action",
                                   "describe-configs",
                                   "alter-configs",
                                   "idempotent-write",
                                   "create-tokens",
                                   "describe-tokens"};
    const bool has_groups = !acl.groups.empty();
    const bool is_for_producers = !acl.transactional_ids.empty() || acl.cluster;
    if (acl.operations.empty()) {
        out.add(key, "the ACL has no operations", "add operations: [produce]");
    }
    if (acl.topics.empty() && !has_groups && !is_for_producers) {
        out.add(key, "the ACL has no resource",
                "add topics, groups, transactionalIds or cluster: true");
    }
    for (const auto& given : acl.operations) {
        auto word = to_lower(given);
        std::ranges::replace(word, '_', '-');
        check_word(key + ".operations", word, kOperations, "an ACL operation", out);
        if ((word == "produce" && has_groups) || (word == "consume" && is_for_producers)) {
            out.add(key + ".operations",
                    fmt::format("{} does not apply to all resources of this ACL", word),
                    "use one entry for produce and another for consume");
        } else if (word == "consume" && !has_groups) {
            out.add(key, "a consumer also needs its group",
                    "add groups: [NAME], or groups: [\"*\"] for all groups");
        }
    }
    for (const auto* names : {&acl.topics, &acl.groups, &acl.transactional_ids}) {
        for (const auto& name : *names) {
            if (name.empty() || (name.contains('*') && (name != "*" || acl.prefix))) {
                out.add(key, fmt::format("the name '{}' would match no resource", name),
                        "use \"*\" alone for all names, or a beginning with prefix: true");
            }
        }
    }
}

void check_limits(const std::string& key, const TextMap& limits, bool is_for_ip, Findings& out) {
    static const Words kOfClients{"producer_byte_rate", "consumer_byte_rate", "request_percentage",
                                  "controller_mutation_rate"};
    static const Words kOfAddresses{"connection_creation_rate"};
    for (const auto& [name, value] : limits) {
        const auto place = fmt::format("{}.{}", key, name);
        if (check_word(place, name, is_for_ip ? kOfAddresses : kOfClients,
                       is_for_ip ? "a quota of an IP address" : "a quota of a user or client",
                       out) &&
            quota_amount(value) <= 0) {
            out.add(place, fmt::format("'{}' is not a positive amount", value),
                    "use a number, or a rate such as 10M or 10MB/s");
        }
    }
}

void check_user(const std::string& key, const DeclaredUser& user, Findings& out) {
    static const Words kKinds{"scram-sha-512", "scram-sha-256", "plain", "mtls",
                              std::string(kExternalUser)};
    const bool is_external = user.authentication == kExternalUser;
    if (is_external ? user.name.empty() || has_control_character(user.name)
                    : !is_plain_user_name(user.name)) {
        out.add(key + ".name", fmt::format("'{}' is not a valid user name", user.name),
                "use 1 to 64 letters, digits or ._-, or add authentication: external");
    }
    if (!user.authentication.empty()) {
        check_word(key + ".authentication", user.authentication, kKinds,
                   "an authentication type of a user", out);
    }
    check_path(key + ".passwordFile", user.password_file, out);
    if (!user.password_file.empty() && (is_external || user.authentication == "mtls")) {
        out.add(key + ".passwordFile", "this user does not authenticate with a password",
                "remove it, or change the user's authentication");
    }
    for (std::size_t i = 0; i < user.acls.size(); ++i) {
        const auto place = fmt::format("{}.acls[{}]", key, i);
        check_acl(place, user.acls[i], out);
        if (!user.acls[i].user.empty()) {
            out.add(place + ".user", "the ACLs of a user apply to that user",
                    "remove it, or move the entry to the top-level list `acls`");
        }
    }
    for (const auto& [name, value] : user.confirm) {
        check_word(key + ".confirm", name, {"delete"}, "a change that a user's entry confirms",
                   out);
    }
    check_limits(key + ".quotas", user.quotas, false, out);
}

// `produce` and `consume` stand for several of Kafka's operations, which differ by the resource.
std::size_t single_acl_count(const DeclaredAcl& acl) {
    std::size_t count = 0;
    for (const auto& given : acl.operations) {
        const auto word = to_lower(given);
        const std::size_t per_topic = word == "produce" ? 3 : word == "consume" ? 2 : 1;
        count += per_topic * acl.topics.size() + acl.groups.size() + (acl.cluster ? 1U : 0U) +
                 (word == "produce" ? 2U : 1U) * acl.transactional_ids.size();
    }
    return count;
}

}  // namespace

void check_declarations_size(const Declarations& declared, Findings& out) {
    constexpr std::size_t kMostAcls = 50'000;
    std::size_t count = 0;
    for (const auto& acl : declared.acls) {
        count += single_acl_count(acl);
    }
    for (const auto& user : declared.users) {
        for (const auto& acl : user.acls) {
            count += user.is_deleted ? 0 : single_acl_count(acl);
        }
    }
    if (count > kMostAcls) {
        out.add(declared.acls.empty() ? "users" : "acls",
                fmt::format("the declarations expand to {} single ACLs, and at most {} are allowed",
                            count, kMostAcls),
                "grant many names at once with prefix: true");
    }
}

void check_declarations(const Declarations& declared, Findings& out) {
    check_topics(declared.topics, out);
    check_groups(declared.groups, out);
    for (const auto& mark : declared.confirm_access) {
        if (!mark.starts_with(std::string(kAccessMark) + kBeforeCode) ||
            std::ranges::count(mark, kBeforeCode) > 1) {
            out.add("confirmAccess", fmt::format("'{}' is not a confirmation code", mark),
                    "copy the line from the refusal; it looks like confirmAccess: "
                    "access@3fa9c1d2e4, and several codes go into a list");
        }
    }
    std::set<std::string_view> users;
    std::set<std::tuple<std::string_view, std::string_view, std::string_view>> limited;
    for (std::size_t i = 0; i < declared.users.size(); ++i) {
        const auto& user = declared.users[i];
        const auto key = fmt::format("users[{}]", i);
        check_user(key, user, out);
        if (!users.insert(user.name).second) {
            out.add(key + ".name", fmt::format("user {} is declared twice", user.name),
                    "merge the two entries");
        }
        if (!user.quotas.empty()) {
            limited.emplace(user.name, "", "");
        }
    }
    for (std::size_t i = 0; i < declared.acls.size(); ++i) {
        const auto key = fmt::format("acls[{}]", i);
        check_acl(key, declared.acls[i], out);
        if (declared.acls[i].user.empty()) {
            out.add(key, "the ACL has no user", "add user: NAME, or user: \"*\" for everyone");
        }
    }
    for (std::size_t i = 0; i < declared.quotas.size(); ++i) {
        const auto& quota = declared.quotas[i];
        const auto key = fmt::format("quotas[{}]", i);
        check_limits(key + ".limits", quota.limits, !quota.ip.empty(), out);
        if (quota.ip.empty() == (quota.user.empty() && quota.client.empty())) {
            out.add(key, "a quota needs either an ip, or a user, a client or both",
                    "use \"<default>\" for all that have no quota of their own");
        } else if (!limited.emplace(quota.user, quota.client, quota.ip).second) {
            out.add(key, "this quota is declared twice", "merge the two entries");
        }
    }
}

void check_declarations_fit(const Document& document, Findings& out) {
    const auto& declared = document.declared;
    check_declarations_size(declared, out);
    for (std::size_t i = 0; i < declared.topics.size(); ++i) {
        if (const auto& topic = declared.topics[i];
            !topic.is_deleted && topic.replicas > broker_count(document.kafka)) {
            out.add(fmt::format("topics[{}].replicas", i),
                    fmt::format("{} replicas need as many brokers", topic.replicas),
                    fmt::format("use at most {}", broker_count(document.kafka)));
        }
    }
    if (!declared.groups.empty() && document.kafka.version.starts_with("3.")) {
        out.add("groups", "groups have settings only from Kafka 4.0 on",
                "remove the key, or upgrade Kafka first");
    }
    const auto needs_authorizer = [&](const std::string& key, bool has_acls) {
        if (has_acls && !has_authorizer(document)) {
            out.add(key, "ACLs have no effect without an authorizer",
                    "add authorization: {superUsers: []}");
        }
    };
    needs_authorizer("acls", !declared.acls.empty());
    for (std::size_t i = 0; i < declared.users.size(); ++i) {
        const auto& user = declared.users[i];
        const auto key = fmt::format("users[{}]", i);
        needs_authorizer(key + ".acls", !user.is_deleted && !user.acls.empty());
        if (!user.is_deleted && user.authentication != kExternalUser &&
            !listener_of_user(document, user)) {
            out.add(
                key,
                fmt::format("{} accepts the credentials that Ballast would issue to {}",
                            user.listener.empty()
                                ? "no listener"
                                : "there is no listener " + user.listener + " that",
                            user.name),
                fmt::format("add a listener with authentication: {} to kafka.listeners, or "
                            "give the user authentication: external",
                            user.authentication.empty() ? "scram-sha-512" : user.authentication));
        }
    }
}

}  // namespace ballast::document
