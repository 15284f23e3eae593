#include <fmt/format.h>

#include <algorithm>

#include "coordinator/cli/client/broker_agents.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/groups/group_changes.hpp"
#include "coordinator/cli/groups/group_output.hpp"
#include "coordinator/cli/groups/group_reader.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kGroupLimit{5};

// What is missing is told beside what was printed, and is no success.
int report_gaps(Terminal& terminal, const GroupReader& reader) {
    for (const auto& gap : reader.gaps()) {
        terminal.write_error(fmt::format("warning: {}\n", printable(gap)));
    }
    return reader.gaps().empty() ? kExitDone : kExitUnreachable;
}

// Errors: also refused, while it has members.
Result<Group> idle_group(GroupReader& reader, const std::string& name, std::string_view deed) {
    TRY(auto group, reader.describe(name));
    TRY_VOID(check_without_members(group, deed));
    return group;
}

int report_unconfirmed(Terminal& terminal, std::string_view deed) {
    return report_error(
        terminal, {ErrorKind::refused, fmt::format("not confirmed: nothing was {}", deed), {}},
        "type the group's name at the prompt, or pass --yes; use --dry-run to preview the change");
}

}  // namespace

int run_group_list(const GroupListOptions& options, const ClusterChoice& choice,
                   Terminal& terminal) {
    auto agents = broker_agents(choice);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    GroupReader reader(*std::move(agents), kGroupLimit);
    auto groups = reader.list(options.states);
    if (!groups) {
        return report_error(terminal, groups.error());
    }
    std::erase_if(*groups, [&](const Group& group) {
        return options.lag_above && !may_be_above(lag_of(group), *options.lag_above);
    });
    terminal.write(render_groups(*groups, options.output, terminal));
    return report_gaps(terminal, reader);
}

int run_group_describe(const GroupDescribeOptions& options, const ClusterChoice& choice,
                       Terminal& terminal) {
    auto agents = broker_agents(choice);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    GroupReader reader(*std::move(agents), kGroupLimit);
    const auto group = reader.describe(options.group);
    if (!group) {
        return report_error(terminal, group.error());
    }
    terminal.write(render_group(*group, options.lag_above, options.output, terminal));
    return report_gaps(terminal, reader);
}

int run_group_reset(const GroupResetOptions& options, const ClusterChoice& choice,
                    Terminal& terminal) {
    std::vector<ResetTopic> topics;
    for (const auto& text : options.topics) {
        auto topic = parse_reset_topic(text);
        if (!topic) {
            return report_error(terminal, topic.error());
        }
        topics.push_back(*std::move(topic));
    }
    auto agents = broker_agents(choice);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    GroupReader reader(*std::move(agents), kGroupLimit);
    const auto group = idle_group(reader, options.group, "reset");
    const auto moves = group ? plan_reset(reader.brokers(), *group, topics, options.target)
                             : std::unexpected(group.error());
    if (!moves) {
        return report_error(terminal, moves.error());
    }
    const bool for_people = options.output == OutputFormat::table;
    if (for_people) {
        terminal.write(render_moves(group->name, *moves, false, options.output, terminal));
    }
    const auto costs = consequences(*moves, options.dry_run);
    if (!options.dry_run) {
        const auto question =
            fmt::format("This resets the offsets of the group {}{}.", printable(group->name),
                        costs.empty() ? "" : ": " + costs);
        if (!options.yes && !terminal.confirm(question, group->name)) {
            return report_unconfirmed(terminal, "reset");
        }
        if (const auto done = commit_offsets(reader.brokers(), *group, *moves); !done) {
            return report_error(terminal, done.error());
        }
    }
    terminal.write(
        for_people ? fmt::format("group {} {}{}\n", printable(group->name),
                                 options.dry_run ? "would be reset" : "reset",
                                 costs.empty() ? "" : ": " + costs)
                   : render_moves(group->name, *moves, !options.dry_run, options.output, terminal));
    return kExitDone;
}

int run_group_delete(const GroupDeleteOptions& options, const ClusterChoice& choice,
                     Terminal& terminal) {
    auto agents = broker_agents(choice);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    GroupReader reader(*std::move(agents), kGroupLimit);
    const auto group = idle_group(reader, options.group, "deleted");
    if (!group) {
        return report_error(terminal, group.error());
    }
    if (!options.dry_run) {
        const auto question =
            fmt::format("This deletes the group {} and its committed offsets in {} partitions.",
                        printable(group->name), group->partitions.size());
        if (!options.yes && !terminal.confirm(question, group->name)) {
            return report_unconfirmed(terminal, "deleted");
        }
        if (const auto done = delete_group(reader.brokers(), *group); !done) {
            return report_error(terminal, done.error());
        }
    }
    const Answer answer = Answer::Members{{"group", group->name}, {"deleted", !options.dry_run}};
    terminal.write(options.output == OutputFormat::json ? answer.json()
                   : options.output == OutputFormat::yaml
                       ? answer.yaml()
                       : fmt::format("group {} {}\n", printable(group->name),
                                     options.dry_run ? "would be deleted" : "deleted"));
    return kExitDone;
}

}  // namespace ballast::cli
