#include "coordinator/mirror/switchover.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <ranges>

#include "common/base/plural.hpp"
#include "coordinator/mirror/group_translation.hpp"
#include "coordinator/mirror/left_behind.hpp"
#include "coordinator/mirror/loss_checks.hpp"
#include "coordinator/mirror/maker_settings.hpp"

namespace ballast::mirror {
namespace {

using namespace std::chrono_literals;

constexpr const char* kStillWritten = "SOURCE_STILL_WRITTEN";
constexpr const char* kNameReserved = "NAME_RESERVED";

bool has_same_offsets(const Group& one, const Group& other) {
    return one.name == other.name && other.members.empty() &&
           std::ranges::equal(one.partitions, other.partitions, {}, &GroupPartition::committed,
                              &GroupPartition::committed);
}

// Returns the partitions that have grown, as soon as there is one.
Result<std::vector<std::string>> watch_source(const MirrorSurvey& before,
                                              std::chrono::milliseconds time) {
    auto& source = before.source;
    const auto keys = std::views::keys(before.partitions);
    const std::vector<PartitionName> all(keys.begin(), keys.end());
    for (const auto until = source.steady() + time;; source.pause(1s)) {
        const bool is_last = source.steady() >= until;
        TRY(const auto ends, source.offsets(all, kLogEndOffset));
        std::vector<std::string> written;
        for (const auto& [name, partition] : before.partitions) {
            if (ends.at(name) != partition.sample->written_end) {
                written.push_back(to_string(name));
            }
        }
        if (is_last || !written.empty()) {
            return written;
        }
    }
}

// Returns the partitions with records in which a group of their topic has no offset.
std::vector<std::string> find_unplaced(const MirrorSurvey& survey,
                                       const GroupPositions& positions) {
    std::vector<std::string> unplaced;
    for (const auto& [group, topics] : positions) {
        for (const auto& [id, placed] : topics) {
            const auto topic = survey.topics.find(id);
            if (topic == survey.topics.end()) {
                continue;
            }
            for (const auto& name : partitions_of(topic->second.name, topic->second.partitions)) {
                const auto& sample = *survey.partitions.at(name).sample;
                if (!placed.contains(name.second) && sample.start < sample.stable) {
                    unplaced.push_back(group_in(group, name));
                }
            }
        }
    }
    return unplaced;
}

void find_uncopyable_topics(const MirrorSurvey& survey, TopicProblems& found) {
    for (const auto& name : survey.reserved) {
        if (!is_infrastructure_topic(name)) {
            found.push_back({kNameReserved,
                             "MirrorMaker cannot copy topics with these names; leave them out of "
                             "--topics, or pass --accept-loss-in TOPIC",
                             name});
        }
    }
}

}  // namespace

Result<void> Switchover::enter(Phase phase) {
    state_.phase = phase;
    return store_.store(target_, phase, target_.now());
}

Result<MirrorState> Switchover::load_unswitched() {
    TRY(auto state, store_.load(target_));
    if (state.phase != Phase::copying && state.phase != Phase::cutting_over) {
        return fail(ErrorKind::refused, "another command has switched this mirror meanwhile");
    }
    return state;
}

Result<void> Switchover::await_stopped_maker() {
    for (const auto until = target_.steady() + 2min; target_.steady() < until;) {
        TRY(const bool runs, target_.has_members(state_topic(state_.name)));
        if (!runs) {
            return {};
        }
        target_.pause(250ms);
    }
    return fail(ErrorKind::timed_out,
                "MirrorMaker has not stopped; stop `ballast mirror run`, and repeat this command");
}

Result<void> Switchover::check_accepted_topics(const MirrorCluster& source) const {
    for (const auto& name : options_.accepts_loss_in) {
        if (source.find(name) == nullptr && std::ranges::count(std::views::values(state_.topics),
                                                               name, &MirroredTopic::name) == 0) {
            return fail(ErrorKind::invalid,
                        fmt::format("--accept-loss-in: neither the source nor the mirror has a "
                                    "topic '{}'; give its name without a partition number",
                                    name));
        }
    }
    return {};
}

bool Switchover::accepts_loss_in(const std::string& topic) const {
    const guard::Effect loss{.kind = guard::EffectKind::loses_records, .object = "topic " + topic};
    guard::Consent consent{.loss = options_.accepts_loss};
    if (options_.accepts_loss_in.contains(topic)) {
        consent.effects.insert(loss.id());
    }
    return guard::check_consent({loss}, consent).has_value();
}

void Switchover::judge(const TopicProblems& found) {
    TopicProblems accepted;
    TopicProblems refused;
    for (const auto& problem : found) {
        const std::string_view code = problem.code;
        if (code != kNotCopied && code != kTopicRecreated && accepts_loss_in(problem.topic)) {
            outcome_.lost_topics.insert(problem.topic);
            accepted.push_back(problem);
        } else {
            refused.push_back(problem);
        }
    }
    add_problems(outcome_.warnings, accepted);
    add_problems(outcome_.refusals, refused);
}

// The long scans would only delay a refusal that is already certain.
Result<GroupPositions> Switchover::check_promise(MirrorSurvey& survey, const MovedGroups& moved) {
    add_problem(
        outcome_.refusals, "NOT_CAUGHT_UP",
        fmt::format("up to {} must still be copied from", counted(survey.records, "record")),
        survey.behind);
    add_problem(outcome_.refusals, "OPEN_TRANSACTION", "a transaction has not ended in",
                survey.in_transaction);
    const bool is_at_rest = outcome_.refusals.empty();
    auto found = survey.problems;
    find_shorter_retention(survey, found);
    find_missed_records(survey, moved.groups, found);
    find_uncopyable_topics(survey, found);
    TRY(const auto waiting, find_left_behind(survey, moved, found));
    add_problem(outcome_.warnings, "OTHER_MIRROR",
                "these groups also read the topics of another mirror, so start them only after its "
                "cutover",
                waiting);
    if (survey.behind.empty()) {
        TRY_VOID(find_other_ends(survey, found));
    }
    ExpiryMemory memory;
    TRY(const auto expired, find_expired_copies(survey, memory));
    for (const auto& name : expired) {
        if (!survey.partitions.at(name).topic->source.compacts) {
            found.push_back(expired_copy(name));
        }
    }
    TranslationPass pass{.scan_bytes = is_at_rest || options_.is_dry_run ? options_.scan_bytes : 0};
    TRY(auto positions, translate_groups(survey, moved.groups, pass));
    TRY_VOID(check_share_groups(survey, moved, positions, found));
    if (is_at_rest) {
        find_expired_positions(survey, positions, found);
        TRY_VOID(find_other_values(survey, expired, positions, options_.scan_bytes,
                                   options_.accepts_loss_in, found));
    } else {
        find_late_tombstones(survey, found);
    }
    judge(found);
    if (is_at_rest || options_.is_dry_run) {
        outcome_.repeats = count_repeats(survey, positions);
        count_acknowledged(survey, moved);
        add_warnings(survey, positions);
    }
    return positions;
}

void Switchover::add_warnings(const MirrorSurvey& survey, const GroupPositions& positions) {
    std::vector<std::string> uncertain;
    std::vector<std::string> overtaken;
    for_each_position(
        survey, positions,
        [&](const std::string& group, const SurveyedPartition& partition, Position position) {
            const auto subject = group_in(group, partition.name);
            if (position.source + kMostTrailingMarkers < partition.sample->start) {
                overtaken.push_back(subject);
            } else if (!position.is_exact) {
                uncertain.push_back(subject);
            }
        });
    std::vector<std::string> raised;
    for (const auto& [id, sample] : survey.samples) {
        if (sample.target.bytes > sample.source.bytes) {
            raised.push_back(fmt::format("{} (retention.bytes={})", survey.topics.at(id).name,
                                         sample.source.bytes));
        }
    }
    auto& warnings = outcome_.warnings;
    add_problem(warnings, "POSITION_UNCERTAIN", kUncertain, uncertain);
    add_problem(
        warnings, "POSITION_OVERTAKEN",
        "the source has already deleted records that these groups had not read, so they get "
        "what the target still has of them",
        overtaken);
    add_problem(warnings, "NO_POSITION",
                "these groups have no offset on the source either, so their auto.offset.reset "
                "decides where they start",
                find_unplaced(survey, positions));
    auto reserved = survey.reserved;
    std::erase_if(reserved, std::not_fn(is_infrastructure_topic));
    add_problem(warnings, kNameReserved,
                "these topics stay behind, because their names mark them as internal", reserved);
    add_problem(warnings, "RETENTION_RAISED",
                "these copies keep a higher size limit than the source's; lower it with `ballast "
                "topic alter` once their consumers have caught up",
                raised);
}

Result<PartitionOffsets> Switchover::read_target_offsets(std::int64_t which) {
    std::vector<PartitionName> all;
    for (const auto& [id, topic] : state_.topics) {
        if (copy_of(state_, target_, id) != nullptr) {
            std::ranges::move(partitions_of(topic.name, topic.partitions), std::back_inserter(all));
        }
    }
    return target_.offsets(all, which);
}

Result<void> Switchover::check_unchanged(MirrorSurvey& survey, const MovedGroups& moved) {
    TRY(const auto written, watch_source(survey, 0s));
    add_problem(outcome_.refusals, kStillWritten, "a producer has returned to", written);
    TRY(const auto later, survey.read_groups());
    if (!std::ranges::equal(moved.groups, later.groups, has_same_offsets)) {
        outcome_.refusals.push_back({kGroupActive, "a group has changed on the source meanwhile"});
    }
    return {};
}

// The source's limits may have changed since `create`, and another mirror's cutover reads the
// progress. Only `run` may begin a topic's progress.
Result<void> Switchover::store_last_survey(MirrorSurvey& survey) {
    std::vector<std::string> names;
    for (const auto& [id, topic] : survey.topics) {
        names.push_back(topic.name);
    }
    TRY(auto originals, survey.source.settings(names, std::nullopt));
    TRY(const auto defaults, target_.broker_settings(target_default_keys()));
    Records changes;
    for (const auto& [id, topic] : survey.topics) {
        auto& renewed = state_.topics.at(id);
        const auto& original = originals[topic.name];
        renewed.deferred = renew_deferred(topic, {original, defaults});
        renewed.has_append_time = original.value("message.timestamp.type") == "LogAppendTime";
        put(changes, id, renewed);
        if (store_.values().contains("progress:" + id)) {
            put(changes, id, state_.progress.at(id));
        }
    }
    return store_.write(target_, changes);
}

// Either cluster may have changed while the records were compared, or while MirrorMaker stopped.
Result<void> Switchover::switch_groups(MirrorSurvey& survey, const MovedGroups& moved,
                                       const GroupPositions& positions) {
    TRY_VOID(enter(Phase::cutting_over));
    TRY_VOID(await_stopped_maker());
    TRY_VOID(store_last_survey(survey));
    TRY_VOID(check_unchanged(survey, moved));
    TRY_VOID(check_groups(moved));
    TRY(const auto starts, read_target_offsets(kafka::kEarliestOffset));
    TRY(const auto ends, read_target_offsets(kafka::kLatestOffset));
    TopicProblems found;
    for (const auto& [name, partition] : survey.partitions) {
        if (!ends.contains(name) || ends.at(name) != partition.sample->target_end) {
            found.push_back({kCopyIncomplete, "the target was written during the cutover in",
                             name.first, to_string(name)});
        }
    }
    for_each_position(
        survey, positions,
        [&](const std::string& group, const SurveyedPartition& partition, Position position) {
            const auto start = starts.find(partition.name);
            if (start != starts.end() && position.target >= partition.sample->target_start &&
                position.target < start->second) {
                found.push_back({kPositionExpired,
                                 "the target has just deleted records that these groups have not "
                                 "read",
                                 partition.name.first, group_in(group, partition.name)});
            }
        });
    judge(found);
    if (!outcome_.refusals.empty()) {
        return {};
    }
    Records loss;
    put_lost_topics(loss, outcome_.lost_topics);
    TRY_VOID(store_.write(target_, loss));
    for (const auto& [name, topics] : positions) {
        TRY_VOID(commit_group(name, moved.share_groups.contains(name), topics, starts));
    }
    return check_unchanged(survey, moved);
}

Result<void> Switchover::restore_settings() {
    std::map<std::string, DeferredSettings> deferred;
    std::vector<std::string> names;
    std::set<std::string> keys;
    for (const auto& [id, topic] : state_.topics) {
        auto settings = deferred_settings(topic);
        if (!settings.empty() && copy_of(state_, target_, id) != nullptr) {
            std::ranges::copy(std::views::keys(settings), std::inserter(keys, keys.end()));
            names.push_back(topic.name);
            deferred[topic.name] = std::move(settings);
        }
    }
    TRY(auto present, target_.settings(names, std::vector(keys.begin(), keys.end())));
    std::vector<guard::Approved<guard::TopicChange>> changes;
    for (const auto& [name, settings] : deferred) {
        guard::TopicChange change{.topic = name, .id = target_.find(name)->id};
        // A value that somebody has changed by hand stays.
        for (const auto& [key, setting] : settings) {
            const auto& [during, after] = setting;
            if (present[name].value(key) == during && after != during &&
                (!after.empty() || present[name].own.contains(key))) {
                change.settings.push_back(
                    {key, during, after.empty() ? std::nullopt : std::optional(after)});
            }
        }
        if (!change.is_empty()) {
            TRY(auto approved, guard::approve(std::move(change), {}));
            changes.push_back(std::move(approved));
        }
    }
    return target_.alter_settings(changes);
}

Result<void> Switchover::finish(Phase phase) {
    TRY_VOID(enter(phase));
    auto restored = restore_settings();
    if (!restored) {
        restored.error().message +=
            "; the groups have their positions, and repeating the command completes the switch";
        restored.error().is_partial = true;
    }
    return restored;
}

Result<SwitchOutcome> Switchover::cut_over(MirrorCluster& source) {
    CompactedTopic offsets(state_topic(state_.name) + ".offsets");
    // Its progress is a copy, because only `run` may begin a topic's.
    auto first_state = state_;
    MirrorSurvey first(source, target_, first_state);
    TRY_VOID(first.measure(offsets, false));
    TRY_VOID(check_accepted_topics(source));
    TRY(auto moved, first.read_groups());
    TRY_VOID(check_groups(moved));
    const bool is_refused = !std::exchange(outcome_.refusals, {}).empty();
    TRY(auto written,
        watch_source(first, is_refused ? std::min(options_.quiet, 3000ms) : options_.quiet));

    TRY(state_, load_unswitched());
    MirrorSurvey survey(source, target_, state_);
    TRY_VOID(survey.measure(offsets, true));
    if (written.empty() && survey.dropped == first.dropped) {
        TRY(written, watch_source(first, 0s));
    }
    add_problem(outcome_.refusals, kStillWritten, "stop the producers of", written);
    TRY(moved, survey.read_groups());
    TRY_VOID(check_groups(moved));
    if (is_refused && outcome_.refusals.empty()) {
        outcome_.refusals.push_back({kGroupActive, "a group has only just stopped; try again"});
    }
    TRY(const auto positions, check_promise(survey, moved));
    if (options_.is_dry_run) {
        std::ranges::copy(std::views::keys(positions), std::back_inserter(outcome_.groups));
        return outcome_;
    }
    TRY_VOID(load_unswitched());
    auto done =
        outcome_.refusals.empty() ? switch_groups(survey, moved, positions) : Result<void>();
    if (done && outcome_.refusals.empty()) {
        const auto latest = load_unswitched();
        done = latest ? finish(Phase::cut_over) : std::unexpected(latest.error());
        if (done) {
            return outcome_;
        }
    }
    // If this fails too, end_abandoned_cutover() lets the mirror go on.
    if (const auto stored = store_.load(target_); stored && stored->phase == Phase::cutting_over) {
        (void)enter(Phase::copying);
    }
    TRY_VOID(done);
    return outcome_;
}

}  // namespace ballast::mirror
