#include "coordinator/upkeep/revocation_keeper.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/cluster/operator_access.hpp"
#include "common/cluster/revocations.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/users/enforcement.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/revocation_proofs.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast::coordinator {
namespace {

struct ListSummary {
    std::string text;       // as it is stored
    std::string digest;     // without the entries that have expired
    std::size_t names = 0;  // of Kafka's users
    bool has_operators = false;
    std::chrono::sys_seconds next_expiry{};
    bool has_expired_entries = false;
};

// A long list is parsed only when its summary may differ from the earlier one.
ListSummary summarize(const ClusterFolder& folder, const ListSummary& earlier, WallTime now) {
    auto text = read_file(folder.root / kRevocationsPath, kLargestRevocations).value_or("");
    if (!text.empty() && text == earlier.text && !earlier.has_expired_entries &&
        std::chrono::floor<std::chrono::seconds>(now) <= earlier.next_expiry) {
        return earlier;
    }
    auto list = parse_revocations(text).value_or(Revocations());
    ListSummary summary{.text = std::move(text), .next_expiry = kRevokedForGood};
    summary.has_expired_entries = drop_expired_revocations(list, now);
    summary.digest = revocations_digest(list);
    summary.has_operators = revokes_operator_certificates(list);
    for (const auto& [name, entry] : list) {
        summary.names += is_token_subject(name) ? 0U : 1U;
        summary.next_expiry = std::min(summary.next_expiry, entry.expires);
    }
    return summary;
}

class RevocationKeeper {
  public:
    RevocationKeeper(const UpkeepParts& parts, const ClusterFolder& folder,
                     const Administer& administer)
        : parts_(parts), folder_(folder), administer_(administer) {}

    boost::asio::awaitable<void> look() {
        const auto now = parts_.clock.steady();
        if (now >= next_comparison_) {
            co_await compare();
        }
        if (now >= next_read_ || (now >= next_delivery_ && !outdated_nodes().empty())) {
            co_await read();
            if (auto nodes = outdated_nodes(); !nodes.empty()) {
                co_await deliver(std::move(nodes));
                co_await read();
            }
        }
        co_await follow();
        report();
    }

  private:
    static constexpr std::chrono::seconds kRetry{5};
    // Longer than a delivery, and than Kafka takes to notice a dead broker.
    static constexpr std::chrono::seconds kGrace{30};

    const UpkeepParts& parts_;
    const ClusterFolder& folder_;
    const Administer& administer_;
    ListSummary list_;
    bool has_mtls_ = false;
    SteadyTime next_read_;
    SteadyTime next_delivery_;
    SteadyTime next_comparison_;
    std::optional<Notice> wrong_clock_;
    SteadyTime next_follow_;
    MetadataProgress metadata_;  // since the list last changed
    std::string failure_;
    std::map<std::string, SteadyTime> unenforced_since_;
    std::vector<Notice> notices_;

    boost::asio::awaitable<void> compare() {
        std::optional<Notice> found;
        bool has_mtls = has_mtls_;
        AdminWork work = [&](const AdminCluster& cluster) {
            found = compare_clocks(cluster);
            has_mtls = has_mtls_listener(cluster);
            return std::string();
        };
        (void)co_await administer_(std::move(work));  // Without an answer, nothing is known.
        wrong_clock_ = std::move(found);
        has_mtls_ = has_mtls;
        next_comparison_ = parts_.clock.steady() + (wrong_clock_ ? kRetry : kGrace);
    }

    // An entry that has expired makes every node outdated, and the delivery removes it.
    boost::asio::awaitable<void> read() {
        const auto now = parts_.clock.wall();
        auto found = co_await run_blocking(parts_.disk, [this, now] {
            return summarize(folder_, list_, wrong_clock_ ? WallTime() : now);
        });
        if (found.digest != list_.digest) {
            metadata_ = {};
        }
        list_ = std::move(found);
        next_read_ = parts_.clock.steady() + kRetry;
    }

    bool concerns_brokers() const { return list_.names > 0 || (has_mtls_ && list_.has_operators); }

    std::set<std::string> outdated_nodes() const {
        std::set<std::string> names;
        const auto& view = parts_.views.view();
        for (const auto& node : view.nodes) {
            if (is_fresh(view, node.heard) &&
                node.revocations_held.value_or(list_.digest) != list_.digest) {
                names.insert(node.name);
            }
        }
        return names;
    }

    boost::asio::awaitable<void> deliver(std::set<std::string> names) {
        Result<void> delivered;
        AdminWork work = [&](const AdminCluster& cluster) {
            auto nodes = cluster.nodes;
            std::erase_if(nodes, [&](const auto& node) { return !names.contains(node.name); });
            delivered = deliver_revocations(cluster, nodes);
            return std::string();
        };
        if (auto ran = co_await administer_(std::move(work)); !ran) {
            delivered = std::move(ran);
        }
        const auto failure = delivered ? std::string() : delivered.error().message;
        if (std::exchange(failure_, failure) != failure && !delivered) {
            parts_.tell("cannot deliver the list of revoked users: " + failure);
        }
        next_delivery_ = delivered ? SteadyTime{} : parts_.clock.steady() + kRetry;
    }

    boost::asio::awaitable<void> follow() {
        const auto proofs = revocation_proofs(parts_.views.view());
        const auto awaits = [&](const RevocationProof& one) { return metadata_.awaits(one); };
        if (!concerns_brokers() || parts_.clock.steady() < next_follow_ ||
            std::ranges::none_of(proofs, awaits)) {
            co_return;
        }
        AdminWork work = [&](const AdminCluster& cluster) {
            // A revocation holds this lock from its entry in the list until Kafka has the change.
            if (metadata_.mark || lock_state(cluster.folder)) {
                follow_metadata(cluster, proofs, metadata_);
            }
            return std::string();
        };
        (void)co_await administer_(std::move(work));  // The brokers then stay unproved.
        next_follow_ = parts_.clock.steady() + kRetry;
    }

    void report() {
        const auto now = parts_.clock.steady();
        auto before = std::exchange(unenforced_since_, {});
        std::vector<Unenforced> lasting;
        if (concerns_brokers()) {
            for (auto& broker :
                 find_unenforced(revocation_proofs(parts_.views.view()), list_.digest, metadata_)) {
                const auto since = before.try_emplace(broker.node, now).first->second;
                unenforced_since_[broker.node] = since;
                if (!broker.may_pass || now - since >= kGrace) {
                    lasting.push_back(std::move(broker));
                }
            }
        }
        auto notices = unenforced_notices(lasting);
        for (const auto& other : {wrong_clock_, filling_list_notice(list_.names)}) {
            if (other) {
                notices.push_back(*other);
            }
        }
        if (notices != notices_) {
            notices_ = notices;
            parts_.set_notices(std::move(notices));
        }
    }
};

}  // namespace

boost::asio::awaitable<void> keep_revocations(UpkeepParts parts, ClusterFolder folder,
                                              Administer administer) {
    RevocationKeeper keeper(parts, folder, administer);
    for (;;) {
        co_await async_pause(std::chrono::seconds{1});
        co_await keeper.look();
    }
}

}  // namespace ballast::coordinator
