#include "coordinator/cli/topics/producers_command.hpp"

#include <fmt/format.h>

#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"

namespace ballast::cli {
namespace {

std::string producer_count_table(const api::TopicProducers& topic, const Terminal& terminal) {
    Table table({{.title = "PARTITION", .right = true},
                 {.title = "LEADER", .right = true},
                 {.title = "PRODUCER-IDS", .right = true},
                 {.title = "OPEN-TRANSACTIONS", .right = true}});
    for (const auto& partition : topic.partitions) {
        table.add({{std::to_string(partition.partition)},
                   {number_or(partition.leader)},
                   {number_or(partition.producer_ids, "unknown")},
                   {number_or(partition.open_transactions, "unknown")}});
    }
    return table.render(terminal);
}

std::string open_transaction_table(const api::TopicProducers& topic, const Terminal& terminal) {
    Table table({{.title = "PARTITION", .right = true},
                 {.title = "PRODUCER-ID", .right = true},
                 {.title = "START-OFFSET", .right = true},
                 {.title = "AGE", .right = true},
                 {.title = "TRANSACTIONAL-ID"},
                 {.title = "NOTE"}});
    bool has_open = false;
    bool has_late = false;
    for (const auto& partition : topic.partitions) {
        for (const auto& open : partition.transactions) {
            const auto& age = open.age_seconds;
            const auto& id = open.transactional_id;
            has_open = true;
            has_late = has_late || open.late;
            table.add({{std::to_string(partition.partition)},
                       {std::to_string(open.producer_id)},
                       {std::to_string(open.start_offset)},
                       {age.is_set() ? format_duration(std::chrono::seconds{*age}) : "-"},
                       {id.empty() ? "-" : id},
                       {open.late ? "late" : "", Colour::yellow}});
        }
    }
    if (!has_open) {
        return "";
    }
    return "\n" + table.render(terminal) + (has_late ? late_transaction_advice(topic.topic) : "");
}

Result<int> run_topic_producers(const Reader& read, const ClusterChoice& choice,
                                Terminal& terminal) {
    AdminCall call{.path = "/v1/topics/" + read.argument() + "/producers"};
    if (const auto partition = read.integer("partition")) {
        call.query["partition"] = std::to_string(*partition);
    }
    TRY(const auto answer, call_all_pages(choice, call, {"partitions"}));
    TRY(const auto topic, api::read<api::TopicProducers>(answer));
    terminal.write(read.output() == OutputFormat::table
                       ? producers_page(topic, terminal)
                       : structured_text(pick_members(answer, {"topic", "partitions", "warnings"}),
                                         read.output()));
    print_each_warning(terminal, text_array(topic.warnings));
    return topic.warnings.empty() ? kExitDone : kExitUnreachable;
}

}  // namespace

std::string late_transaction_advice(const std::string& topic) {
    return fmt::format(
        "\nRun `ballast kafka transactions find-hanging --topic {0}`. Only for what that lists, "
        "run `ballast kafka transactions abort --topic {0} --partition N --start-offset OFFSET`, "
        "which discards the transaction's records.\n",
        topic);
}

std::string producers_page(const api::TopicProducers& topic, const Terminal& terminal) {
    return producer_count_table(topic, terminal) + open_transaction_table(topic, terminal);
}

CommandSpec topic_producers_spec() {
    return {.path = "topic producers",
            .run = run_topic_producers,
            .summary = "Show a topic's producer IDs and open transactions",
            .text =
                "A broker keeps each producer ID in its heap until producer.id.expiration.ms has "
                "passed. The command asks for one partition at a time, because the answer can be "
                "large. AGE is the age of the timestamp of a transaction's last record. A "
                "transaction is late if AGE exceeds transaction.max.timeout.ms by five minutes and "
                "no transaction coordinator reports it as in progress.",
            .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
            .options = {{.name = "partition",
                         .value = integer("N", 0, 2'000'000'000),
                         .help = "Show only this partition"},
                        output({"table", "json", "yaml"})},
            .examples = {{"ballast topic producers orders", "Show all partitions of a topic"}},
            .exit_codes = {{0, "the result was printed"},
                           {1, "the topic or the partition does not exist"},
                           {3, "a partition could not be read, so the output is incomplete"}}};
}

}  // namespace ballast::cli
