#include "coordinator/cli/security/acl_uses.hpp"

#include <optional>

#include "common/agent_api/client_errors.hpp"
#include "common/base/text.hpp"

namespace ballast::cli {
namespace {

using kafka::acl_code;
using kafka::AclPart;

// Between the first `before` and the last `after` behind it.
std::optional<std::string_view> between(std::string_view text, std::string_view before,
                                        std::string_view after) {
    const auto from = text.find(before);
    const auto to = text.rfind(after);
    return from == std::string_view::npos || to == std::string_view::npos ||
                   to < from + before.size()
               ? std::nullopt
               : std::optional(text.substr(from + before.size(), to - from - before.size()));
}

// "IdempotentWrite" -> "IDEMPOTENT_WRITE"
std::string upper_snake(std::string_view camel) {
    std::string out;
    for (const char c : camel) {
        out += !out.empty() && c >= 'A' && c <= 'Z' ? "_" : "";
        out += c;
    }
    return to_upper(out);
}

}  // namespace

void AclUses::add(std::string_view message) {
    constexpr std::size_t kMostDenied = 20;
    if (const auto denial = agent_api::parse_rejection(message)) {
        if (!denial->principal.empty() && denied_.size() < kMostDenied) {
            denied_.insert(denial->principal + " " + denial->operation + " on " + denial->resource +
                           " " + denial->name);
        }
    } else if (const auto super_user = between(message, "principal = ", " is a super user")) {
        super_users_.emplace(*super_user);
    } else if (message.starts_with("No acl found") && message.ends_with("authorized = true")) {
        const auto kind = between(message, "resourceType=", ", name=");
        const auto name = between(message, ", name=", ", patternType=");
        if (kind && name) {
            without_acl_.emplace(*kind, *name);
        }
    } else if (const auto user = between(message, "Principal = ", " is Allowed Operation = ")) {
        const auto operation = between(message, " is Allowed Operation = ", " from host = ");
        const auto resource = between(message, " on resource = ", " for request = ");
        const auto kind = resource ? resource->substr(0, resource->find(':')) : "";
        const auto name = resource ? between(*resource, ":LITERAL:", "") : std::nullopt;
        if (operation && name) {
            used_[{upper_snake(kind), std::string(*name)}].emplace(*user, upper_snake(*operation));
        }
    }
}

std::vector<kafka::Acl> AclUses::missing() const {
    std::vector<kafka::Acl> acls;
    for (const auto& [resource, uses] : used_) {
        for (const auto& [user, operation] : uses) {
            const bool is_implied = operation == "DESCRIBE" && (uses.contains({user, "READ"}) ||
                                                                uses.contains({user, "WRITE"}));
            if (!without_acl_.contains(resource) || super_users_.contains(user) || is_implied) {
                continue;
            }
            acls.push_back({.resource = acl_code(AclPart::resource, resource.first).value_or(0),
                            .name = resource.second,
                            .pattern = acl_code(AclPart::pattern, "LITERAL").value_or(0),
                            .principal = user,
                            .host = "*",
                            .operation = acl_code(AclPart::operation, operation).value_or(0),
                            .permission = acl_code(AclPart::permission, "ALLOW").value_or(0)});
        }
    }
    return acls;
}

}  // namespace ballast::cli
