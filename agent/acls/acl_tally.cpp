#include "agent/acls/acl_tally.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "common/base/utf8.hpp"

namespace ballast::agent {
namespace {

std::optional<std::string_view> enclosed(std::string_view text, std::string_view prefix,
                                         std::string_view suffix) {
    return text.starts_with(prefix) && text.substr(prefix.size()).ends_with(suffix)
               ? std::optional(
                     text.substr(prefix.size(), text.size() - prefix.size() - suffix.size()))
               : std::nullopt;
}

// Kafka also serves these requests if the check fails. It asks whether a consumer is a broker, and
// whether the creator of a topic may see its settings.
bool is_optional_check(const agent_api::AuthorizerDecision& decision) {
    return (decision.request == "OffsetForLeaderEpoch" && decision.use.resource == "CLUSTER") ||
           (decision.request == "CreateTopics" && decision.use.operation == "DESCRIBE_CONFIGS");
}

}  // namespace

bool AclTally::add(std::string_view message) {
    const auto decision = agent_api::parse_decision(message);
    if (decision ? take_decision(*decision) : take_reason(message)) {
        return decision.has_value();
    }
    constexpr std::size_t kShown = 200;
    note_gap(fmt::format("logged a message that Ballast does not understand: {}",
                         utf8_prefix(valid_utf8(message), kShown)));
    return false;
}

void AclTally::note_gap(std::string why) {
    if (gap_.empty()) {
        gap_ = std::move(why);
    }
}

agent_api::AclUses AclTally::uses_after(std::size_t known) const {
    const auto first = static_cast<std::ptrdiff_t>(std::min(known, uses_.size()));
    return {.uses = {uses_.begin() + first, uses_.end()}, .total = uses_.size(), .gap = gap_};
}

bool AclTally::take_decision(const agent_api::AuthorizerDecision& decision) {
    const auto& use = decision.use;
    const auto rule = decision.rule;
    if (decision.is_hypothetical || is_optional_check(decision)) {
        return true;
    }
    if (!use.is_denied && (rule == "SuperUser" || rule.starts_with("MatchingAcl("))) {
        return true;
    }
    if (!use.is_denied && rule.empty() &&
        (super_users_.contains(use.principal) ||
         !without_acl_.contains(fmt::format("{}, name={}", use.resource, use.name)))) {
        return true;
    }
    if (!(use.is_denied || rule.empty() || rule == "DefaultAllow") ||
        !is_valid_utf8(use.principal + ' ' + use.operation + ' ' + use.resource + ' ' + use.name)) {
        return false;
    }
    count(use);
    return true;
}

bool AclTally::take_reason(std::string_view message) {
    const auto remember = [&](auto& known, std::string_view text) {
        if (!known.contains(text) && has_room_for(text.size())) {
            known.emplace(text);
        }
        return true;
    };
    if (const auto user = enclosed(message, "principal = ",
                                   " is a super user, allowing operation without checking acls.")) {
        return remember(super_users_, *user);
    }
    constexpr std::string_view kNoAcl = "No acl found for resource ResourcePattern(resourceType=";
    if (const auto open = enclosed(message, kNoAcl, ", patternType=LITERAL), authorized = true")) {
        return remember(without_acl_, *open);
    }
    return enclosed(message, kNoAcl, "authorized = false") ||
           (message.starts_with("operation = ") && message.contains(" based on acl = "));
}

void AclTally::count(const agent_api::AclUse& use) {
    if (seen_.contains(use) || (use.is_denied && denied_ == kMostDenied) ||
        !has_room_for(use.principal.size() + use.operation.size() + use.resource.size() +
                      use.name.size())) {
        return;
    }
    denied_ += use.is_denied ? 1 : 0;
    seen_.insert(use);
    uses_.push_back(use);
}

bool AclTally::has_room_for(std::size_t text) {
    constexpr std::size_t kPerEntry = 128;
    if (bytes_ + text + kPerEntry > kMostBytes) {
        note_gap(
            "saw more distinct requests than it can count; create ACLs for some of them first");
        return false;
    }
    bytes_ += text + kPerEntry;
    return true;
}

}  // namespace ballast::agent
