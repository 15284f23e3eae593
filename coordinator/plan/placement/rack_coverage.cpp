#include "coordinator/plan/placement/rack_coverage.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "common/document/broker_ids.hpp"
#include "common/document/members.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

using RackSet = std::set<std::string>;

// What a broker reports counts before the configuration.
RackSet racks_in_use(const document::Document& document, const ClusterView& view,
                     const std::vector<std::string>& without = {}) {
    RackSet racks;
    for (const int id : ids_of(document, Role::kafka)) {
        const auto* const node = find_broker(view, id);
        if (std::ranges::count(without, fmt::format("kafka-{}", id)) == 0) {
            racks.insert(node != nullptr && !node->rack.empty() ? node->rack
                                                                : rack_of_broker(document, id));
        }
    }
    racks.erase("");
    return racks;
}

std::string named_racks(const RackSet& racks) {
    return fmt::format("{} {}", racks.size() == 1 ? "rack" : "racks", fmt::join(racks, ", "));
}

}  // namespace

bool has_configured_racks(const document::Document& document, const ClusterView& view) {
    return std::ranges::any_of(racks_in_use(document, view), [&](const std::string& rack) {
        return std::ranges::count(document.kafka.racks, rack) > 0;
    });
}

std::string emptied_racks_warning(const document::Document& document, const ClusterView& view,
                                  const std::vector<std::string>& leaving) {
    const auto remaining = racks_in_use(document, view, leaving);
    auto emptied = racks_in_use(document, view);
    std::erase_if(emptied, [&](const std::string& rack) { return remaining.contains(rack); });
    if (emptied.empty()) {
        return {};
    }
    return fmt::format("this leaves no broker in {}, so all replicas will be in {}{}",
                       named_racks(emptied), named_racks(remaining),
                       remaining.size() == 1
                           ? ", and an outage of that rack takes every partition offline"
                           : ", and an outage of one rack affects more replicas");
}

std::optional<Notice> empty_racks_notice(const document::Document& document,
                                         const ClusterView& view) {
    const auto used = racks_in_use(document, view);
    RackSet empty(document.kafka.racks.begin(), document.kafka.racks.end());
    std::erase_if(empty, [&](const std::string& rack) { return used.contains(rack); });
    if (empty.empty() || !has_configured_racks(document, view)) {
        return std::nullopt;
    }
    // While every broker has a rack of its own, no placement could be safer.
    const bool share_racks = broker_count(document.kafka) > std::ssize(used);
    return Notice{
        .code = "RACK_WITHOUT_BROKER",
        .message = fmt::format("there is no broker in {}, so all replicas are in {}",
                               named_racks(empty), named_racks(used)),
        .next_step = fmt::format(
            "add a broker with `ballast scale kafka {}`, or remove the rack from kafka.racks",
            broker_count(document.kafka) + 1),
        .degrades = share_racks};
}

std::vector<std::string> brokers_to_add(const document::Document& document, int count) {
    const auto& racks = document.kafka.racks;
    const auto members = ids_of(document, Role::kafka);
    std::vector<std::string> names;
    if (racks.empty() || document.kafka.removed.empty() || members.empty()) {
        return names;
    }
    // A rack that is listed twice gets twice as many brokers.
    std::map<std::string, double> fill;
    const auto place = [&](int id) {
        const auto rack = rack_of_broker(document, id);
        fill[rack] += 1.0 / static_cast<double>(std::ranges::count(racks, rack));
    };
    std::ranges::for_each(members, place);
    for (int last = members.back(); std::ssize(members) + std::ssize(names) < count;) {
        std::vector<int> candidates;
        for (int id = last + 1; candidates.size() < racks.size(); ++id) {
            if (!document::is_controller_id(id)) {
                candidates.push_back(id);
            }
        }
        last = std::ranges::min(candidates, {},
                                [&](int id) { return fill[rack_of_broker(document, id)]; });
        place(last);
        names.push_back(fmt::format("kafka-{}", last));
    }
    return names;
}

}  // namespace ballast::coordinator
