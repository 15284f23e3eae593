// `ballast quota`: how much clients may write, read and ask; Kafka keeps it and takes it at once.
#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/guard/quota_words.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast::cli {
namespace {

using coordinator::kQuotaTypes;

std::string quota_page(const Json::Value& quotas, const Terminal& terminal) {
    if (quotas.empty()) {
        return "there are no quotas, so clients are not throttled\n";
    }
    Table table({{"USER"}, {"CLIENT"}, {"IP"}, {"QUOTA"}, {"VALUE", true}});
    for (const auto& quota : quotas) {
        for (const auto& name : quota["quotas"].getMemberNames()) {
            std::vector<Cell> row;
            for (const auto& type : kQuotaTypes) {
                const auto& part = quota[std::string(type.option)];
                row.push_back({part.isNull() ? "-" : part.asString()});
            }
            row.push_back({name});
            row.push_back(
                {setting_with_units(name, fmt::to_string(quota["quotas"][name].asDouble()))});
            table.add(std::move(row));
        }
    }
    return table.render(terminal);
}

Result<int> run_quota_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto answer, call_admin(choice, {.path = "/v1/quotas"}));
    const auto& quotas = answer["quotas"];
    const auto list =
        json_object({{"quotas", pick_from_each(quotas, {"user", "client", "ip", "quotas"})}});
    terminal.write(is_structured(read.output()) ? structured_text(list, read.output())
                                                : quota_page(quotas, terminal));
    return kExitDone;
}

Result<int> run_quota_set(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    QuotaSetOptions options{
        .whose = {}, .quotas = read.all_arguments(), .dry_run = read.flag("dry-run")};
    for (const auto* type : {"user", "client", "ip"}) {
        if (const auto name = read.text(type)) {
            options.whose[type] = *name;
        }
    }
    TRY(const auto request, quota_request(options));
    auto body = quota_change_json(request);
    body["dry_run"] = options.dry_run;
    for (const auto* const type : {"user", "client", "ip"}) {
        if (body[type].isNull()) {  // The API warns about a null, which a script sends by mistake.
            body.removeMember(type);
        }
    }
    TRY(const auto done,
        call_admin(choice, {.method = "POST", .path = "/v1/quotas", .body = body}));
    terminal.result() = done;
    if (options.dry_run) {
        return report_dry_run(Result<Json::Value>(done), terminal);
    }
    terminal.write(fmt::format("quota for {}\n", printable(describe_quota_change(done))));
    print_each_warning(terminal, done["warnings"]);
    terminal.write("done\n");
    return kExitDone;
}

CommandSpec quota_list_spec() {
    return {.path = "quota list",
            .run = run_quota_list,
            .summary = "List client quotas",
            .text =
                "A <default> quota applies to every user, client ID or IP address that has no "
                "quota of its own.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast quota list", "List all quotas"}},
            .exit_codes = {{0, "the result was printed"}, {3, "no broker responded"}}};
}

OptionSpec whose(std::string_view name, std::string_view placeholder, std::string_view help) {
    return {.name = name, .value = value(ValueKind::text, placeholder), .help = help};
}

CommandSpec quota_set_spec() {
    return {
        .path = "quota set",
        .run = run_quota_set,
        .summary = "Set or remove client quotas",
        .text =
            "Quotas take effect immediately, and each broker enforces them separately. A client "
            "that exceeds a quota is throttled: its requests are delayed, and a producer gives up "
            "on the records that wait for longer than its delivery.timeout.ms. QUOTA is "
            "producer_byte_rate "
            "or consumer_byte_rate (bytes per second), request_percentage (percent of one thread) "
            "or controller_mutation_rate. With --ip, it is connection_creation_rate.",
        .arguments = {{.value = value(ValueKind::text, "QUOTA=VALUE"),
                       .help = "Quota to set; an empty VALUE removes it",
                       .many = true}},
        .options = {whose("user", "USER",
                          "Authenticated user, such as alice or User:alice; '<default>' means "
                          "every user without its own quota"),
                    whose("client", "ID", "Value of client.id, or '<default>'"),
                    whose("ip", "ADDRESS", "IP address of the clients, or '<default>'"), dry_run(),
                    result_output()},
        .examples = {{"ballast quota set --client report producer_byte_rate=10M",
                      "Limit the produce rate of one client ID"},
                     {"ballast quota set --user '<default>' request_percentage=50",
                      "Set a default quota for all users"},
                     {"ballast quota set --client report producer_byte_rate=", "Remove a quota"}},
        .exit_codes = {{0, "the quotas were changed, or the dry run succeeded"},
                       {3, "no broker responded"},
                       {4, "Kafka rejected the change"}}};
}

}  // namespace

std::vector<CommandSpec> quota_rows() {
    return {quota_list_spec(), quota_set_spec()};
}

}  // namespace ballast::cli
