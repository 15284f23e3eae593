// migrate kraft, migrate revert, migrate finalize: from ZooKeeper to controllers, and back. Each
// step finds what is done already, so that the same command goes on after whatever broke it off.
#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <functional>

#include "common/agent_api/at_once.hpp"
#include "common/document/protocol_version.hpp"
#include "common/files.hpp"
#include "common/http/target.hpp"
#include "common/json.hpp"
#include "common/roles.hpp"
#include "coordinator/cli/any_broker.hpp"
#include "coordinator/cli/changed_identities.hpp"
#include "coordinator/cli/cluster/agents.hpp"
#include "coordinator/cli/cluster/cluster_index.hpp"
#include "coordinator/cli/cluster/departure.hpp"
#include "coordinator/cli/cluster/document_offer.hpp"
#include "coordinator/cli/cluster/exit_codes.hpp"
#include "coordinator/cli/cluster/helm_release.hpp"
#include "coordinator/cli/cluster/progress.hpp"
#include "coordinator/cli/cluster/revisions.hpp"
#include "coordinator/cli/cluster/up.hpp"
#include "coordinator/cli/errors.hpp"
#include "coordinator/cli/interrupt_wait.hpp"
#include "coordinator/cli/metadata_handover.hpp"
#include "coordinator/cli/migration_state.hpp"
#include "coordinator/inventory/inventory_changes.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"

namespace ballast::cli {
namespace {

using coordinator::Inventory;

constexpr int kNewControllers = 3;
constexpr std::chrono::milliseconds kLookAgain{500};
constexpr int kLevelLooks = 6;
constexpr std::chrono::minutes kCopy{10};
constexpr std::chrono::seconds kAgentAnswer{15};
constexpr const char* kInventoryBefore = "before-migration.json";

// kafka.controller:type=KafkaController, the same on each controller.
constexpr const char* kCopyState = "ZkMigrationState";
constexpr std::int64_t kCopied = 1;
constexpr const char* kBehind = "ZkWriteBehindLag";

document::Document without_zookeeper(document::Document document) {
    document.zookeeper = {};
    document.zookeeper.replicas = 0;
    document.controllers.replicas = kNewControllers;
    return document;
}

class Migration {
  public:
    Migration(ClusterFolder folder, const ClusterChoice& choice, Terminal& terminal)
        : folder_(std::move(folder)), choice_(choice), terminal_(terminal) {}

    int go_on(bool dry_run);
    int revert();
    int finalize(bool yes);

  private:
    ClusterFolder folder_;
    const ClusterChoice& choice_;
    Terminal& terminal_;
    InterruptWait interrupts_;

    int fail_with(const Error& error) { return report_error(terminal_, error); }
    void tell(std::string_view what) { terminal_.write(fmt::format("{}\n", what)); }

    Result<document::Document> document() const { return read_cluster_document(folder_); }
    std::vector<NodeIdentity> nodes_of(Role role) const;
    std::vector<std::string> not_by(Role role, MetadataFrom from) const;
    bool some_broker_has_left() const;

    int add_controllers();
    int move_nodes(Role role, MetadataFrom from);
    Result<std::int64_t> ask_controllers(const std::string& figure) const;
    int await(std::string_view what, const std::function<Result<bool>()>& is_so);
    int await_level_zookeeper();
    Result<void> keep_inventory() const;
    std::string changes_since() const;
    void forget_migration() const;
    int plan(const document::Document& document);
};

std::vector<NodeIdentity> Migration::nodes_of(Role role) const {
    auto nodes = read_nodes(folder_).value_or(std::vector<NodeIdentity>{});
    std::erase_if(nodes, [role](const NodeIdentity& node) { return node.role != role; });
    return nodes;
}

// Whose JVMs were started otherwise.
std::vector<std::string> Migration::not_by(Role role, MetadataFrom from) const {
    std::vector<std::string> names;
    for (const auto& node : nodes_of(role)) {
        const auto file = read_file(folder_.node(node.name).config() / "server.properties");
        if (!file || metadata_from(*file) != from) {
            names.push_back(node.name);
        }
    }
    return names;
}

// ZooKeeper, at its next start or by now.
bool Migration::some_broker_has_left() const {
    return std::ranges::any_of(nodes_of(Role::kafka), &NodeIdentity::has_left_zookeeper);
}

int Migration::add_controllers() {
    tell("controllers begin, beside ZooKeeper");
    UpOptions up{.name = {}, .controllers = kNewControllers, .dir = folder_.root, .grows = true};
    const int code = run_up(up, terminal_);
    if (code == kExitDone) {
        offer_document(folder_);
    }
    return code;
}

int Migration::move_nodes(Role role, MetadataFrom from) {
    const auto nodes = read_nodes(folder_);
    if (!nodes) {
        return fail_with(nodes.error());
    }
    const auto servers = zookeeper_peers(*nodes);
    const auto controller = std::ranges::find(*nodes, Role::controller, &NodeIdentity::role);
    const auto quorum = controller == nodes->end() ? KafkaQuorum{} : controller->quorum;
    const int told = change_identities(
        folder_, *nodes,
        [&](NodeIdentity& node) {
            if (node.role == role) {
                set_metadata_from(from, servers, quorum, node);
            }
        },
        choice_, terminal_);
    const auto names = not_by(role, from);
    if (told != kExitDone || names.empty()) {
        return told;
    }
    return run_roll({.plan = {.role = "all", .nodes = names, .max_parallel = 1},
                     .reason = "migrate",
                     .progress_deadline = std::chrono::minutes{10},
                     .wait = true},
                    choice_, terminal_);
}

// The highest that one of them tells.
Result<std::int64_t> Migration::ask_controllers(const std::string& figure) const {
    TRY(const auto agents, agents_of(folder_));
    const http::ClientRequest request{
        .target = http::make_target(
            "/v1/jmx",
            {{"pattern", fmt::format("kafka.controller:type=KafkaController,name={}", figure)},
             {"attribute", "Value"}})};
    std::int64_t highest = 0;
    for (const auto& answer :
         agent_api::ask_all(agents, nodes_of(Role::controller), request, kAgentAnswer)) {
        TRY(const auto text, answer);
        TRY(const auto page, parse_json(text));
        const auto& value = page["beans"][0]["attributes"][0]["value"];
        if (!value.isIntegral()) {
            return fail(ErrorKind::not_found, fmt::format("a controller does not tell {}", figure));
        }
        highest = std::max(highest, std::int64_t{value.asInt64()});
    }
    return highest;
}

int Migration::await(std::string_view what, const std::function<Result<bool>()>& is_so) {
    const SystemClock clock;
    const auto began = clock.steady();
    for (;;) {
        const auto answer = is_so();
        if (answer && *answer) {
            tell(fmt::format("{}, after {}", what, seconds_text(clock.steady() - began)));
            return kExitDone;
        }
        if (clock.steady() - began >= kCopy) {
            return fail_with(
                {ErrorKind::timed_out,
                 fmt::format("not yet: {}{}{}; `ballast logs controller-100` says what holds it up",
                             what, answer ? "" : ": ", answer ? "" : answer.error().message),
                 {}});
        }
        if (interrupts_.wait(kLookAgain)) {
            return fail_with({ErrorKind::refused, "broken off: run it again to go on", {}});
        }
    }
}

// The last changes reach ZooKeeper after the clients have their answer.
int Migration::await_level_zookeeper() {
    int looks = 0;  // in a row
    return await("ZooKeeper has all that the controllers have", [&]() -> Result<bool> {
        TRY(const auto state, ask_controllers(kCopyState));
        TRY(const auto behind, ask_controllers(kBehind));
        looks = state == kCopied && behind == 0 ? looks + 1 : 0;
        return looks >= kLevelLooks;
    });
}

Result<Inventory> read_present_inventory(const ClusterChoice& choice) {
    return ask_any_broker<Inventory>(choice, coordinator::read_inventory, kAgentAnswer);
}

Result<void> Migration::keep_inventory() const {
    std::error_code error;
    if (std::filesystem::exists(folder_.root / kInventoryBefore, error)) {
        return {};
    }
    TRY(const auto inventory, read_present_inventory(choice_));
    return write_file_durably(folder_.root / kInventoryBefore, to_json(to_json_value(inventory)),
                              0600);
}

// What ZooKeeper had when it began, against what brokers have from the controllers.
std::string Migration::changes_since() const {
    const auto text = read_file(folder_.root / kInventoryBefore);
    const auto before = text ? coordinator::parse_inventory(*text) : std::unexpected(text.error());
    const auto present = before ? read_present_inventory(choice_) : std::unexpected(before.error());
    if (!present) {
        return fmt::format("what it was when the migration began cannot be compared: {}",
                           present.error().message);
    }
    const auto changes = coordinator::compare(*present, *before, true);
    return changes.is_empty()
               ? fmt::format("all {} topics, settings, quotas and ACLs of then are there",
                             before->topics.size())
               : fmt::format(
                     "since it began {} topics, {} quotas and {} ACLs have come to differ: "
                     "`ballast import {} --dry-run` shows it",
                     changes.new_topics.size() + changes.topics.size(), changes.quotas.size(),
                     changes.new_acls.size() + changes.old_acls.size(),
                     (folder_.root / kInventoryBefore).string());
}

int Migration::plan(const document::Document& document) {
    const auto line = [&](bool is_done, std::string_view what) {
        terminal_.write(fmt::format("{} {}\n", is_done ? "done " : "to do", what));
    };
    const bool has_controllers = document.controllers.replicas > 0;
    const auto left = not_by(Role::kafka, MetadataFrom::controllers);
    const auto copied = not_by(Role::kafka, MetadataFrom::both);
    const bool all_left = has_controllers && left.empty();
    line(has_controllers, fmt::format("{} controllers begin beside ZooKeeper", kNewControllers));
    line(all_left || (has_controllers && copied.empty()),
         "brokers restart one by one; the controllers copy the metadata and lead");
    line(all_left, "brokers restart one by one, and have their metadata from the controllers");
    line(false, "`ballast migrate finalize`: controllers restart, ZooKeeper ends; no way back");
    return kExitDone;
}

int Migration::go_on(bool dry_run) {
    const auto present = document();
    if (!present) {
        return fail_with(present.error());
    }
    if (!has_zookeeper(*present)) {
        tell("this cluster has no ZooKeeper");
        return kExitDone;
    }
    if (document::minor_version(present->kafka.version) != "3.9" ||
        document::protocol_version(*present) != "3.9") {
        return fail_with({ErrorKind::refused,
                          fmt::format("it goes by Kafka 3.9 alone, in version and protocol; this "
                                      "cluster has {} and {}: ballast upgrade --to 3.9.2, then "
                                      "ballast upgrade finalize",
                                      present->kafka.version, document::protocol_version(*present)),
                          {}});
    }
    if (present->security.zookeeper_tls || present->security.replication_tls) {
        return fail_with({ErrorKind::refused,
                          "controllers do not meet over TLS yet: without `tls.zookeeper` and "
                          "`tls.replication` it goes",
                          {}});
    }
    if (const auto later = document::check(without_zookeeper(*present)); !later.empty()) {
        return fail_with({ErrorKind::refused,
                          "without ZooKeeper the document would not do:\n" + to_lines(later),
                          {}});
    }
    if (dry_run) {
        return plan(*present);
    }
    if (const auto kept = keep_inventory(); !kept) {
        return fail_with(kept.error());
    }
    if (const int code = present->controllers.replicas > 0 ? kExitDone : add_controllers();
        code != kExitDone) {
        return code;
    }
    if (!some_broker_has_left()) {
        tell("brokers register with the controllers, which copy the metadata then");
        if (const int code = move_nodes(Role::kafka, MetadataFrom::both); code != kExitDone) {
            return code;
        }
        const int copied =
            await("the controllers have all that ZooKeeper has, and lead", [&]() -> Result<bool> {
                TRY(const auto state, ask_controllers(kCopyState));
                return state == kCopied;
            });
        if (copied != kExitDone) {
            return copied;
        }
    }
    tell("brokers leave ZooKeeper");
    if (const int code = move_nodes(Role::kafka, MetadataFrom::controllers); code != kExitDone) {
        return code;
    }
    tell(changes_since());
    tell(
        "ZooKeeper gets every change still. There is a way back until:\n  ballast migrate "
        "finalize");
    return kExitDone;
}

int Migration::finalize(bool yes) {
    const auto present = document();
    if (!present) {
        return fail_with(present.error());
    }
    if (has_zookeeper(*present)) {
        if (present->controllers.replicas == 0 ||
            !not_by(Role::kafka, MetadataFrom::controllers).empty()) {
            return fail_with({ErrorKind::refused,
                              "not all brokers have left ZooKeeper: first ballast migrate kraft",
                              {}});
        }
        if (const int level = await_level_zookeeper(); level != kExitDone) {
            return level;
        }
        tell(changes_since());
        if (!yes && !terminal_.confirm("ZooKeeper ends, and there is no way back. Type the "
                                       "cluster's name to go on: ",
                                       present->name)) {
            return fail_with({ErrorKind::refused, "nothing is changed", {}});
        }
        // The decision: from here on every start goes without ZooKeeper, whoever orders it.
        const auto written = change_document(folder_, without_zookeeper(*present),
                                             {.at = to_rfc3339(SystemClock().wall()),
                                              .by = "migrate",
                                              .reason = "ballast migrate finalize"});
        if (!written) {
            return fail_with(written.error());
        }
    }
    tell("controllers stop to copy; from here on it only goes forward");
    if (const int code = move_nodes(Role::controller, MetadataFrom::controllers);
        code != kExitDone) {
        return code;
    }
    std::vector<std::string> servers;
    for (const auto& server : nodes_of(Role::zookeeper)) {
        servers.push_back(server.name);
    }
    if (!servers.empty()) {
        if (const int code = part_with(folder_, Role::zookeeper, servers, 0, false, terminal_);
            code != kExitDone) {
            return code;
        }
    }
    offer_document(folder_);
    tell(fmt::format("the cluster has no ZooKeeper any more; what its servers had is in {}",
                     (folder_.root / "removed").string()));
    return kExitDone;
}

// What was kept for the way back.
void Migration::forget_migration() const {
    std::error_code ignored;
    std::filesystem::remove(folder_.root / kInventoryBefore, ignored);
    remove_former_controllers(folder_);
}

int Migration::revert() {
    const auto present = document();
    if (!present) {
        return fail_with(present.error());
    }
    if (!has_zookeeper(*present)) {
        return fail_with({ErrorKind::refused,
                          "there is no way back any more: `ballast migrate finalize` has begun",
                          {}});
    }
    const auto controllers = nodes_of(Role::controller);
    if (!controllers.empty()) {
        if (some_broker_has_left()) {
            tell("brokers go back to ZooKeeper, which the controllers keep level");
            if (const int code = move_nodes(Role::kafka, MetadataFrom::both); code != kExitDone) {
                return code;
            }
        }
        if (const int level = await_level_zookeeper(); level != kExitDone) {
            return level;
        }
        // Their JVMs have ended when this is over: silence would be no proof.
        std::vector<std::string> names;
        std::ranges::transform(controllers, std::back_inserter(names), &NodeIdentity::name);
        tell("the controllers end, and a broker becomes the controller again");
        if (const int code = part_with(folder_, Role::controller, names, 0, false, terminal_);
            code != kExitDone) {
            return code;
        }
    }
    std::vector<int> ids;  // also of a command that was broken off
    for (int i = 0; i < kNewControllers; ++i) {
        ids.push_back(kRoles[Role::controller].first_id + i);
    }
    if (const auto handed = hand_over_to_zookeeper(folder_, nodes_of(Role::zookeeper), ids);
        !handed && handed.error().code != "CONTROLLER_LIVES") {
        return fail_with(handed.error());
    }
    if (const int code = move_nodes(Role::kafka, MetadataFrom::zookeeper); code != kExitDone) {
        return code;
    }
    offer_document(folder_);
    forget_migration();
    tell("the cluster is as it was, with ZooKeeper");
    return kExitDone;
}

}  // namespace

int run_migrate(const MigrateOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    if (!folder) {
        return report_error(terminal, folder.error());
    }
    if (const auto local = check_is_local(*folder, LocalCommand::scale); !local) {
        return report_error(terminal, local.error());
    }
    Migration migration(*folder, choice, terminal);
    switch (options.step) {
        case MigrateOptions::Step::go_on:
            return migration.go_on(options.dry_run);
        case MigrateOptions::Step::revert:
            return migration.revert();
        case MigrateOptions::Step::finalize:
            return migration.finalize(options.yes);
    }
    return kExitNo;
}

}  // namespace ballast::cli
