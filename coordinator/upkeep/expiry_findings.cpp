#include "coordinator/upkeep/expiry_findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <set>
#include <string>
#include <utility>

#include "common/base/first_few.hpp"
#include "coordinator/pki/certificates.hpp"

namespace ballast::coordinator {
namespace {

using UsersByExpiry = std::set<std::pair<WallTime, std::string>>;

// Returns "billing at TIME, shop at TIME and 3 more".
std::string users_with_dates(const UsersByExpiry& users) {
    constexpr std::size_t kMostNamed = 5;
    return first_few(users, kMostNamed, [](const auto& user) {
        return user.second + " at " + to_rfc3339(user.first);
    });
}

std::string user_renewal_step(const std::string& user) {
    return fmt::format(
        "run `ballast user rotate {0} --certificate-only`, and give its clients the files from "
        "`ballast client-config {0} --to DIR`; if nothing uses it any more, run `ballast user "
        "delete {0}`",
        user);
}

}  // namespace

std::optional<Notice> ca_expiry_notice(WallTime expires, WallTime now) {
    constexpr std::chrono::days kWarns{180};
    if (expires - now >= kAuthorityToldEarly) {
        return std::nullopt;
    }
    const bool has_expired = now >= expires;
    return Notice{
        .code = "CA_EXPIRING",
        .message = fmt::format("the cluster's CA {} at {}, and all of its certificates with it",
                               has_expired ? "expired" : "expires", to_rfc3339(expires)),
        .next_step =
            "run `ballast certificates rotate --ca`, which says what the clients need at each of "
            "its three steps",
        .degrades = expires - now < kWarns,
        .is_critical = has_expired};
}

std::vector<Notice> user_expiry_notices(const std::vector<UserExpiry>& users, WallTime now) {
    constexpr std::chrono::days kTold{90};
    constexpr std::chrono::days kWarns{30};
    // Ballast cannot see that the clients have the new one, so this warning is short.
    constexpr std::chrono::days kWarnsOfReplaced{14};
    UsersByExpiry expired;
    UsersByExpiry expiring;
    UsersByExpiry replaced;
    for (const auto& user : users) {
        if (user.expires - now < kTold) {
            (user.expires <= now ? expired : expiring).emplace(user.expires, user.user);
        }
        if (const auto before = user.replaced_expires;
            before && *before - now < kTold && now - *before < kWarnsOfReplaced) {
            replaced.emplace(*before, user.user);
        }
    }
    std::vector<Notice> notices;
    if (!expired.empty()) {
        notices.push_back(
            {.code = "USER_CERTIFICATE_EXPIRED",
             .message = "these users cannot connect with their certificates, which expired: " +
                        users_with_dates(expired),
             .next_step = user_renewal_step(expired.begin()->second),
             .degrades = true});
    }
    if (!expiring.empty()) {
        notices.push_back(
            {.code = "USER_CERTIFICATE_EXPIRING",
             .message = "the certificates of these users expire: " + users_with_dates(expiring),
             .next_step = user_renewal_step(expiring.begin()->second),
             .degrades = expiring.begin()->first - now < kWarns});
    }
    if (!replaced.empty()) {
        const auto next =
            std::ranges::find_if(replaced, [now](const auto& one) { return one.first > now; });
        notices.push_back(
            {.code = "USER_CERTIFICATE_REPLACED",
             .message = "these declared users have renewed certificates, and clients that still "
                        "use the previous ones fail when those expire: " +
                        users_with_dates(replaced),
             .next_step =
                 fmt::format("run `ballast user rotate {0} --certificate-only`, which ends this "
                             "finding for that user, and restart its clients with the files from "
                             "its Secret or from `ballast client-config {0} --to DIR`",
                             (next == replaced.end() ? replaced.begin() : next)->second),
             .degrades = next != replaced.end() && next->first - now < kWarnsOfReplaced});
    }
    return notices;
}

}  // namespace ballast::coordinator
