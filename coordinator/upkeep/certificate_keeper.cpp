#include "coordinator/upkeep/certificate_keeper.hpp"

#include <algorithm>
#include <iterator>

#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/net/pause.hpp"
#include "common/tls/lifetimes.hpp"
#include "coordinator/admin/certificates/renewed_certificates.hpp"
#include "coordinator/admin/certificates/rotation.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/upkeep/expiry_findings.hpp"

namespace ballast::coordinator {

OwnCertificate review_own_certificate(const AdminCluster& cluster, WallTime now) {
    const auto& folder = cluster.folder;
    const auto look = [&] {
        return look_at_certificate(read_file(folder.coordinator().certificate()).value_or(""), "",
                                   "");
    };
    OwnCertificate own;
    auto certificate = look();
    if (certificate && is_worth_renewing(*certificate, WallTime::max(), now)) {
        own.was_renewed = renew_coordinator_certificate(cluster, now).value_or(0) > 0;
        certificate = look();
    }
    if (certificate) {
        own.expires = certificate->ends;
    }
    if (certificate &&
        certificate->ends - now < tls::warning_period(tls::lifetime_of(
                                      {.from = certificate->begins, .until = certificate->ends}))) {
        own.notices.push_back(
            {.code = "COORDINATOR_CERTIFICATE_EXPIRING",
             .message = "the coordinator cannot renew its certificate, which expires at " +
                        to_rfc3339(certificate->ends),
             .next_step =
                 "if it lacks the CA key, run `ballast secrets import`, or install new host "
                 "bundles; if the CA expires too, run `ballast certificates rotate --ca`",
             .degrades = true});
    }
    if (const auto open = open_rotation_text(folder); !open.empty()) {
        own.notices.push_back(
            {.code = kCaRotationOpen,
             .message = open,
             .next_step = "run `ballast certificates rotate --ca` when the clients are ready"});
    }
    if (!parse_replication_passwords(read_file(folder.pki() / kReplicationPassword).value_or(""))
             .also_accepted()
             .empty()) {
        own.notices.push_back(
            {.code = "PASSWORD_ROTATION_OPEN",
             .message =
                 "the nodes accept two inter-broker passwords, because a rotation is not finished",
             .next_step = "run `ballast secrets rotate`, unless it is running"});
    }
    if (const auto hosts = read_password_holders(folder); !hosts.empty()) {
        own.notices.push_back({.code = "PASSWORD_NOT_REPLACED",
                               .message = "these removed hosts may know the inter-broker password, "
                                          "which gives full access to Kafka: " +
                                          join(hosts, ", "),
                               .next_step = "run `ballast secrets rotate`",
                               .degrades = true});
    }
    return own;
}

std::vector<Notice> review_expiries(const AdminCluster& cluster, WallTime now) {
    const auto& folder = cluster.folder;
    std::vector<Notice> notices;
    // Without a listener that takes them, no client depends on the users' certificates.
    if (const auto document = cluster.document();
        !document || required_credentials(*document).certificate) {
        notices = user_expiry_notices(read_user_expiries(users_folder(folder)), now);
    }
    const auto authorities = read_authorities(folder);
    const auto expires = authorities ? tls::not_after(authorities->signing)
                                     : tls::certificate_expiry(trusted_authorities(folder));
    if (auto notice = expires ? ca_expiry_notice(*expires, now) : std::nullopt) {
        notices.push_back(*std::move(notice));
    }
    return notices;
}

boost::asio::awaitable<void> keep_own_certificate(UpkeepParts parts, Administer administer) {
    constexpr int kPassesBetweenReviews = 6;  // There can be thousands of users.
    std::vector<Notice> expiries;
    for (int pass = 0;; pass = (pass + 1) % kPassesBetweenReviews) {
        OwnCertificate own;
        if (check_not_replaced(parts.views.view())) {
            (void)co_await administer([&](const AdminCluster& cluster) -> std::string {
                const auto now = parts.clock.wall();
                own = review_own_certificate(cluster, now);
                auto renewed = renew_due_certificates(cluster, now);
                if (pass == 0 || std::ranges::any_of(expiries, &Notice::degrades)) {
                    expiries = review_expiries(cluster, now);
                }
                if (!renewed) {
                    return "the renewed certificates are not saved yet: " + renewed.error().message;
                }
                if (own.was_renewed) {
                    renewed->emplace_back("the coordinator");
                }
                return renewed->empty() ? ""
                                        : "renewed the certificates of " + join(*renewed, ", ");
            });
        }
        parts.views.own().certificate_expires = own.expires;
        std::ranges::copy(expiries, std::back_inserter(own.notices));
        parts.set_notices(std::move(own.notices));
        co_await async_pause(std::chrono::seconds{5});
    }
}

}  // namespace ballast::coordinator
