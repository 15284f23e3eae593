// `ballast quota`: how much clients may write, read and ask; Kafka keeps it and takes it at once.
#include <fmt/format.h>

#include <boost/asio/awaitable.hpp>

#include "common/kafka/client_quotas.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/quota_words.hpp"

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

}  // namespace

int run_quota_list(const QuotaListOptions& options, const ClusterChoice& choice,
                   Terminal& terminal) {
    const auto quotas = ask_any_broker<std::vector<kafka::ClientQuota>>(choice, read_quotas);
    if (!quotas) {
        return report_error(terminal, quotas.error());
    }
    terminal.write(options.output == OutputFormat::json   ? to_answer(*quotas).json()
                   : options.output == OutputFormat::yaml ? to_answer(*quotas).yaml()
                                                          : quota_page(*quotas, terminal));
    return kExitDone;
}

int run_quota_set(const QuotaSetOptions& options, const ClusterChoice& choice, Terminal& terminal) {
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

}  // namespace ballast::cli
