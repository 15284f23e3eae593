#include "coordinator/plan/health/disk_findings.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>

#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::hours kSoon{7 * 24};
constexpr std::chrono::hours kVerySoon{24};
constexpr int kApart = 25;  // percent of a disk

int percent_used(const NodeView& node) {
    const auto used = node.disk_total_bytes - node.disk_free_bytes;
    return static_cast<int>(100 * static_cast<double>(used) /
                            static_cast<double>(node.disk_total_bytes));
}

// Others' room helps only where replicas lie unevenly.
std::string next_step(bool is_uneven) {
    return is_uneven ? "run `ballast rebalance --dry-run` to see a plan that fixes this"
                     : "enlarge the disk, shorten the retention (of a tiered topic, only "
                       "local.retention.ms), or add brokers with `ballast scale kafka N`";
}

}  // namespace

std::vector<Finding> find_disk_troubles(const ClusterView& view) {
    std::vector<const NodeView*> brokers;
    for (const auto& node : view.nodes) {
        if (node.role == Role::kafka && node.disk_total_bytes > 0 && is_fresh(view, node.heard)) {
            brokers.push_back(&node);
        }
    }
    std::vector<Finding> found;
    if (brokers.empty()) {
        return found;
    }
    const auto [least, most] = std::ranges::minmax_element(
        brokers, {}, [](const NodeView* node) { return percent_used(*node); });
    const bool is_uneven = percent_used(**most) - percent_used(**least) >= kApart;
    if (is_uneven) {
        found.push_back(
            {.code = "DISKS_UNEVEN",
             .severity = Severity::info,
             .message = fmt::format("the disk of {} is {}% full, while the disk of {} is {}% full",
                                    (*most)->name, percent_used(**most), (*least)->name,
                                    percent_used(**least)),
             .next_step = next_step(true),
             .nodes = {(*most)->name, (*least)->name}});
    }
    for (const auto* const node : brokers) {
        if (node->disk_left && *node->disk_left <= kSoon) {
            found.push_back(
                {.code = "DISK_FILLS",
                 .severity = *node->disk_left <= kVerySoon ? Severity::warning : Severity::info,
                 .message = fmt::format("at its current growth rate, the disk of {} will be full "
                                        "on {:%a, %d %b} (UTC)",
                                        node->name, view.wall + *node->disk_left),
                 .next_step = next_step(is_uneven && node == *most),
                 .nodes = {node->name}});
        }
    }
    return found;
}

}  // namespace ballast::coordinator
