#include "coordinator/admin/users/revoked_users.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/lifetimes.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

constexpr const char* kLatestCertificate = "latest.crt";

std::string stored_user_certificate(const ClusterFolder& folder, const std::string& user,
                                    const char* file = kUserCertificate) {
    return is_plain_user_name(user) ? read_file(users_folder(folder) / user / file).value_or("")
                                    : "";
}

bool begins_later(std::string_view certificate, std::string_view other) {
    const auto first = tls::validity(certificate);
    const auto second = tls::validity(other);
    return first && (!second || first->from > second->from);
}

// Of all that the user was issued, this one begins last.
std::string latest_certificate(const ClusterFolder& folder, const std::string& user) {
    const auto stored = stored_user_certificate(folder, user);
    const auto kept = stored_user_certificate(folder, user, kLatestCertificate);
    return begins_later(kept, stored) ? kept : stored;
}

}  // namespace

std::optional<coordinator::Notice> compare_clocks(const AdminCluster& cluster) {
    if (!cluster.agents) {
        return std::nullopt;
    }
    std::vector<WallTime> times;
    for (const auto& answer : agent_api::ask_all(cluster.agents, cluster.nodes,
                                                 {.target = "/v1/time"}, agent_api::kAnswerLimit)) {
        const auto json = parse_json(answer.value_or("")).value_or(Json::Value());
        if (const auto time = parse_rfc3339(JsonView(json).string("time").value_or(""))) {
            times.push_back(*time);
        }
    }
    return wrong_clock_notice(SystemClock().wall(), std::move(times));
}

Result<void> check_clock(const AdminCluster& cluster) {
    if (const auto wrong = compare_clocks(cluster)) {
        return fail(ErrorKind::refused, wrong->message + "; " + wrong->next_step, wrong->code);
    }
    return {};
}

Result<void> check_clock_for_revocation(const AdminCluster& cluster,
                                        const document::Document& document) {
    return any_listener_accepts(document.kafka, "mtls") ? check_clock(cluster) : Result<void>();
}

Result<void> keep_latest_certificate(const ClusterFolder& folder, const std::string& user,
                                     std::string_view next) {
    const auto latest = latest_certificate(folder, user);
    return begins_later(latest, next)
               ? store_private_file(users_folder(folder) / user / kLatestCertificate, latest)
               : Result<void>();
}

Result<Revocations> absorb_revocations(const AdminCluster& cluster, const Revocations& of_nodes,
                                       bool drops_expired) {
    TRY(const auto lock, lock_state(cluster.folder));
    const auto before = read_revocations(cluster.folder);
    auto list = before;
    merge_revocations(list, of_nodes);
    // A clock that is ahead would end entries early.
    if (auto rest = list; drops_expired && drop_expired_revocations(rest, SystemClock().wall()) &&
                          check_clock(cluster)) {
        list = std::move(rest);
    }
    // Both calls skip what has not changed, and finish what an earlier failure has left.
    if (!list.empty() || !before.empty()) {
        TRY_VOID(write_revocations(cluster.folder, list));
        TRY_VOID(cluster.save_secrets());
    }
    return list;
}

bool may_have_foreign_certificate(const document::Document& document, const std::string& user) {
    return accepts_foreign_certificates(document) && !user.starts_with("User:") && user != "*" &&
           !is_reserved_user(user);
}

bool is_listed_super_user(const document::Document& document, const std::string& user) {
    const auto listed = coordinator::super_users_of(document);
    return std::ranges::any_of(
        principals_of_user(document, user),
        [&](const std::string& principal) { return listed.contains(principal); });
}

std::chrono::sys_seconds certificates_revoked_until(const Revocations& list,
                                                    std::string_view user) {
    const auto entry = list.find(user);
    return entry == list.end() ? std::chrono::sys_seconds{} : entry->second.certificates_until;
}

Result<void> revoke_in(Revocations& list, const document::Document& document,
                       const std::string& user, std::string_view certificate, WallTime now) {
    using std::chrono::floor;
    using std::chrono::seconds;
    constexpr std::chrono::days kPasswordEntryLasts{30};
    const auto second = floor<seconds>(now);
    // The entry of a super user also makes `user create` ask.
    const auto expiry = [&](seconds needed) {
        return is_listed_super_user(document, user) ? kRevokedForGood : second + needed;
    };
    if (accepts_foreign_certificates(document)) {
        return add_revocation(list, user, now, second, kRevokedForGood);
    }
    const auto earlier = certificates_revoked_until(list, user);
    if (certificate.empty() && earlier == std::chrono::sys_seconds{} &&
        !any_listener_accepts(document.kafka, "mtls")) {
        return add_revocation(list, user, now, {}, expiry(kPasswordEntryLasts));
    }
    // Certificates are backdated by the slack. One half of it covers an earlier coordinator whose
    // clock was ahead, and the other half is left for the user's next certificate.
    auto until = std::max(second - tls::kClockSlack / 2, earlier + seconds{1});
    if (const auto stored = tls::validity(certificate)) {
        until = std::max(until, floor<seconds>(stored->from));
    }
    return add_revocation(list, user, now, until,
                          expiry(tls::kUsualLifetime + std::chrono::days{1}));
}

Result<void> revoke_user(const AdminCluster& cluster, const document::Document& document,
                         const std::string& user, FileCalls& calls) {
    TRY(const auto outcomes, revoke_users(cluster, document, {user}, calls));
    return outcomes.front();
}

Result<Outcomes> revoke_users(const AdminCluster& cluster, const document::Document& document,
                              const std::vector<std::string>& users, FileCalls& calls) {
    TRY_VOID(check_clock_for_revocation(cluster, document));
    auto list = read_revocations(cluster.folder);
    auto outcomes = to_vector(users, [&](const std::string& user) {
        return revoke_in(list, document, user, latest_certificate(cluster.folder, user),
                         SystemClock().wall());
    });
    if (std::ranges::any_of(outcomes, [](const auto& one) { return one.has_value(); })) {
        TRY_VOID(write_revocations(cluster.folder, list, calls));
        TRY_VOID(cluster.save_secrets());
    }
    return outcomes;
}

bool has_revoked_certificate(const ClusterFolder& folder, const Revocations& list,
                             const std::string& user) {
    if (!list.contains(user)) {
        return false;
    }
    const auto stored = tls::validity(stored_user_certificate(folder, user));
    return stored && stored->from <= certificates_revoked_until(list, user);
}

std::string revoked_certificate_warning(const std::string& user) {
    return fmt::format(
        "the stored certificate of {0} is revoked, so brokers refuse it; run `ballast user rotate "
        "{0}` for a new one, or `ballast user delete {0}`",
        user);
}

}  // namespace ballast
