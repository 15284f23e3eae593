// `ballast quota`: how much clients may write, read and ask; Kafka keeps it and takes it at once.
#include <fmt/format.h>

#include <boost/asio/awaitable.hpp>

#include "common/kafka/client_quotas.hpp"
#include "coordinator/admin/access/quota_words.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

namespace net = boost::asio;
using coordinator::kEveryOther;
using coordinator::kQuotaTypes;

net::awaitable<Result<std::vector<kafka::ClientQuota>>> read_quotas(kafka::Exchange& exchange,
                                                                    kafka::CallLimit limit) {
    co_return co_await exchange.ask(kafka::ApiKey::describe_client_quotas,
                                    kafka::encode_describe_client_quotas(),
                                    kafka::decode_describe_client_quotas, limit);
}

Answer to_answer(const std::vector<kafka::ClientQuota>& quotas) {
    Answer::List list;
    for (const auto& quota : quotas) {
        Answer::Members values;
        for (const auto& [name, value] : quota.values) {
            values.emplace_back(name, value);
        }
        Answer::Members members;
        for (const auto& type : kQuotaTypes) {
            const auto part = quota.entity.find(std::string(type.kafka));
            members.emplace_back(std::string(type.option),
                                 part == quota.entity.end()
                                     ? Answer(nullptr)
                                     : Answer(part->second.value_or(std::string(kEveryOther))));
        }
        members.emplace_back("quotas", std::move(values));
        list.emplace_back(std::move(members));
    }
    return Answer::Members{{"quotas", std::move(list)}};
}

std::string quota_page(const std::vector<kafka::ClientQuota>& quotas, const Terminal& terminal) {
    if (quotas.empty()) {
        return "there are no quotas, so clients are not throttled\n";
    }
    Table table({{"USER"}, {"CLIENT"}, {"IP"}, {"QUOTA"}, {"VALUE", true}});
    for (const auto& quota : quotas) {
        for (const auto& [name, value] : quota.values) {
            std::vector<Cell> row;
            for (const auto& type : kQuotaTypes) {
                const auto part = quota.entity.find(std::string(type.kafka));
                row.push_back({part == quota.entity.end()
                                   ? "-"
                                   : part->second.value_or(std::string(kEveryOther))});
            }
            row.push_back({name});
            row.push_back({fmt::format("{}", value)});
            table.add(std::move(row));
        }
    }
    return table.render(terminal);
}

int run_quota_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto quotas = ask_any_broker<std::vector<kafka::ClientQuota>>(choice, read_quotas);
    if (!quotas) {
        return report_error(terminal, quotas.error());
    }
    terminal.write(read.output() == OutputFormat::json   ? to_answer(*quotas).json()
                   : read.output() == OutputFormat::yaml ? to_answer(*quotas).yaml()
                                                         : quota_page(*quotas, terminal));
    return kExitDone;
}

int run_quota_set(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    QuotaSetOptions options{
        .whose = {}, .quotas = read.all_arguments(), .dry_run = read.flag("dry-run")};
    for (const auto* type : {"user", "client", "ip"}) {
        if (const auto name = read.text(type)) {
            options.whose[type] = *name;
        }
    }
    const auto request = quota_request(options);
    if (!request) {
        return report_error(terminal, request.error());
    }
    const auto done =
        ask_any_broker<void>(choice, [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(kafka::ApiKey::alter_client_quotas,
                                kafka::encode_alter_client_quotas(*request),
                                kafka::decode_alter_client_quotas, limit);
        });
    if (!done) {
        auto error = done.error();
        if (error.message.contains("Invalid configuration key")) {
            error.message +=
                "; users and clients take producer_byte_rate, consumer_byte_rate, "
                "request_percentage and controller_mutation_rate, and --ip takes "
                "connection_creation_rate";
        }
        return report_error(terminal, error);
    }
    terminal.result() = quota_change_json(*request);
    terminal.result()["dry_run"] = options.dry_run;
    terminal.write(fmt::format("quota for {}\n", printable(describe_quota_change(*request))));
    terminal.write(options.dry_run
                       ? "Kafka would accept this change; nothing was changed (dry run)\n"
                       : "done\n");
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
            "that exceeds a quota is throttled and loses no records. QUOTA is producer_byte_rate "
            "or consumer_byte_rate (bytes per second), request_percentage (percent of one thread) "
            "or controller_mutation_rate. With --ip, it is connection_creation_rate.",
        .arguments = {{.value = value(ValueKind::text, "QUOTA=VALUE"),
                       .help = "Quota to set; an empty VALUE removes it",
                       .many = true}},
        .options = {whose("user", "USER",
                          "Authenticated user; '<default>' means every user without its own quota"),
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
