#include "coordinator/platform/kubernetes/delivery_record.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

struct DeliveryHistory {
    std::int64_t losses = 0;
    bool is_lost = false;
    std::optional<std::int64_t> exposed = {};  // the number in "lost@NUMBER"
};

// By "NAMESPACE USER": another Secret in the same namespace has the same readers.
std::map<std::string, DeliveryHistory> parse_delivery_record(std::string_view record) {
    constexpr std::int64_t kMostLosses = 1'000'000'000;
    std::map<std::string, DeliveryHistory> known;
    for (const auto line : split(record, '\n')) {
        if (const auto words = split(line, ' '); words.size() == 4) {
            const auto state = split(words[3], '@');
            known[fmt::format("{} {}", words[0], words[1])] = {
                .losses = std::min(parse_integer(words[2]).value_or(0), kMostLosses),
                .is_lost = words[3] != "delivered",
                .exposed = state.size() == 2 ? parse_integer(state[1]) : std::nullopt};
        }
    }
    return known;
}

}  // namespace

DeliveryDecision decide_deliveries(std::string_view record, std::string_view salt,
                                   const std::vector<SecretDelivery>& wanted,
                                   const document::Declarations& declared,
                                   const RevocationNumbers& users) {
    constexpr std::size_t kDigits = 10;
    auto known = parse_delivery_record(record);
    DeliveryDecision decision;
    std::set<std::string> listed;
    std::set<std::string> refused;
    std::set<std::string> codes;
    for (const auto& delivery : wanted) {
        const auto user =
            std::ranges::find(declared.users, delivery.user, &document::DeclaredUser::name);
        if (user != declared.users.end() && user->is_deleted) {
            decision.allowed.push_back(delivery);  // That empties the Secret.
            continue;
        }
        const auto key = delivery.name_space + " " + delivery.user;
        listed.insert(key);
        auto& history = known[key];
        const auto code =
            sha256_hex(fmt::format("{}\n{}\n{}", salt, key, history.losses)).substr(0, kDigits);
        history.is_lost = history.is_lost &&
                          std::ranges::none_of(declared.confirm_access, [&](const auto& given) {
                              return given.contains(code);
                          });
        if (history.is_lost) {
            refused.insert(
                fmt::format("user {} in the namespace {}", delivery.user, delivery.name_space));
            codes.insert(fmt::format("{}{}{}", document::kAccessMark, document::kBeforeCode, code));
        } else {
            decision.allowed.push_back(delivery);
        }
    }
    std::vector<std::string> exposed;
    for (auto& [key, history] : known) {
        const auto user = users.find(key.substr(key.find(' ') + 1));
        const auto number = user == users.end() ? std::nullopt : std::optional(user->second);
        if (!listed.contains(key) && !history.is_lost) {
            history = {.losses = history.losses + 1, .is_lost = true, .exposed = number};
        }
        std::string state = history.is_lost ? "lost" : "delivered";
        if (history.is_lost && number && history.exposed && *number <= *history.exposed) {
            state += fmt::format("@{}", *history.exposed);
            exposed.push_back(fmt::format("user {} in the namespace {}", user->first,
                                          key.substr(0, key.find(' '))));
        }
        decision.record += fmt::format("{} {} {}\n", key, history.losses, state);
    }
    if (!exposed.empty()) {
        decision.exposure =
            Notice{.code = "PASSWORD_NOT_REPLACED",
                   .message = "the credentials in these withdrawn Secrets still work: " +
                              join(exposed, ", "),
                   .next_step = "run `ballast user rotate NAME --revoke` for each user",
                   .degrades = true};
    }
    if (!refused.empty()) {
        decision.refusal = Notice{
            .code = "USER_SECRET_REVOKED",
            .message =
                "these Secrets are not written again, because earlier values removed them: " +
                join(to_vector(refused), ", "),
            .next_step = fmt::format("remove their `secret` entries; or to deliver the current "
                                     "credentials, put `confirmAccess: [{}]` into your values",
                                     join(to_vector(codes), ", ")),
            .outlook = Notice::Outlook::refused};
    }
    return decision;
}

}  // namespace ballast::coordinator
