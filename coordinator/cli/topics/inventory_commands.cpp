// `ballast export` and `ballast import`: what Kafka keeps beside records, and how to get it back.
#include <fmt/format.h>
#include <json/value.h>

#include <boost/asio/awaitable.hpp>
#include <utility>
#include <vector>

#include "common/base/json.hpp"
#include "coordinator/admin/access/acl_checks.hpp"
#include "coordinator/admin/access/acl_words.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/config/document_file.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/import_plan.hpp"
#include "coordinator/cli/topics/topic_access.hpp"
#include "coordinator/inventory/inventory_changes.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

namespace net = boost::asio;
using coordinator::Inventory;
using coordinator::InventoryChanges;
using kafka::ApiKey;

constexpr std::chrono::seconds kEachAnswer{15};  // request: a large cluster's topics take seconds

Result<Inventory> read_present(const ClusterChoice& choice) {
    return ask_any_broker<Inventory>(choice, coordinator::read_inventory, kEachAnswer);
}

// `before` names the operation whose saved export is wanted; empty means the current state.
Result<Json::Value> exported(const std::string& before, const ClusterChoice& choice) {
    if (!before.empty()) {
        return ask(choice, {.target = fmt::format("/v1/operations/{}/inventory", before)});
    }
    TRY(const auto inventory, read_present(choice));
    return to_json_value(inventory);
}

Result<Inventory> read_inventory_file(const std::string& file) {
    TRY(const auto text, read_input(file));
    auto inventory = coordinator::parse_inventory(text);
    return inventory ? std::move(inventory)
                     : std::unexpected(in_context(inventory.error(), shown_name(file)));
}

Result<std::vector<TopicPlan>> plan_topics(TopicClient& client, const InventoryChanges& changes) {
    std::vector<TopicPlan> plans;
    for (const auto& [name, wanted] : changes.topics) {
        TRY(const auto topic, client.describe(name));
        TRY(auto change, plan_change(topic, {.partitions = wanted.partitions,
                                             .config = wanted.config,
                                             .unset = wanted.unset}));
        plans.push_back({name, std::move(change)});
    }
    return plans;
}

net::awaitable<Result<void>> restore_settings(kafka::Exchange& exchange, kafka::CallLimit limit,
                                              const InventoryChanges& changes) {
    const kafka::IncrementalAlterConfigs request{
        .resources = {{.resource = {kafka::ResourceType::broker, ""}, .changes = changes.brokers}}};
    CO_TRY(const auto results,
           co_await exchange.ask(ApiKey::incremental_alter_configs,
                                 kafka::encode_incremental_alter_configs(request),
                                 kafka::decode_incremental_alter_configs, limit));
    for (const auto& result : results) {
        CO_TRY_VOID(kafka::check_error(result.error, result.message));
    }
    co_return Result<void>{};
}

// What any broker takes.
net::awaitable<Result<void>> restore_others(kafka::Exchange& exchange, kafka::CallLimit limit,
                                            const InventoryChanges& changes) {
    if (!changes.brokers.empty()) {
        CO_TRY_VOID(co_await restore_settings(exchange, limit, changes));
    }
    for (const auto& quota : changes.quotas) {
        CO_TRY_VOID(co_await exchange.ask(ApiKey::alter_client_quotas,
                                          kafka::encode_alter_client_quotas(quota),
                                          kafka::decode_alter_client_quotas, limit));
    }
    if (!changes.new_acls.empty()) {
        CO_TRY_VOID(co_await exchange.ask(ApiKey::create_acls,
                                          kafka::encode_create_acls(changes.new_acls),
                                          kafka::decode_create_acls, limit));
    }
    if (!changes.old_acls.empty()) {
        CO_TRY_VOID(co_await exchange.ask(ApiKey::delete_acls,
                                          kafka::encode_delete_acls(changes.old_acls),
                                          kafka::decode_delete_acls, limit));
    }
    co_return Result<void>{};
}

Result<void> restore(const ClusterChoice& choice, TopicClient& client,
                     const InventoryChanges& changes, const std::vector<TopicPlan>& plans) {
    for (const auto& [name, topic] : changes.new_topics) {
        TRY_VOID(client.create({.name = name,
                                .partitions = topic.partitions,
                                .replication_factor = static_cast<std::int16_t>(topic.replicas),
                                .assignments = {},
                                .configs = topic.config}));
    }
    for (const auto& plan : plans) {
        TRY_VOID(alter_topic(client, plan.name, plan.change, false));
    }
    return ask_any_broker<void>(
        choice,
        [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return restore_others(exchange, limit, changes);
        },
        kEachAnswer);
}

// They are imported all the same, since an export has to restore what the cluster had.
void warn_of_ineffective_acls(const std::vector<kafka::Acl>& acls, const ClusterChoice& choice,
                              Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto document = folder ? read_cluster_document(*folder) : std::unexpected(folder.error());
    for (const auto& acl : acls) {
        const auto why = why_acl_never_matches(acl, document ? document->kafka.version : "");
        if (!why.empty()) {
            print_warning(terminal, fmt::format("the ACL of {} on {} has no effect: {}",
                                                acl.principal, resource_of(acl), why));
        }
    }
}

// False: the person says no.
bool may_lose_records(const std::vector<TopicPlan>& plans, Terminal& terminal) {
    bool loses = false;
    for (const auto& plan : plans) {
        for (const auto& loss : plan.change.losses) {
            print_warning(terminal, fmt::format("{}: this may lose records: {}", plan.name, loss));
            loses = true;
        }
    }
    return !loses || terminal.confirm("Records may be lost.", "yes");
}

int run_export(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto inventory = exported(read.text("before").value_or(""), choice);
    if (!inventory) {
        return report_error(terminal, inventory.error());
    }
    // The export is the result itself, without "ok", so that `ballast import` can read it.
    terminal.write_result(terminal.format() == OutputFormat::yaml
                              ? to_answer(*inventory).yaml()
                              : to_json(*inventory, true) + "\n");
    return kExitDone;
}

int run_import(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const bool is_dry_run = read.flag("dry-run");
    const auto wanted = read_inventory_file(read.argument());
    const auto present = wanted ? read_present(choice) : std::unexpected(wanted.error());
    auto client = present ? open_topic_client(choice) : std::unexpected(present.error());
    if (!client) {
        return report_error(terminal, client.error());
    }
    const auto changes = compare(*present, *wanted, read.flag("prune"));
    const auto plans = plan_topics(*client, changes);
    if (!plans) {
        return report_error(terminal, plans.error());
    }
    terminal.write(describe_import(changes, *plans));
    terminal.result()["changes"] = import_json(changes, *plans);
    terminal.result()["dry_run"] = is_dry_run;
    terminal.result()["applied"] = false;
    warn_of_ineffective_acls(changes.new_acls, choice, terminal);
    if (is_dry_run || changes.is_empty()) {
        return kExitDone;
    }
    if (!read.flag("yes") && !may_lose_records(*plans, terminal)) {
        return report_error(terminal,
                            {ErrorKind::refused, "not confirmed: nothing was changed", {}},
                            "type yes at the prompt, or pass --yes");
    }
    if (const auto done = restore(choice, *client, changes, *plans); !done) {
        return report_error(
            terminal, done.error(),
            "the changes made so far remain; run the same command again to continue");
    }
    terminal.result()["applied"] = true;
    terminal.write("done\n");
    return kExitDone;
}

CommandSpec export_inventory_spec() {
    return {.path = "export",
            .run = run_export,
            .summary = "Export topics, configs, quotas and ACLs as JSON",
            .text =
                "Prints the metadata that Kafka stores, without records, internal topics or "
                "secrets. The coordinator also saves an export before each operation.",
            .options = {{.name = "before",
                         .value = value(ValueKind::text, "OPERATION"),
                         .help = "Print the export that was saved before this operation"},
                        output({"json", "yaml"})},
            .examples = {{"ballast export >before.json", "Save the current state"},
                         {"ballast export --before apply-7 | ballast import -",
                          "Restore the state from before apply-7"}},
            .exit_codes = {{0, "the export was printed"},
                           {1, "there is no such operation, or its export is no longer kept"},
                           {3, "no broker is reachable, or the coordinator is unreachable"}}};
}

CommandSpec import_inventory_spec() {
    return {
        .path = "import",
        .run = run_import,
        .summary = "Restore topics, configs, quotas and ACLs",
        .text =
            "Compares FILE with the cluster, shows the differences and applies them. Missing "
            "topics are recreated empty. Anything that is not in FILE is kept, unless you add "
            "--prune.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "The output of `ballast export`, or - for standard input"}},
        .options = {{.name = "prune",
                     .value = flag(),
                     .help = "Also remove quotas, ACLs and configs that are not in FILE"},
                    dry_run(),
                    {.name = "yes", .value = flag(), .help = "Do not ask for confirmation"},
                    result_output()},
        .examples = {{"ballast import before.json --dry-run", "Show what an import would change"}},
        .exit_codes = {{0, "the import is done, or there are no changes"},
                       {1, "the file cannot be read"},
                       {3, "no broker is reachable"},
                       {4, "Kafka refused a change, or the import was not confirmed"}}};
}

}  // namespace

std::vector<CommandSpec> inventory_rows() {
    return {export_inventory_spec(), import_inventory_spec()};
}

}  // namespace ballast::cli
