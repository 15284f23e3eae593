#include "coordinator/guard/acl_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast {
namespace {

using kafka::Acl;
using kafka::acl_code;
using kafka::AclPart;

constexpr std::string_view kAnyHost = "*";

// Of `produce` and `consume`, by the resource's word.
struct Deed {
    std::string_view word;
    std::string_view resource;
    std::array<std::string_view, 3> operations;
};
constexpr std::array<Deed, 5> kDeeds{{{"produce", "TOPIC", {"WRITE", "DESCRIBE", "CREATE"}},
                                      {"produce", "TRANSACTIONAL_ID", {"WRITE", "DESCRIBE"}},
                                      {"produce", "CLUSTER", {"IDEMPOTENT_WRITE"}},
                                      {"consume", "TOPIC", {"READ", "DESCRIBE"}},
                                      {"consume", "GROUP", {"READ"}}}};

struct Resource {
    std::string_view kind;
    std::string name;
};

std::vector<Resource> resources_of(const AclOptions& options) {
    std::vector<Resource> found;
    for (const auto& [kind, names] :
         {std::pair{"TOPIC", &options.topics}, std::pair{"GROUP", &options.groups},
          std::pair{"TRANSACTIONAL_ID", &options.transactional_ids}}) {
        for (const auto& name : *names) {
            found.push_back({kind, name});
        }
    }
    if (options.cluster) {
        found.push_back({"CLUSTER", "kafka-cluster"});  // as Kafka names its only one
    }
    return found;
}

// kafka-acls writes DESCRIBE_CONFIGS as DescribeConfigs.
std::string with_word_breaks(std::string_view word) {
    std::string broken;
    for (const char c : word) {
        if (c >= 'A' && c <= 'Z' && !broken.empty() && broken.back() >= 'a') {
            broken += '_';
        }
        broken += c;
    }
    return broken;
}

// "describe-configs" as well as "DESCRIBE_CONFIGS".
Result<std::vector<std::string>> operations_of(const std::string& word, std::string_view resource) {
    if (std::ranges::find(kDeeds, word, &Deed::word) != kDeeds.end()) {
        const auto* const deed = std::ranges::find_if(
            kDeeds, [&](const Deed& one) { return one.word == word && one.resource == resource; });
        if (deed == kDeeds.end()) {
            return fail(ErrorKind::invalid, fmt::format("the operation {} does not apply to a {}",
                                                        word, to_lower(resource)));
        }
        std::vector<std::string> operations(deed->operations.begin(), deed->operations.end());
        std::erase(operations, "");
        return operations;
    }
    auto operation = to_upper(with_word_breaks(word));
    std::ranges::replace(operation, '-', '_');
    return acl_code(AclPart::operation, operation)
               ? Result<std::vector<std::string>>({operation})
               : fail(ErrorKind::invalid,
                      fmt::format("'{}' is not an ACL operation; use produce, consume, or a Kafka "
                                  "operation such as read, write, describe, alter-configs or all",
                                  word));
}

std::string principal_of(const std::string& user) {
    return user.contains(':') ? user : "User:" + user;
}

std::int8_t code(AclPart part, std::string_view word) {
    return acl_code(part, word).value_or(0);
}

}  // namespace

Result<std::vector<Acl>> acls_of(const AclOptions& options) {
    const auto resources = resources_of(options);
    if (resources.empty()) {
        return fail(
            ErrorKind::invalid,
            "an ACL needs a resource; specify --topic, --group, --transactional-id or --cluster");
    }
    const bool consumes =
        std::ranges::find(options.operations, "consume") != options.operations.end();
    if (consumes && !options.topics.empty() && options.groups.empty()) {
        return fail(ErrorKind::invalid,
                    "a consumer also needs its --group; use --group '*' for all groups");
    }
    std::vector<Acl> acls;
    for (const auto& resource : resources) {
        const bool is_cluster = resource.kind == "CLUSTER";
        for (const auto& word : options.operations) {
            TRY(const auto operations, operations_of(word, resource.kind));
            for (const auto& operation : operations) {
                acls.push_back(
                    {.resource = code(AclPart::resource, resource.kind),
                     .name = resource.name,
                     .pattern = code(AclPart::pattern,
                                     options.prefix && !is_cluster ? "PREFIXED" : "LITERAL"),
                     .principal = principal_of(options.user),
                     .host = options.host.empty() ? std::string(kAnyHost) : options.host,
                     .operation = code(AclPart::operation, operation),
                     .permission = code(AclPart::permission, options.denies ? "DENY" : "ALLOW")});
            }
        }
    }
    return acls;
}

std::string resource_of(const Acl& acl) {
    const auto kind = to_lower(acl_word(AclPart::resource, acl.resource));
    const bool is_prefix = acl.pattern == code(AclPart::pattern, "PREFIXED");
    return kind == "cluster" ? kind
                             : fmt::format("{}{} {}{}", kind, is_prefix ? "s" : "", acl.name,
                                           is_prefix ? "*" : "");
}

std::vector<Acl> filter_acls(std::vector<Acl> acls, const AclOptions& filter) {
    const auto resources = resources_of(filter);
    std::erase_if(acls, [&](const Acl& acl) {
        const auto applies_to = [&](const Resource& resource) {
            const Acl named{.resource = code(AclPart::resource, resource.kind),
                            .name = resource.name,
                            .pattern = code(AclPart::pattern, "LITERAL")};
            return resource.name == "*" ? acl.resource == named.resource : covers(acl, named);
        };
        const bool matches_user = filter.user.empty() || acl.principal == "User:*" ||
                                  acl.principal == principal_of(filter.user);
        return !matches_user || (!resources.empty() && std::ranges::none_of(resources, applies_to));
    });
    return acls;
}

std::string describe_acl(const Acl& acl) {
    return fmt::format("{} {}: {} on {} from {}",
                       to_lower(acl_word(AclPart::permission, acl.permission)), acl.principal,
                       to_lower(acl_word(AclPart::operation, acl.operation)), resource_of(acl),
                       acl.host == kAnyHost ? "any host" : acl.host);
}

std::vector<api::Acl> acl_messages(const std::vector<Acl>& acls) {
    return to_vector(std::set<Acl>(acls.begin(), acls.end()), [](const Acl& acl) {
        const auto word = [](AclPart part, std::int8_t code) {
            return std::string(acl_word(part, code));
        };
        return api::Acl{.principal = acl.principal,
                        .permission = word(AclPart::permission, acl.permission),
                        .operation = word(AclPart::operation, acl.operation),
                        .resource = word(AclPart::resource, acl.resource),
                        .name = acl.name,
                        .pattern = word(AclPart::pattern, acl.pattern),
                        .host = acl.host};
    });
}

Json::Value acls_json(const std::vector<Acl>& acls) {
    return json_array(acl_messages(acls), api::write<api::Acl>);
}

Result<std::vector<Acl>> acls_from_json(const Json::Value& acls) {
    Json::Value exported;
    exported["topics"] = Json::objectValue;
    exported["acls"] = acls;
    TRY(const auto inventory, coordinator::parse_inventory(to_json(exported)));
    if (!inventory.acls) {
        return fail(ErrorKind::invalid, "/acls: expected an array of objects");
    }
    return std::vector<Acl>(inventory.acls->begin(), inventory.acls->end());
}

}  // namespace ballast
