#include "coordinator/admin/groups/group_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "coordinator/admin/groups/coordinator_checks.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_questions.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast {

namespace {

constexpr std::int16_t kUnknownTopic = 3;
constexpr std::int16_t kNotCoordinator = 16;

std::string problem_of(const kafka::DescribedGroup& group) {
    return group.message.empty() ? kafka::error_name(group.error) : group.message;
}

constexpr const char* kNotLoaded =
    "unless it became the leader a moment ago, its group coordinator has failed";

}  // namespace

void GroupReader::note_refusal(const char* request, const AskedBroker& broker, const Error& error) {
    if (error.kind == ErrorKind::refused) {
        add_failure(failures_,
                    {.broker = broker.agent.id, .request = request, .error = error.code});
    }
}

void GroupReader::note_group_errors(const AskedBroker& broker, const kafka::DescribedGroup& group,
                                    const kafka::GroupOffsets& offsets) {
    const auto add = [&](const char* request, std::int16_t error) {
        add_failure(failures_,
                    {.broker = broker.agent.id,
                     .request = request,
                     .error = kafka::error_name(error),
                     .object = fmt::format("the group {:?}", utf8_prefix(group.name, 255))});
    };
    const auto* const fetch =
        group.type == kafka::GroupType::share ? "DescribeShareGroupOffsets" : "OffsetFetch";
    const auto partition =
        std::ranges::find_if(offsets.partitions, [](const auto& one) { return one.error != 0; });
    // This is how ask_groups() marks a group that Ballast or an older agent cannot describe.
    const bool is_own_error = group.error == -1 && !group.message.empty();
    if (is_own_error) {
        return;
    }
    if (offsets.error != 0) {
        add(fetch, offsets.error);
    } else if (group.error != 0) {
        add("DescribeGroups", group.error);
    } else if (partition != offsets.partitions.end()) {
        add(fetch, partition->error);
    }
}

void GroupReader::note_failed_partitions() {
    std::map<std::pair<std::int32_t, std::string>, coordinator::NamedPartitions> by_answer;
    for (auto& failure : find_failed_group_partitions(brokers_, offsets_)) {
        by_answer[{failure.broker, failure.error}].add(failure.object);
        add_failure(failures_, std::move(failure));
    }
    for (const auto& [answer, partitions] : by_answer) {
        gaps_.push_back(
            fmt::format("the list of groups is incomplete: it lacks those that are stored in {}, "
                        "whose leader {} "
                        "answers {}; {}{}",
                        words(partitions), brokers_.find(answer.first)->agent.name, answer.second,
                        kNotLoaded, kSeeHealth));
    }
}

Result<std::vector<ReadFailure>> GroupReader::failed_partitions() {
    TRY_VOID(find_coordinators());
    return find_failed_group_partitions(brokers_, offsets_);
}

bool GroupReader::leads_partition_of(const AskedBroker& broker, const std::string& group) const {
    const auto index = offsets_partition_of(group, offsets_.partitions.size());
    return std::ranges::any_of(offsets_.partitions, [&](const kafka::Partition& partition) {
        return std::cmp_equal(partition.index, index) && partition.leader == broker.agent.id;
    });
}

void GroupReader::add_gap(const char* what, const AskedBroker& broker, const Error& error) {
    gaps_.push_back(fmt::format("cannot read {} that {} coordinates: {}", what, broker.agent.name,
                                error.message));
}

// Who leads a partition of that topic coordinates the groups in it. Metadata tells who that is;
// FindCoordinator would make the topic where there is none yet.
Result<AskedBrokers::List> GroupReader::find_coordinators() {
    gaps_.clear();
    failures_.clear();
    offsets_ = {};
    const auto brokers = brokers_.all();
    const auto answers = brokers_.ask_each<kafka::Metadata>(brokers, [](auto& broker, auto limit) {
        return ask_offsets_topic(broker.exchange, limit);
    });
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (!answers[i]) {  // without its versions there is no use in other questions
            brokers[i]->silence = answers[i].error();
        }
    }
    const auto told =
        std::ranges::find_if(answers, [](const auto& answer) { return answer.has_value(); });
    if (told == answers.end()) {
        return fail(ErrorKind::unreachable,
                    answers.empty() ? "the cluster has no brokers"
                                    : "no broker responded: " + answers[0].error().message);
    }
    const auto topic = std::ranges::find((*told)->topics, kOffsetsTopic, &kafka::Topic::name);
    if (topic == (*told)->topics.end() || topic->error == kUnknownTopic) {
        return AskedBrokers::List();  // nobody has ever committed anything
    }
    if (topic->error != 0) {
        const auto code = kafka::error_name(topic->error);
        failures_.push_back(
            {.broker = brokers[static_cast<std::size_t>(told - answers.begin())]->agent.id,
             .request = "Metadata",
             .error = code,
             .object = kOffsetsTopic});
        return fail(ErrorKind::unreachable, fmt::format("{}: {}", kOffsetsTopic, code), code);
    }
    offsets_ = *topic;
    const auto leaders = to_set(topic->partitions, &kafka::Partition::leader);
    if (leaders.contains(-1)) {
        gaps_.push_back(
            fmt::format("{} of the {} partitions of {} have no leader, so the groups stored in "
                        "them cannot be read",
                        std::ranges::count(topic->partitions, -1, &kafka::Partition::leader),
                        topic->partitions.size(), kOffsetsTopic));
    }
    AskedBrokers::List coordinators;
    std::ranges::copy_if(brokers, std::back_inserter(coordinators),
                         [&](const auto* broker) { return leaders.contains(broker->agent.id); });
    return coordinators;
}

Result<std::vector<std::string>> GroupReader::names() {
    TRY(const auto coordinators, find_coordinators());
    const auto answers = brokers_.ask_each<Names>(coordinators, [](auto& broker, auto limit) {
        return ask_group_names(broker.exchange, {}, limit);
    });
    Names all;
    for (const auto& names : answers) {
        std::ranges::copy(names.value_or(Names()), std::back_inserter(all));
    }
    return all;
}

Result<std::vector<Group>> GroupReader::list(const std::vector<std::string>& states,
                                             const std::optional<std::string>& after,
                                             std::size_t most) {
    TRY(const auto coordinators, find_coordinators());
    const auto listed = brokers_.ask_each<Names>(coordinators, [&](auto& broker, auto limit) {
        return ask_group_names(broker.exchange, states, limit);
    });
    note_failed_partitions();
    std::vector<std::pair<std::string, std::int32_t>> page;  // with the coordinator's ID
    for (std::size_t i = 0; i < listed.size(); ++i) {
        for (const auto& name : listed[i].value_or(Names())) {
            if (!after || name > *after) {
                page.emplace_back(name, coordinators[i]->agent.id);
            }
        }
    }
    std::ranges::sort(page);
    next_.reset();
    if (page.size() > most) {
        page.resize(most);
        next_ = page.back().first;
    }
    std::map<std::int32_t, Names> wanted;
    for (auto& [name, id] : page) {
        wanted[id].push_back(std::move(name));
    }
    auto answers = brokers_.ask_each<ToldGroups>(coordinators, [&](auto& broker, auto limit) {
        return ask_groups(broker.exchange, wanted[broker.agent.id], limit);
    });
    std::vector<Group> groups;
    for (std::size_t i = 0; i < answers.size(); ++i) {
        if (!listed[i]) {
            note_refusal("ListGroups", *coordinators[i], listed[i].error());
        }
        if (!listed[i] || !answers[i]) {
            add_gap("the groups", *coordinators[i],
                    listed[i] ? answers[i].error() : listed[i].error());
            continue;
        }
        for (std::size_t k = 0; k < answers[i]->groups.size(); ++k) {
            auto& group = answers[i]->groups[k];
            note_group_errors(*coordinators[i], group, answers[i]->offsets[k]);
            if (group.error != 0) {  // it has got another coordinator meanwhile
                gaps_.push_back(
                    fmt::format("cannot read the group '{}': {}", group.name, problem_of(group)));
            } else if (group.state != kDead) {
                groups.push_back(make_group(std::move(group), answers[i]->offsets[k],
                                            coordinators[i]->agent.name));
            }
        }
    }
    std::ranges::sort(groups, {}, &Group::name);
    if (reads_log_offsets_) {
        find_ends(brokers_, groups, gaps_, &failures_, lists_whole_topics_);
    }
    return groups;
}

Result<Group> GroupReader::describe(const std::string& name) {
    TRY(auto group, locate(name));
    if (group.state == kDead) {
        return fail(
            ErrorKind::not_found,
            fmt::format("there is no group '{}'; run `ballast group list` to see all groups",
                        name));
    }
    return group;
}

Result<void> GroupReader::create_offsets_topic(const std::string& group) {
    const auto brokers = brokers_.all();
    auto* const broker =
        *std::ranges::find_if(brokers, [](const auto* one) { return !one->silence; });
    broker->channel.set_changes(true);
    const auto found =
        brokers_
            .ask_each<std::int32_t>({broker},
                                    [&](auto& one, auto limit) {
                                        return ask_coordinator_id(one.exchange, group, limit);
                                    })
            .front();
    broker->channel.set_changes(false);
    if (found || found.error().code == "COORDINATOR_NOT_AVAILABLE") {
        return {};
    }
    return std::unexpected(
        in_context(found.error(), fmt::format("cannot create {}", kOffsetsTopic)));
}

Result<Group> GroupReader::locate_for_commit(const std::string& name) {
    constexpr std::chrono::seconds kCreated{30};
    constexpr std::chrono::milliseconds kPause{250};
    TRY(auto known, locate(name));
    if (!known.coordinator.empty()) {
        return known;
    }
    TRY_VOID(create_offsets_topic(name));
    const SystemClock clock;
    for (const auto until = clock.steady() + kCreated; clock.steady() < until;) {
        brokers_.pause(kPause);
        if (auto group = locate(name); group && !group->coordinator.empty()) {
            return group;
        }
    }
    return fail(
        ErrorKind::unreachable,
        fmt::format("nothing was reset, because Kafka has not created {} yet; it needs as many "
                    "running brokers as offsets.topic.replication.factor says",
                    kOffsetsTopic));
}

Result<Group> GroupReader::locate(const std::string& name) {
    TRY(const auto coordinators, find_coordinators());
    auto answers = brokers_.ask_each<ToldGroups>(coordinators, [&](auto& broker, auto limit) {
        return ask_groups(broker.exchange, {name}, limit);
    });
    // One of them is this group's; the others say that they are not.
    for (std::size_t i = 0; i < answers.size(); ++i) {
        if (!answers[i]) {
            add_gap("the groups", *coordinators[i], answers[i].error());
            continue;
        }
        auto& group = answers[i]->groups.front();
        if (group.error != 0) {
            if (group.error != kNotCoordinator) {
                gaps_.push_back(fmt::format("{} cannot describe the group yet: {}",
                                            coordinators[i]->agent.name, problem_of(group)));
            } else if (leads_partition_of(*coordinators[i], name)) {
                gaps_.push_back(fmt::format(
                    "it is stored in {}-{}, whose leader {} answers NOT_COORDINATOR; {}{}",
                    kOffsetsTopic, offsets_partition_of(name, offsets_.partitions.size()),
                    coordinators[i]->agent.name, kNotLoaded, kSeeHealth));
            }
            continue;
        }
        gaps_.clear();  // they are about others
        std::vector<Group> found;
        found.push_back(
            make_group(std::move(group), answers[i]->offsets.front(), coordinators[i]->agent.name));
        find_ends(brokers_, found, gaps_, nullptr, lists_whole_topics_);
        return std::move(found.front());
    }
    if (coordinators.empty() && gaps_.empty()) {
        return Group{.name = name, .state = kDead};
    }
    return fail(ErrorKind::unreachable,
                fmt::format("cannot read the group '{}': {}", name,
                            gaps_.empty() ? "it is moving to another group coordinator; try again"
                                          : join(gaps_, "; ")));
}

}  // namespace ballast
