// The options of the commands about single nodes and their machines.
#include <array>

#include "common/base/text.hpp"
#include "coordinator/cli/command_makers.hpp"

namespace ballast::cli {
namespace {

Command node_show(const Reader& read) {
    return NodeShowOptions{.node = read.argument(), .output = read.output()};
}

Command node_order(const Reader& read) {
    const auto force_after = read.duration("force-after");
    return NodeOrderOptions{
        .verb = std::string(split(read.path(), ' ').back()),
        .nodes = read.all_arguments(),
        .reason = read.text("reason").value_or(""),
        .force_after = read.flag("force-after") ? std::optional(force_after) : std::nullopt,
        .wait = !read.flag("no-wait"),
        .timeout = read.duration("timeout")};
}

Command node_replace(const Reader& read) {
    return NodeReplaceOptions{.node = read.argument(),
                              .accept_loss = read.flag("accept-loss"),
                              .also_lost = read.texts("also-lost"),
                              .yes = read.flag("yes"),
                              .timeout = read.duration("timeout")};
}

Command agent_upgrade(const Reader& read) {
    return AgentUpgradeOptions{.nodes = read.all_arguments(),
                               .binary = read.text("binary").value_or(""),
                               .timeout = read.duration("timeout")};
}

Command node_unit(const Reader& read) {
    return NodeUnitOptions{.node = read.argument(), .user = read.text("user").value_or("")};
}

Command nodes_prepare(const Reader& read) {
    const auto& files = read.all_arguments();
    return NodesPrepareOptions{
        .document = files.at(0), .hosts = files.at(1), .output = read.text("output").value_or("")};
}

Command coordinator_move(const Reader& read) {
    const auto& arguments = read.all_arguments();
    return CoordinatorMoveOptions{.machine = arguments.at(0),
                                  .hosts = arguments.at(1),
                                  .output = read.text("output").value_or(""),
                                  .without_journal = read.flag("without-journal")};
}

Command node_install(const Reader& read) {
    return NodeInstallOptions{.archive = read.argument(),
                              .user = read.text("user").value_or(""),
                              .kafka_home = read.text("kafka-home").value_or(""),
                              .java_home = read.text("java-home").value_or("")};
}

constexpr std::array kNodeMakers{
    Maker{"node show", node_show},
    Maker{"node stop", node_order},
    Maker{"node start", node_order},
    Maker{"node restart", node_order},
    Maker{"node hold", node_order},
    Maker{"node release", node_order},
    Maker{"node replace", node_replace},
    Maker{"node unit", node_unit},
    Maker{"nodes prepare", nodes_prepare},
    Maker{"node install", node_install},
    Maker{"coordinator move", coordinator_move},
    Maker{"agent upgrade", agent_upgrade},
};

}  // namespace

std::span<const Maker> node_makers() {
    return kNodeMakers;
}

}  // namespace ballast::cli
