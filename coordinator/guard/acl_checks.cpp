#include "coordinator/guard/acl_checks.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "common/base/kafka_names.hpp"
#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/kafka/features.hpp"
#include "common/net/address.hpp"

namespace ballast {
namespace {

using kafka::Acl;
using kafka::AclPart;

constexpr std::string_view kUserType = "User:";

bool is_wildcard(const Acl& acl) {
    return !is_prefixed(acl) && acl.name == "*";
}

std::string kind_of(const Acl& acl) {
    auto kind = to_lower(acl_word(AclPart::resource, acl.resource));
    std::ranges::replace(kind, '_', '-');
    return kind;
}

std::string why_host_never_matches(const std::string& host, int metadata_version) {
    if (host == "*") {
        return {};
    }
    if (is_ip(host)) {
        return acl_host(host) == host ? ""
                                      : fmt::format(
                                            "Kafka compares addresses as text and knows {} "
                                            "as {}",
                                            host, acl_host(host));
    }
    const auto slash = host.find('/');
    if (slash == std::string::npos || !is_ip(host.substr(0, slash))) {
        return fmt::format(
            "the host '{}' is not an IP address, and Kafka does not resolve host names in ACLs; "
            "use the client's IP address",
            host);
    }
    return metadata_version >= kafka::kMatchesAddressRanges
               ? ""
               : fmt::format(
                     "the host '{}' is an address range, which needs Kafka 4.4 and, after an "
                     "upgrade, `ballast upgrade finalize`; until then, add one ACL "
                     "for each IP address",
                     host);
}

// Returns the leading bits that all addresses of the host have, after a letter for their family.
std::optional<std::string> address_bits(const std::string& host) {
    const auto slash = host.find('/');
    const bool is_ipv6 = host.contains(':');
    const std::int64_t all_bits = is_ipv6 ? 128 : 32;
    const auto count =
        slash == std::string::npos ? all_bits : parse_integer(host.substr(slash + 1)).value_or(-1);
    std::array<unsigned char, 16> bytes{};
    if (count < 0 || count > all_bits ||
        ::inet_pton(is_ipv6 ? AF_INET6 : AF_INET, host.substr(0, slash).c_str(), bytes.data()) !=
            1) {
        return std::nullopt;
    }
    return fmt::format("{}{:08b}", is_ipv6 ? 'b' : 'a', fmt::join(bytes, ""))
        .substr(0, static_cast<std::size_t>(count) + 1);
}

// Kerberos, OAuth, another CA and mapping rules produce principals that Ballast cannot list.
bool has_unlisted_users(const document::Document& document) {
    const bool maps_names = std::ranges::any_of(document.kafka.config, [](const auto& entry) {
        return entry.first.ends_with("ssl.principal.mapping.rules") ||
               entry.first.ends_with("principal.builder.class");
    });
    return maps_names ||
           std::ranges::any_of(document.kafka.listeners, [&](const document::Listener& listener) {
               return listener.authentication == "mtls"
                          ? !document.security.certificates.empty()
                          : accepts(listener, "kerberos") || accepts(listener, "oauthbearer");
           });
}

// Kafka's own principal builders and authorizers know only the type User.
bool may_have_other_types(const document::Document& document) {
    return std::ranges::any_of(document.kafka.config, [](const auto& entry) {
        return (entry.first.ends_with("principal.builder.class") ||
                entry.first == "authorizer.class.name") &&
               !is_class_of_kafka(trim(entry.second));
    });
}

}  // namespace

bool is_prefixed(const Acl& acl) {
    return acl_word(AclPart::pattern, acl.pattern) == "PREFIXED";
}

bool is_deny(const Acl& acl) {
    return acl_word(kafka::AclPart::permission, acl.permission) == "DENY";
}

std::string first_acl_warning(const Acl& acl) {
    const auto kind = kind_of(acl);
    const auto what = kind == "cluster"  ? std::string("the cluster")
                      : is_wildcard(acl) ? fmt::format("every {} that has none", kind)
                      : is_prefixed(acl) ? fmt::format("the {} prefix {}", kind, acl.name)
                                         : fmt::format("{} {}", kind, acl.name);
    return fmt::format(
        "this is the first ACL on {}: allowEveryoneIfNoAclFound no longer applies there, so every "
        "client without an ACL that allows it is denied",
        what);
}

std::string unknown_user_warning(const std::string& principal, const document::Document& document,
                                 const std::set<std::string>& users) {
    if (!principal.starts_with(kUserType)) {
        return {};
    }
    const auto name = principal.substr(kUserType.size());
    if (name == "*" || name == "ANONYMOUS" || users.contains(name)) {
        return {};
    }
    const auto near = nearest(name, std::vector(users.begin(), users.end()));
    if (!near && has_unlisted_users(document)) {
        return {};
    }
    return fmt::format("there is no user {} in `ballast user list`{}", name,
                       near ? fmt::format("; did you mean {}?", *near)
                            : "; the ACL has no effect until that user exists");
}

bool covers(const Acl& present, const Acl& added) {
    if (present.resource != added.resource || is_wildcard(present)) {
        return present.resource == added.resource;
    }
    return is_prefixed(present) ? !is_wildcard(added) && added.name.starts_with(present.name)
                                : !is_prefixed(added) && added.name == present.name;
}

bool covers_host(const std::string& wider, const std::string& narrower) {
    if (wider == "*" || wider == narrower || !wider.contains('/')) {
        return wider == "*" || wider == narrower;
    }
    const auto range = address_bits(wider);
    return range && address_bits(narrower).value_or("").starts_with(*range);
}

std::string acl_host(const std::string& host) {
    std::array<unsigned char, 16> bytes{};
    const bool has_brackets = host.starts_with('[') && host.ends_with(']');
    const auto address = has_brackets ? host.substr(1, host.size() - 2) : host;
    if (::inet_pton(AF_INET6, address.c_str(), bytes.data()) != 1) {
        return host;
    }
    std::vector<std::string> groups;
    for (std::size_t i = 0; i < bytes.size(); i += 2) {
        groups.push_back(fmt::format("{:x}", bytes.at(i) * 256 + bytes.at(i + 1)));
    }
    auto text = join(groups, ":");
    return text.starts_with("0:0:0:0:0:ffff:")
               ? fmt::format("{}.{}.{}.{}", bytes[12], bytes[13], bytes[14], bytes[15])
               : text;
}

bool has_padding(std::string_view name) {
    constexpr std::string_view kNoBreakSpace = "\u00A0";
    return java_trim(name) != name || name.starts_with(kNoBreakSpace) ||
           name.ends_with(kNoBreakSpace);
}

std::string why_resource_never_matches(const Acl& acl) {
    if (kind_of(acl) != "topic" || is_wildcard(acl) ||
        is_topic_name(is_prefixed(acl) && acl.name.size() < 3 ? acl.name + "x" : acl.name)) {
        return {};
    }
    return fmt::format("no topic can {} '{}'; {}", is_prefixed(acl) ? "begin with" : "be named",
                       acl.name,
                       acl.name.contains('*')
                           ? "use the name '*' for all topics, or a prefix without '*'"
                           : "a name has only letters, digits, '.', '_' and '-', and each topic "
                             "needs an ACL of its own");
}

std::string why_names_never_match(const Acl& acl) {
    const auto colon = acl.principal.find(':');
    if (acl.principal.ends_with(':') || colon == 0 || has_padding(acl.principal.substr(0, colon)) ||
        has_padding(acl.principal.substr(colon + 1))) {
        return fmt::format(
            "'{}' is not a principal; write one like User:alice, without blanks "
            "around its name",
            acl.principal);
    }
    return why_resource_never_matches(acl);
}

std::string why_acl_never_matches(const Acl& acl, int metadata_version) {
    if (is_prefixed(acl) && acl.name == "*") {
        return fmt::format(
            "'*' is not a wildcard in a prefix; for every {}, use '*' as the whole name",
            kind_of(acl));
    }
    if (auto why = why_names_never_match(acl); !why.empty()) {
        return why;
    }
    return why_host_never_matches(acl.host, metadata_version);
}

std::string principal_type_warning(const std::string& principal,
                                   const document::Document& document) {
    if (principal.starts_with(kUserType)) {
        return {};
    }
    if (to_lower(principal).starts_with("user:")) {
        return fmt::format("{} matches no client: Kafka spells the type User:", principal);
    }
    return may_have_other_types(document)
               ? ""
               : fmt::format(
                     "{0} matches no client: Kafka takes '{1}' for the principal type, and all "
                     "clients have the type User; for a user with this name, write User:{0}",
                     principal, principal.substr(0, principal.find(':')));
}

}  // namespace ballast
