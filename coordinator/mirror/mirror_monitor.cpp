#include "coordinator/mirror/mirror_monitor.hpp"

namespace ballast::mirror {

Result<void> MirrorMonitor::record(MirrorSurvey& survey) {
    auto& state = survey.state;
    Records changes;
    for (const auto& [id, topic] : state.topics) {
        if (const auto progress = state.progress.find(id); progress != state.progress.end()) {
            put(changes, id, progress->second);
        }
    }
    for (const auto& [id, sample] : survey.samples) {
        extend_history(state.history[id], sample.partitions, state.progress[id], survey.began);
        put(changes, id, state.history[id], store_.values());
    }
    TRY_VOID(store_.write(survey.target, changes));
    auto& reading = state.reading;
    reading.measured = survey.began;
    reading.records = survey.records;
    reading.seconds = survey.seconds;
    auto found = survey.problems;
    find_late_tombstones(survey, found);
    find_shorter_retention(survey, found);
    reading.problems.clear();
    add_problems(reading.problems, found);
    return {};
}

Result<void> MirrorMonitor::store_positions(MirrorSurvey& survey) {
    TRY(const auto moved, survey.read_groups());
    missed_.clear();
    find_missed_records(survey, moved.groups, missed_);
    TRY(const auto positions, translate_groups(survey, moved.groups, pass_));
    Records changes;
    put_positions(changes, positions, moved.share_groups, survey.state.groups);
    return store_.write(survey.target, changes);
}

Result<void> MirrorMonitor::check_copies(MirrorSurvey& survey) {
    TRY(const auto expired, find_expired_copies(survey, expiry_));
    expired_.clear();
    for (const auto& name : expired) {
        const auto& topic = *survey.partitions.at(name).topic;
        if (!topic.target.compacts || topic.target.bytes != kUnlimited) {
            expired_.push_back(expired_copy(name));
        }
    }
    return {};
}

void MirrorMonitor::review(MirrorSurvey& survey) {
    auto& reading = survey.state.reading;
    if (const auto began = survey.source.steady(); began >= next_review_) {
        pass_began_ = pass_.next ? pass_began_ : survey.began;
        pass_.until = began + std::chrono::seconds{10};
        const auto stored = store_positions(survey);
        const auto checked = check_copies(survey);
        failure_ = !stored                  ? stored.error().message
                   : !pass_.failure.empty() ? pass_.failure
                   : checked                ? ""
                                            : checked.error().message;
        reading.translated = stored && !pass_.next ? pass_began_ : reading.translated;
        next_review_ = began + 3 * (survey.source.steady() - began);
    }
    add_problems(reading.problems, missed_);
    add_problems(reading.problems, expired_);
    if (!failure_.empty() && !is_recent(reading.translated, survey.began)) {
        reading.problems.push_back({kPositionsOld, failure_});
    }
}

}  // namespace ballast::mirror
