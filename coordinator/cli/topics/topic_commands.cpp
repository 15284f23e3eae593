#include <fmt/format.h>

#include <chrono>

#include "common/http/target.hpp"
#include "coordinator/cli/client/coordinator_client.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/scale_defaults.hpp"
#include "coordinator/cli/topics/topic_access.hpp"
#include "coordinator/cli/topics/topic_output.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

void tell_way(Terminal& terminal, const TopicClient& client) {
    if (client.is_without_agents()) {
        terminal.write_error(
            "warning: no agent is reachable, so the brokers were queried anonymously, and ACLs may "
            "hide some topics; run `ballast status` to check the agents\n");
    }
}

// What was done is true for whichever broker the next command asks. Not reached in time it is told
// and no failure: the change itself was made.
void wait_until_known(Terminal& terminal, TopicClient& client, const std::string& topic,
                      bool wanted) {
    constexpr std::chrono::seconds kPatience{10};
    if (!client.wait_until_known(topic, wanted, kPatience)) {
        terminal.write_error("warning: the change has not reached every broker yet\n");
    }
}

// A change that was made, as a sentence or as an object.
void report_change(Terminal& terminal, OutputFormat format, std::string_view topic,
                   std::string_view verb, std::string_view why_not = {}) {
    const Answer answer = Answer::Members{{"topic", topic}, {verb.data(), why_not.empty()}};
    terminal.write(format == OutputFormat::json ? answer.json()
                   : format == OutputFormat::yaml
                       ? answer.yaml()
                       : fmt::format("topic {} {}\n", topic, why_not.empty() ? verb : why_not));
}

// All pages of the coordinator's answer in one.
Result<Json::Value> troubled_topics(const Trouble& trouble, const ClusterChoice& choice) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto coordinator, find_coordinator(folder));
    std::map<std::string, std::string> query;
    for (const auto& [name, wanted] : {std::pair{"under_replicated", trouble.under_replicated},
                                       std::pair{"at_min_isr", trouble.at_min_isr},
                                       std::pair{"under_min_isr", trouble.at_min_isr},
                                       std::pair{"unavailable", trouble.unavailable}}) {
        if (wanted) {
            query[name] = "true";
        }
    }
    Json::Value all;
    all["topics"] = Json::arrayValue;
    while (true) {
        TRY(const Json::Value page,
            ask_coordinator(coordinator, {.target = http::make_target("/v1/topics", query)}));
        for (const auto& topic : page["topics"]) {
            all["topics"].append(topic);
        }
        if (!page["next"].isString()) {
            return all;
        }
        query["after"] = page["next"].asString();
    }
}

}  // namespace

int run_topic_create(const TopicCreateOptions& options, const ClusterChoice& choice,
                     Terminal& terminal) {
    auto client = open_topic_client(choice);
    if (!client) {
        return report_error(terminal, client.error());
    }
    const auto factor = options.replication_factor ? options.replication_factor
                                                   : pending_replication_factor(choice);
    const kafka::CreatableTopic topic{
        .name = options.topic,
        .partitions = options.partitions.value_or(-1),
        .replication_factor = static_cast<std::int16_t>(factor.value_or(-1)),
        .assignments = {},
        .configs = options.config};
    Result<bool> created = true;
    if (options.if_not_exists) {
        created = client->create_if_missing(topic);
    } else if (const auto done = client->create(topic); !done) {
        created = std::unexpected(done.error());
    }
    if (!created) {
        return report_error(terminal, created.error());
    }
    if (!*created) {
        report_change(terminal, options.output, options.topic, "created", "already exists");
        return kExitDone;
    }
    wait_until_known(terminal, *client, options.topic, true);
    report_change(terminal, options.output, options.topic, "created");
    return 0;
}

int run_topic_list(const TopicListOptions& options, const ClusterChoice& choice,
                   Terminal& terminal) {
    if (options.trouble.any()) {
        const auto topics = troubled_topics(options.trouble, choice);
        if (!topics) {
            return report_error(terminal, topics.error());
        }
        terminal.write(render_troubled_topics(*topics, options.output, terminal));
        return 0;
    }
    auto client = open_topic_client(choice);
    const auto topics = client ? client->list() : std::unexpected(client.error());
    if (!topics) {
        return report_error(terminal, topics.error());
    }
    tell_way(terminal, *client);
    terminal.write(render_topics(*topics, options.output, terminal));
    return 0;
}

int run_topic_describe(const TopicDescribeOptions& options, const ClusterChoice& choice,
                       Terminal& terminal) {
    auto client = open_topic_client(choice);
    const auto topic = client ? client->describe(options.topic) : std::unexpected(client.error());
    if (!topic) {
        return report_error(terminal, topic.error());
    }
    tell_way(terminal, *client);
    if (options.trouble.at_min_isr && !topic->config_failure.empty()) {
        return report_error(terminal, {ErrorKind::unreachable, topic->config_failure, {}});
    }
    terminal.write(render_topic(*topic, options.trouble, options.output, terminal));
    if (!topic->config_failure.empty()) {
        terminal.write_error(fmt::format("warning: {}\n", topic->config_failure));
        return kExitUnreachable;
    }
    return kExitDone;
}

int run_topic_alter(const TopicAlterOptions& options, const ClusterChoice& choice,
                    Terminal& terminal) {
    auto client = open_topic_client(choice);
    const auto topic = client ? client->describe(options.topic) : std::unexpected(client.error());
    if (!topic) {
        return report_error(terminal, topic.error());
    }
    if (topic->in_force.empty()) {  // what would be lost cannot be told
        return report_error(terminal, {ErrorKind::unreachable, topic->config_failure, {}});
    }
    const auto change = plan_change(*topic, options);
    const auto checked = change ? alter_topic(*client, options.topic, *change, true)
                                : std::unexpected(change.error());
    if (!checked) {
        return report_error(terminal, checked.error());
    }
    const bool for_people = options.output == OutputFormat::text;
    if (for_people) {
        terminal.write(render_change(options.topic, *change, false, options.output));
    }
    for (const auto& warning : change->warnings) {
        print_warning(terminal, warning);
    }
    for (const auto& loss : change->losses) {
        print_warning(terminal, "this may lose records: " + loss);
    }
    const bool does = !options.dry_run && !change->is_empty();
    if (does && !change->losses.empty() && !options.yes &&
        !terminal.confirm("Records may be lost.", options.topic)) {
        return report_error(terminal,
                            {ErrorKind::refused, "not confirmed: nothing was altered", {}},
                            "type the topic's name at the prompt, or pass --yes");
    }
    if (does) {
        if (const auto done = alter_topic(*client, options.topic, *change, false); !done) {
            return report_error(terminal, done.error());
        }
    }
    if (!for_people) {
        terminal.write(render_change(options.topic, *change, does, options.output));
    } else {
        terminal.write(fmt::format("topic {} {}\n", options.topic,
                                   change->is_empty() ? "is unchanged"
                                   : does             ? "altered"
                                                      : "would be altered"));
    }
    return kExitDone;
}

int run_topic_delete(const TopicDeleteOptions& options, const ClusterChoice& choice,
                     Terminal& terminal) {
    auto client = open_topic_client(choice);
    if (!client) {
        return report_error(terminal, client.error());
    }
    // Asked only about what exists.
    if (const auto topic = client->read(options.topic); !topic) {
        return report_error(terminal, topic.error());
    }
    if (!options.yes &&
        !terminal.confirm(
            fmt::format("This deletes the topic {} and all its records.", options.topic),
            options.topic)) {
        return report_error(terminal,
                            {ErrorKind::refused, "not confirmed: nothing was deleted", {}},
                            "type the topic's name at the prompt, or pass --yes");
    }
    if (const auto done = client->remove(options.topic); !done) {
        return report_error(terminal, done.error());
    }
    wait_until_known(terminal, *client, options.topic, false);
    report_change(terminal, options.output, options.topic, "deleted");
    return 0;
}

}  // namespace ballast::cli
