// The options of `scale`, `rebalance` and `plan rebalance`.
#include <array>

#include "coordinator/cli/command_makers.hpp"

namespace ballast::cli {
namespace {

Command rebalance(const Reader& read) {
    return RebalanceOptions{
        .exclude = read.texts("exclude"),
        .leave = read.texts("leave"),
        .topic = read.text("topic").value_or(""),
        .replicas = read.integer("replication-factor").value_or(0),
        .leaders = read.flag("leaders"),
        .disks =
            read.path() == "rebalance" && (read.flag("disks") || read.text("empty").has_value()),
        .empty = read.path() == "rebalance" ? read.text("empty").value_or("") : "",
        .plan = read.text("plan").value_or(""),
        .throttle = read.text("throttle").value_or("auto"),
        .reason = read.text("reason").value_or(""),
        .dry_run = read.flag("dry-run") || read.path().starts_with("plan"),
        .wait = read_wait(read),
        .output = read.output(),
        .yes = read.path() == "rebalance" && read.flag("yes"),
        .deadline = read_deadline(read)};
}

Command scale(const Reader& read) {
    return ScaleOptions{
        .role = read.all_arguments().front(),
        .count = static_cast<int>(parse_integer(read.all_arguments().back()).value_or(0)),
        .throttle = read.text("throttle").value_or("auto"),
        .remove = read.texts("remove"),
        .purge = read.flag("purge"),
        .rebalance = !read.flag("no-rebalance"),
        .hosts = read.text("hosts").value_or(""),
        .archives = read.text("archives").value_or(""),
        .dry_run = read.flag("dry-run"),
        .wait = read_wait(read),
        .output = read.output(),
        .deadline = read_deadline(read)};
}

constexpr std::array kBalanceMakers{Maker{"scale", scale}, Maker{"rebalance", rebalance},
                                    Maker{"plan rebalance", rebalance}};

}  // namespace

std::span<const Maker> balance_makers() {
    return kBalanceMakers;
}

}  // namespace ballast::cli
