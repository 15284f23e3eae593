#include "coordinator/usage/mirror_keeper.hpp"

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/mirror/broker_link.hpp"
#include "coordinator/mirror/compacted_topic.hpp"
#include "coordinator/mirror/mirror_report.hpp"
#include "coordinator/usage/borrowed_agents.hpp"

namespace ballast::coordinator {
namespace {

using MirrorStores = std::map<std::string, mirror::MirrorStore>;

// A failed read changes nothing until the last reading is too old, as a restart would flap.
std::vector<mirror::MirrorReport> read_mirrors(const AdminCluster& cluster, MirrorStores& stores,
                                               mirror::Millis now) {
    auto target = mirror::target_of(broker_agents(cluster));
    std::vector<mirror::MirrorReport> reports;
    for (auto& [name, store] : stores) {
        const auto read = store.refresh(target);
        auto state = mirror::parse_state(name, store.values());
        if (state) {
            mirror::end_abandoned_cutover(*state, now);
        }
        if (state && (read || mirror::has_switched(state->phase) ||
                      mirror::is_recent(state->reading.written, now))) {
            reports.push_back(report_on(*state, now));
        } else if (!read || state.error().kind != ErrorKind::not_found) {
            reports.push_back(mirror::unreadable_report(name, read ? state.error() : read.error()));
        }
    }
    return reports;
}

}  // namespace

boost::asio::awaitable<void> keep_mirrors(boost::asio::io_context& loop, const GateParts& parts,
                                          Usage& usage,
                                          std::function<void(std::vector<Notice>)> set_notices) {
    MirrorStores stores;
    for (boost::asio::steady_timer pause(loop);;) {
        pause.expires_after(std::chrono::seconds{10});
        co_await pause.async_wait(boost::asio::use_awaitable);
        MirrorStores listed;
        for (const auto& topic : parts.view()->kafka.partitions.topics()) {
            if (const auto name = mirror::mirror_of(topic.name)) {
                listed.insert(stores.extract(*name));
                listed.try_emplace(*name, *name, mirror::MirrorStore::Scope::summary);
            }
        }
        stores = std::move(listed);
        std::vector<mirror::MirrorReport> reports;
        const bool has_agents = !parts.view()->agentless;
        if (!stores.empty() && !co_await parts.administer([&](AdminCluster cluster) {
                if (has_agents) {
                    cluster.agents = borrow_agents(loop, parts.agent);
                }
                reports = read_mirrors(cluster, stores, mirror::to_millis(parts.clock.wall()));
                return std::string();
            })) {
            continue;
        }
        std::vector<Notice> notices;
        for (const auto& report : reports) {
            for (const auto& problem : report.problems) {
                notices.push_back({.code = problem.code,
                                   .message = "mirror " + report.name + ": " + problem.message,
                                   .next_step = next_step_for(problem, report.name),
                                   .degrades = true});
            }
        }
        usage.mirror_metrics = mirror_metrics(reports);
        set_notices(std::move(notices));
    }
}

}  // namespace ballast::coordinator
