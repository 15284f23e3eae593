#include "coordinator/upkeep/certificate_keeper.hpp"

#include "common/cluster/replication_password.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/certificates/rotation.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/plan/generations.hpp"

namespace ballast::coordinator {

OwnCertificate review_own_certificate(const AdminCluster& cluster, WallTime now) {
    constexpr std::chrono::days kWarnsBefore{30};
    const auto& folder = cluster.folder;
    const auto look = [&] {
        return look_at_certificate(read_file(folder.coordinator().certificate()).value_or(""), "",
                                   "");
    };
    OwnCertificate own;
    auto certificate = look();
    if (certificate && is_renewal_due(*certificate, now)) {
        own.was_renewed = renew_coordinator_certificate(cluster, now).value_or(0) > 0;
        certificate = look();
    }
    if (certificate) {
        own.expires = certificate->ends;
    }
    if (certificate && certificate->ends - now < kWarnsBefore) {
        own.notices.push_back(
            {.code = "COORDINATOR_CERTIFICATE_EXPIRING",
             .message = "the coordinator cannot renew its certificate, which expires at " +
                        to_rfc3339(certificate->ends),
             .next_step = "if it lacks the CA key, run `ballast secrets import`; if the CA expires "
                          "too, run `ballast certificates rotate --ca`",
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
    return own;
}

boost::asio::awaitable<void> keep_own_certificate(UpkeepParts parts, Administer administer) {
    for (;;) {
        OwnCertificate own;
        if (check_not_replaced(parts.views.view())) {
            (void)co_await administer([&](const AdminCluster& cluster) {
                own = review_own_certificate(cluster, parts.clock.wall());
                return own.was_renewed ? "renewed the coordinator's certificate" : "";
            });
        }
        parts.views.own().certificate_expires = own.expires;
        parts.set_notices(std::move(own.notices));
        co_await async_pause(std::chrono::seconds{5});
    }
}

}  // namespace ballast::coordinator
