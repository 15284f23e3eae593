#include "coordinator/doctor/audit.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "common/kafka/canary_topic_name.hpp"

namespace ballast::coordinator {

std::string_view Settings::text(std::string_view key) const {
    const auto found = values.find(key);
    return found == values.end() ? std::string_view() : std::string_view(found->second);
}

std::int64_t Settings::number(std::string_view key, std::int64_t fallback) const {
    return parse_integer(text(key)).value_or(fallback);
}

bool AuditFacts::has_all_settings() const {
    return std::ssize(brokers) >= std::ranges::count(view.nodes, Role::kafka, &NodeView::role) &&
           topics.size() >= view.kafka.partitions.topics().size();
}
AuditCheck brokers_where(bool (*is_broken)(const Settings&)) {
    return [is_broken](const AuditFacts& facts) {
        Subjects found;
        for (const auto& [id, settings] : facts.brokers) {
            if (is_broken(settings)) {
                found.push_back(fmt::format("kafka-{}", id));
            }
        }
        return found;
    };
}

AuditCheck topics_where(bool (*is_broken)(const Settings&)) {
    return [is_broken](const AuditFacts& facts) {
        Subjects found;
        for (const auto& [name, settings] : facts.topics) {
            if (name != kafka::kCanaryTopic && is_broken(settings)) {
                found.push_back(name);
            }
        }
        return found;
    };
}

AuditCheck cluster_where(bool (*is_broken)(const AuditFacts&)) {
    return [is_broken](const AuditFacts& facts) {
        return is_broken(facts) ? Subjects{"the cluster"} : Subjects();
    };
}

AuditCheck only_if(bool (*applies)(const AuditFacts&), AuditCheck check) {
    return [applies, check = std::move(check)](const AuditFacts& facts) {
        return applies(facts) ? check(facts) : Subjects();
    };
}

std::vector<AuditRule> audit_rules() {
    std::vector<AuditRule> rules;
    for (const auto severity : {Severity::critical, Severity::warning, Severity::info}) {
        for (const auto& some : {fault_rules(), topic_rules(), broker_rules(), security_rules()}) {
            std::ranges::copy_if(some, std::back_inserter(rules),
                                 [&](const AuditRule& rule) { return rule.severity == severity; });
        }
    }
    return rules;
}

}  // namespace ballast::coordinator
