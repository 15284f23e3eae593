#include "coordinator/mirror/group_translation.hpp"

#include <algorithm>

namespace ballast::mirror {
namespace {

// One group in one partition.
struct Reader {
    const SurveyedPartition* partition = nullptr;
    std::string group;
    std::int64_t committed = 0;
    Translation translation = {};
};
// A request can name a partition only once, so a round has at most one reader of each.
using Round = std::vector<Reader>;

class GroupTranslator {
  public:
    GroupTranslator(MirrorSurvey& survey, TranslationPass& pass)
        : survey_(survey), pass_(pass), budget_{.shared = pass.scan_bytes} {}

    Result<GroupPositions> run(const std::vector<Group>& groups) {
        // This many partitions take a few seconds, so a pass with an end can keep to it.
        constexpr std::size_t kPartitionsInSlice = 250;
        list_readers(groups);
        const auto first = std::exchange(pass_.next, std::nullopt);
        auto at = first ? survey_.partitions.lower_bound(*first) : survey_.partitions.begin();
        while (at != survey_.partitions.end()) {
            std::vector<Round> rounds;
            for (std::size_t taken = 0;
                 at != survey_.partitions.end() && (!pass_.until || taken < kPartitionsInSlice);
                 ++at, ++taken) {
                add_to_rounds(at->second, rounds);
            }
            for (auto& round : rounds) {
                TRY_VOID(begin_round(round));
                TRY_VOID(finish_round(round));
            }
            if (at != survey_.partitions.end() && is_overdue()) {
                pass_.next = at->first;
                break;
            }
        }
        for (auto& [group, topics] : translated_) {
            std::erase_if(topics, [](const auto& entry) { return entry.second.empty(); });
        }
        return translated_;
    }

  private:
    MirrorSurvey& survey_;
    TranslationPass& pass_;
    ScanBudget budget_;
    std::map<PartitionName, std::multimap<std::int64_t, std::string>> readers_;
    GroupPositions translated_;
    bool has_outage_ = false;

    bool is_overdue() const { return pass_.until && survey_.source.steady() > *pass_.until; }

    // A position stays until its partition is translated, unless its offset is gone on the source.
    void list_readers(const std::vector<Group>& groups) {
        for (const auto& group : groups) {
            auto& stored = survey_.state.groups[group.name];
            auto& kept = translated_[group.name];
            for (const auto& id : survey_.dropped) {
                if (stored.contains(id)) {
                    kept[id] = stored[id];
                }
            }
            for (const auto& one : group.partitions) {
                const auto found = survey_.partitions.find({one.topic, one.partition});
                if (!one.committed || found == survey_.partitions.end()) {
                    continue;
                }
                readers_[found->first].emplace(*one.committed, group.name);
                const auto& id = found->second.id;
                if (stored.contains(id) && stored[id].contains(one.partition)) {
                    kept[id][one.partition] = stored[id][one.partition];
                }
            }
        }
    }

    void add_to_rounds(const SurveyedPartition& partition, std::vector<Round>& rounds) {
        const auto& readers = readers_[partition.name];
        rounds.resize(std::max(rounds.size(), readers.size()));
        auto round = rounds.begin();
        for (const auto& [committed, group] : readers) {
            (round++)->push_back({.partition = &partition, .group = group, .committed = committed});
        }
        if (const auto known = pass_.given_up.find(partition.name); known != pass_.given_up.end()) {
            std::erase_if(known->second, [&](auto offset) { return !readers.contains(offset); });
        }
    }

    Position& position_of(const Reader& reader) {
        return translated_[reader.group][reader.partition->id][reader.partition->name.second];
    }

    // Once a log has shrunk, its offsets can stand for other records than before.
    Position earlier_position(const Reader& reader) {
        return survey_.state.progress.at(reader.partition->id).doubt.empty() ? position_of(reader)
                                                                             : Position{};
    }

    bool needs_search(const Reader& reader) const {
        const auto known = pass_.given_up.find(reader.partition->name);
        return !reader.translation.position.is_exact && !(has_outage_ && is_overdue()) &&
               (known == pass_.given_up.end() || !known->second.contains(reader.committed));
    }

    // The reader keeps its safe position.
    Result<void> tolerate(const Error& error) {
        if (!pass_.until && !is_unreadable(error)) {
            return std::unexpected(error);
        }
        has_outage_ = has_outage_ || !is_unreadable(error);
        pass_.failure = error.message;
        return {};
    }

    Result<void> begin_round(Round& round) {
        PartitionOffsets from;
        for (auto& reader : round) {
            const auto logs = survey_.logs_of(*reader.partition);
            reader.translation = {safe_position(logs, reader.committed, earlier_position(reader))};
            const auto offset = std::max(reader.committed, logs.source.start);
            if (needs_search(reader) && offset < logs.source.end) {
                from[reader.partition->name] = offset;
            }
        }
        survey_.source.prefetch(from);
        for (auto& reader : round) {
            if (!needs_search(reader)) {
                continue;
            }
            const auto begun = begin_translation(survey_.logs_of(*reader.partition),
                                                 reader.committed, earlier_position(reader));
            TRY_VOID(begun ? Result<void>() : tolerate(begun.error()));
            reader.translation = begun.value_or(reader.translation);
        }
        return {};
    }

    Result<void> finish_round(const Round& round) {
        PartitionOffsets times;
        for (const auto& reader : round) {
            if (const auto& record = reader.translation.record; record && record->timestamp >= 0) {
                times[reader.partition->name] = record->timestamp;
            }
        }
        const auto found = survey_.target.offsets(times);
        TRY_VOID(found ? Result<void>() : tolerate(found.error()));
        auto at_time = found.value_or(PartitionOffsets());
        PartitionOffsets from;
        for (const auto& [partition, group, committed, translation] : round) {
            const auto time = at_time.try_emplace(partition->name, -1).first->second;
            const auto offset =
                std::max({time, translation.floor, partition->sample->target_start});
            if (translation.record && offset < partition->sample->target_end) {
                from[partition->name] = offset;
            }
        }
        survey_.target.prefetch(from);
        for (const auto& reader : round) {
            const auto& name = reader.partition->name;
            const auto& begun = reader.translation;
            const auto position = needs_search(reader)
                                      ? finish_translation(survey_.logs_of(*reader.partition),
                                                           begun, at_time[name], budget_)
                                      : begun.position;
            TRY_VOID(position ? Result<void>() : tolerate(position.error()));
            position_of(reader) = position.value_or(begun.position);
            if (found && position && begun.is_next && !position->is_exact && !has_outage_) {
                pass_.given_up[name].insert(reader.committed);
            }
        }
        return {};
    }
};

}  // namespace

Result<GroupPositions> translate_groups(MirrorSurvey& survey, const std::vector<Group>& groups,
                                        TranslationPass& pass) {
    pass.failure.clear();
    return GroupTranslator(survey, pass).run(groups);
}

std::map<std::string, std::int64_t> count_repeats(const MirrorSurvey& survey,
                                                  const GroupPositions& positions) {
    std::map<std::string, std::int64_t> repeats;
    for_each_position(
        survey, positions,
        [&](const std::string& group, const SurveyedPartition& partition, Position position) {
            const auto number = static_cast<std::size_t>(partition.name.second);
            const auto ceiling = std::min(
                {bounds_of(survey.history_of(partition.id), number, position.source).ceiling,
                 partition.sample->target_end});
            const auto first = std::max(position.target, partition.sample->target_start);
            repeats[group] += position.is_exact
                                  ? 0
                                  : std::clamp<std::int64_t>(ceiling - first, 0, position.source);
        });
    return repeats;
}

}  // namespace ballast::mirror
