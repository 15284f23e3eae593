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
    std::string digest_;
    std::size_t names_ = 0;
    bool revokes_users_ = false;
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
        AdminWork work = [&](const AdminCluster& cluster) {
            found = compare_clocks(cluster);
            return std::string();
        };
        (void)co_await administer_(std::move(work));  // Without an answer, nothing is known.
        wrong_clock_ = std::move(found);
        next_comparison_ = parts_.clock.steady() + (wrong_clock_ ? kRetry : kGrace);
    }

    // An entry that has expired makes every node outdated, and the delivery removes it.
    boost::asio::awaitable<void> read() {
        const auto now = parts_.clock.wall();
        const auto found = co_await run_blocking(parts_.disk, [this, now] {
            auto list = read_revocations(folder_);
            if (!wrong_clock_) {
                drop_expired_revocations(list, now);
            }
            auto digest = revocations_digest(list);
            std::erase_if(list, [](const auto& one) { return is_token_subject(one.first); });
            return std::tuple(std::move(digest), list.size(), !list.empty());
        });
        if (std::exchange(digest_, std::get<0>(found)) != std::get<0>(found)) {
            metadata_ = {};
        }
        std::tie(std::ignore, names_, revokes_users_) = found;
        next_read_ = parts_.clock.steady() + kRetry;
    }

    std::set<std::string> outdated_nodes() const {
        std::set<std::string> names;
        const auto& view = parts_.views.view();
        for (const auto& node : view.nodes) {
            if (is_fresh(view, node.heard) && node.revocations_held.value_or(digest_) != digest_) {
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
        if (!revokes_users_ || parts_.clock.steady() < next_follow_ ||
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
        if (revokes_users_) {
            for (auto& broker :
                 find_unenforced(revocation_proofs(parts_.views.view()), digest_, metadata_)) {
                const auto since = before.try_emplace(broker.node, now).first->second;
                unenforced_since_[broker.node] = since;
                if (!broker.may_pass || now - since >= kGrace) {
                    lasting.push_back(std::move(broker));
                }
            }
        }
        auto notices = unenforced_notices(lasting);
        for (const auto& other : {wrong_clock_, filling_list_notice(names_)}) {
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
