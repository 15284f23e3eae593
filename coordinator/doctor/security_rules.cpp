// Audit rules for listeners, ACLs and certificates.
#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "coordinator/doctor/audit.hpp"

namespace ballast::coordinator {
namespace {

// Whether a listener with this protocol is bound to more than loopback.
bool listens_with(const Settings& broker, std::string_view protocol) {
    std::map<std::string, std::string> protocols;
    for (const auto entry : split(broker.text("listener.security.protocol.map"), ',')) {
        const auto parts = split(entry, ':');
        protocols[to_upper(trim(parts.front()))] = to_upper(trim(parts.back()));
    }
    // Before Kafka 3, the default is null.
    const auto listeners =
        broker.text("listeners").empty() ? "PLAINTEXT://:9092" : broker.text("listeners");
    return std::ranges::any_of(split(listeners, ','), [&](std::string_view listener) {
        const bool is_local = listener.contains("//127.") || listener.contains("//localhost:") ||
                              listener.contains("//[::1]");
        return !is_local && protocols[to_upper(trim(split(listener, ':').front()))] == protocol;
    });
}

Subjects open_acls(const AuditFacts& facts) {
    using kafka::AclPart;
    Subjects found;
    for (const auto& acl : facts.acls) {
        const auto operation = acl_word(AclPart::operation, acl.operation);
        if ((acl.principal == "User:*" || acl.principal == "User:ANONYMOUS") && acl.host == "*" &&
            acl_word(AclPart::permission, acl.permission) == "ALLOW" &&
            (operation == "ALL" || operation == "DELETE" || operation.starts_with("ALTER"))) {
            found.push_back(fmt::format("{} {} on {}", acl.principal, operation, acl.name));
        }
    }
    return found;
}

AuditCheck certificates_expiring(int from_days, int until_days) {
    return [=](const AuditFacts& facts) {
        Subjects found;
        for (const auto& [owner, expires] : facts.certificates) {
            const auto days =
                std::chrono::floor<std::chrono::days>(expires - facts.view.wall).count();
            if (days >= from_days && days < until_days) {
                found.push_back(owner);
            }
        }
        return found;
    };
}

}  // namespace

std::vector<AuditRule> security_rules() {
    using enum Severity;
    return {
        {"PLAINTEXT_LISTENER", warning, "A listener has neither encryption nor authentication.",
         "Use SASL_SSL or SSL on every listener.",
         brokers_where([](const Settings& broker) { return listens_with(broker, "PLAINTEXT"); })},
        {"SASL_WITHOUT_TLS", warning,
         "A listener sends records, and with PLAIN also passwords, unencrypted.",
         "Use SASL_SSL instead of SASL_PLAINTEXT.", brokers_where([](const Settings& broker) {
             return listens_with(broker, "SASL_PLAINTEXT");
         })},
        {"NO_AUTHORIZER", warning, "Every client may read, change and delete everything.",
         "Set authorizer.class.name and create ACLs.", brokers_where([](const Settings& broker) {
             return broker.text("authorizer.class.name").empty();
         })},
        {"OPEN_ACL", warning, "An ACL lets everyone alter or delete a resource.",
         "Grant the operation to named principals instead.", open_acls},
        {"OLD_TLS_VERSIONS", warning, "TLS 1.0 and 1.1 are insecure.",
         "Set ssl.enabled.protocols=TLSv1.2,TLSv1.3.", brokers_where([](const Settings& broker) {
             return std::ranges::any_of(
                 split(broker.text("ssl.enabled.protocols"), ','),
                 [](auto name) { return trim(name) == "TLSv1" || trim(name) == "TLSv1.1"; });
         })},
        {"CERTIFICATE_EXPIRES_NOW", critical,
         "A certificate has expired or expires within 7 days, after which connections fail.",
         "Renew the certificate now.", certificates_expiring(INT32_MIN, 7)},
        {"CERTIFICATE_EXPIRES_SOON", warning, "A certificate expires within 30 days.",
         "Renew the certificate.", certificates_expiring(7, 30)},
    };
}

}  // namespace ballast::coordinator
