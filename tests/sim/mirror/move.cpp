#include "tests/sim/mirror/move.hpp"

#include <fmt/format.h>

#include <ranges>

#include "coordinator/mirror/maker_settings.hpp"

namespace ballast::mirror {
namespace {

using namespace std::chrono_literals;
using Side = MirrorCluster::Side;

constexpr Millis kSecond = 1000;
constexpr std::int64_t kSegmentBytes = 200;
constexpr std::int32_t kMinIsr = 2;

std::map<std::string, ModelRecord> last_records(const std::vector<ModelRecord>& records) {
    std::map<std::string, ModelRecord> last;
    for (const auto& record : records) {
        if (!record.is_aborted) {
            last[record.key] = record;
        }
    }
    return last;
}

bool has_origin(std::span<const ModelRecord> records, std::int64_t origin) {
    return std::ranges::count(records, origin, &ModelRecord::origin) > 0;
}

}  // namespace

MoveFaults MoveFaults::pick(sim::Random& random) {
    const auto often = [&] { return random.chance(40); };
    const auto seldom = [&] { return random.chance(15); };
    return {often(),  often(),  seldom(), often(),  often(),  often(), often(), seldom(),
            seldom(), seldom(), often(),  seldom(), seldom(), often(), seldom()};
}

Move::Move(std::uint64_t seed, MoveFaults faults, std::int32_t partitions)
    : random_(seed), faults_(faults) {
    clock.advance = [this](Millis time) { advance(time); };
    create_topics(partitions);
    create_mirror();
    source.quota = faults_.quota ? 20 : 0;
    for (const auto& name : mirrored_) {
        for (const auto* const group : {"billing", "audit"}) {
            if (random_.chance(80)) {
                source.groups[group][name] = random_.between(0, source.log(name).end);
            }
            if (faults_.rehearsal) {
                target.groups[group][name] = random_.between(0, 50);
            }
        }
    }
    source.groups["billing"][{kLeftBehindTopic, 0}] = 0;
    target.supports_share_groups = !faults_.old_target;
    for (const auto& name : faults_.share_group ? mirrored_ : std::vector<PartitionName>()) {
        source.share_groups.insert(kSharingGroup);
        source.groups[kSharingGroup][name] = random_.between(0, source.log(name).end);
    }
}

void Move::create_topics(std::int32_t partitions) {
    const auto tombstones = faults_.short_tombstones ? "15000" : "86400000";
    const std::map<std::string, Settings> all{
        {"events", {{"cleanup.policy", "delete"}, {"retention.ms", "150000"}}},
        {"limited", {{"cleanup.policy", "delete"}, {"retention.bytes", "600"}}},
        {"table", {{"cleanup.policy", "compact"}}},
        {"windows", {{"cleanup.policy", "compact,delete"}, {"retention.ms", "150000"}}},
        {kLeftBehindTopic, {{"cleanup.policy", "delete"}}}};
    for (auto [name, settings] : all) {
        settings["delete.retention.ms"] = tombstones;
        settings["segment.bytes"] = std::to_string(kSegmentBytes);
        settings["max.message.bytes"] = "1048588";
        settings[kMinIsrKey] = std::to_string(kMinIsr);
        const auto count = name == kLeftBehindTopic ? 1 : partitions;
        source.add_topic(name, count, settings);
        for (const auto& partition : partitions_of(name, count)) {
            for (auto age = random_.between(0, partitions > 2 ? 5 : 60); age > 0; --age) {
                produce(partition, clock.now - 2 * kSecond * age);
            }
            if (name != kLeftBehindTopic) {
                mirrored_.push_back(partition);
            }
        }
    }
}

void Move::create_mirror() {
    target.add_topic(state_topic(kName), 2, {});
    target.add_topic(state_topic(kName) + ".offsets", 1, {});
    Records records;
    put(records, Definition{"old:9092", source.id, "events,limited,table,windows", ".*"});
    for (const auto& [name, topic] : source.topics) {
        if (name == kLeftBehindTopic) {
            continue;
        }
        auto copy = plan_copy({.source = topic.settings, .codec = kafka::Codec::gzip});
        if (faults_.other_target_settings && random_.chance(40)) {
            const std::array<Settings::value_type, 4> others{{{"cleanup.policy", "compact"},
                                                              {"retention.ms", "60000"},
                                                              {"retention.bytes", "300"},
                                                              {"delete.retention.ms", "1000"}}};
            const auto& [key, value] = others.at(random_.below(others.size()));
            copy.created[key] = value;
        }
        const auto count = static_cast<std::int32_t>(topic.logs.size());
        put(records, target.add_topic(name, count, copy.created).id.text(),
            MirroredTopic{.name = name,
                          .source_id = topic.id.text(),
                          .partitions = count,
                          .is_created = true,
                          .deferred = copy.deferred});
    }
    for (const auto& [key, value] : records) {
        target.log({state_topic(kName), partition_of_key(key)})
            .append({.key = key, .value = value});
    }
}

void Move::advance(Millis time) {
    for (const auto until = clock.now + time; clock.now < until;) {
        clock.now = std::max(clock.now, std::min(until, next_tick_));
        if (clock.now >= next_tick_) {
            next_tick_ = clock.now + kSecond;
            tick();
        }
    }
}

// A reading runs inside whatever waits, so that it interleaves with a cutover.
void Move::tick() {
    for (const auto& [name, truth] : truths_) {
        if (faults_.shrinking_isrs) {
            change_isr(name);
        }
        if (is_working_ && random_.chance(60)) {
            produce(name, clock.now - (faults_.odd_records ? clock.now % 5000 : 0));
        }
    }
    if (is_working_) {
        consume();
    }
    copy();
    clean(source);
    clean(target);
    if (is_reading_ || clock.now < next_reading_) {
        return;
    }
    next_reading_ = clock.now + 10 * kSecond;
    if (faults_.stopped_run && is_working_ && random_.chance(15)) {
        stop_copier(random_.chance(50));
        next_reading_ += random_.between(10, 120) * kSecond;
        return;
    }
    is_reading_ = true;
    (void)take_reading();  // `run` logs a failure, and tries again.
    is_reading_ = false;
}

void Move::produce(const PartitionName& name, Millis timestamp) {
    auto& log = source.log(name);
    const bool is_odd = faults_.odd_records;
    ModelRecord record{.timestamp = is_odd && random_.chance(2) ? timestamp + 3'600'000 : timestamp,
                       .key = std::to_string(random_.below(random_.chance(50) ? 3 : 40)),
                       .value = std::to_string(is_odd ? random_.between(0, 1) : log.end),
                       .is_aborted = random_.chance(5)};
    if (random_.chance(25)) {
        record.value.reset();
    }
    if (log.in_sync >= kMinIsr) {
        replicate(name, std::move(record));
    } else {
        record.is_aborted = false;  // A transaction needs acks=all.
        log.unreplicated.push_back(std::move(record));
    }
}

void Move::replicate(const PartitionName& name, ModelRecord record) {
    auto& log = source.log(name);
    record.origin = log.end;
    log.append(record);
    truths_[name].written.push_back(log.records.back());
    log.end += record.is_aborted ? 1 : 0;  // The marker takes an offset.
}

void Move::restore_isr(const PartitionName& name) {
    auto& log = source.log(name);
    log.in_sync = 3;
    for (auto& record : std::exchange(log.unreplicated, {})) {
        replicate(name, std::move(record));
    }
}

void Move::change_isr(const PartitionName& name) {
    auto& log = source.log(name);
    if (random_.below(300) == 0) {
        log.in_sync = static_cast<std::int32_t>(random_.between(1, 2));
    } else if (random_.chance(2)) {
        restore_isr(name);
    }
}

void Move::consume() {
    for (auto& [group, offsets] : source.groups) {
        for (auto& [name, offset] : offsets) {
            const bool is_slow = name.first == kLeftBehindTopic
                                     ? faults_.backlog_left_behind
                                     : faults_.slow_groups && group == "audit";
            const auto end = source.log(name).end;
            const auto lag = name.first == kLeftBehindTopic ? 0 : random_.between(0, 8);
            offset = is_slow ? std::min(end, offset + (random_.chance(35) ? 1 : 0))
                             : std::max(offset, end - lag);
        }
    }
}

void Move::copy() {
    if (!copies() || is_copier_stuck) {
        return;
    }
    for (const auto& name : mirrored_) {
        auto& truth = truths_[name];
        const bool is_gzip =
            target.topics.at(name.first).settings.value("compression.type") == "gzip";
        auto left = faults_.slow_copier ? random_.between(0, is_working_ ? 1 : 6) : 50;
        for (auto record : source.log(name).from(truth.next)) {
            if (!record.is_aborted && left-- <= 0) {
                break;
            }
            if (!record.is_aborted) {
                truth.next = record.offset + 1;
                truth.copied.insert(record.origin);
                record.stored_bytes = is_gzip ? 11 : 30;
                record.horizon = 0;
                target.log(name).append(record);
            }
        }
    }
    if (faults_.crashing_copier && random_.chance(4)) {
        stop_copier(false);
    } else if (random_.chance(faults_.crashing_copier ? 15 : 60)) {
        store_positions();
    }
}

void Move::store_positions() {
    for (const auto& name : mirrored_) {
        if (auto& truth = truths_[name]; std::exchange(truth.stored, truth.next) != truth.next) {
            target.log({state_topic(kName) + ".offsets", 0})
                .append({.key = position_key(name.first, name.second),
                         .value = fmt::format(R"({{"offset":{}}})", truth.next - 1)});
        }
    }
}

void Move::stop_copier(bool stores_positions) {
    if (stores_positions) {
        store_positions();
    }
    for (auto& [name, truth] : truths_) {
        truth.next = truth.stored;
    }
    target.active_groups.erase(state_topic(kName));
}

void Move::clean(ModelCluster& cluster) {
    for (const auto& name : mirrored_) {
        auto& log = cluster.log(name);
        if (faults_.moving_leaders && random_.below(400) == 0) {
            log.leader = (log.leader + 1) % cluster.brokers;
        }
        if (faults_.deletes_records && is_working_ && name.first != "table" &&
            random_.below(500) == 0) {
            log.trim(random_.between(log.start, log.end));
        }
        if (!random_.chance(12)) {
            continue;
        }
        const auto before = log.records;
        const auto cleanup = cleanup_of(cluster.topics.at(name.first).settings);
        log.apply_retention(cleanup, kSegmentBytes, clock.now, random_);
        if (cleanup.compacts) {
            log.compact(cleanup.tombstone_ms, clock.now, random_);
        }
        for (const auto& record : &cluster == &target ? std::span(before) : log.from(log.end)) {
            const auto rest = log.from(record.offset);
            if (rest.empty() || rest.front().offset != record.offset) {
                truths_[name].cleaned[record.origin] = clock.now;
            }
        }
    }
}

// These are the steps of `mirror run`.
Result<void> Move::take_reading() {
    auto from = open_model(source, clock, run_traffic, Side::source, {3s, 5s});
    auto to = open_model(target, clock, run_traffic, Side::target, {3s, 5s});
    TRY(auto state, store_.load(to));
    if (state.phase != Phase::copying) {
        stop_copier(true);
        return {};
    }
    MirrorSurvey survey(from, to, state);
    TRY_VOID(survey.measure(offsets_, false, &searches_));
    TRY_VOID(monitor_.record(survey));
    for (const auto& [name, partition] : survey.partitions) {
        auto& first = truths_[name].first_owed;
        first = first < 0 ? partition.sample->start : first;
    }
    target.active_groups.insert(state_topic(kName));
    monitor_.review(survey);
    state.reading.written = clock.now;
    return store_.store(to, state.reading);
}

void Move::work(Millis time) {
    is_working_ = true;
    wait(time);
    consume();
    is_working_ = false;
}

void Move::wait_until_copied() {
    const auto is_copied = [&](const PartitionName& name) {
        return std::ranges::all_of(source.log(name).from(truths_[name].stored),
                                   &ModelRecord::is_aborted);
    };
    for (int i = 0; i < 300 && !std::ranges::all_of(mirrored_, is_copied); ++i) {
        wait(kSecond);
    }
}

MirrorState Move::state() {
    Traffic traffic;
    auto to = open_model(target, clock, traffic, Side::target, kSwitchPatience);
    return MirrorStore(kName).load(to).value();
}

Result<SwitchOutcome> Move::cut_over(Traffic& traffic, SwitchOptions options) {
    options.quiet = 5s;
    options.overwrites_offsets = faults_.rehearsal;
    auto from = open_model(source, clock, traffic, Side::source, kSwitchPatience);
    auto to = open_model(target, clock, traffic, Side::target, kSwitchPatience);
    MirrorStore store(kName);
    TRY(auto state, store.load(to));
    Switchover switchover(state, store, to, options);
    if (state.phase == Phase::cut_over) {
        TRY_VOID(to.read_topics({.all = true, .names = {}}));
        TRY_VOID(switchover.restore_settings());
        return switchover.check_late_writes(from);
    }
    cutover_began_ = clock.now;
    auto outcome = switchover.cut_over(from);
    last_start_request_ = traffic.last_start_request;
    return outcome;
}

Result<SwitchOutcome> Move::fail_over() {
    Traffic traffic;
    auto to = open_model(target, clock, traffic, Side::target, kSwitchPatience);
    MirrorStore store(kName);
    TRY(auto state, store.load(to));
    const SwitchOptions options{.accepts_loss = true};
    return Switchover(state, store, to, options).fail_over();
}

// Nothing can keep a cluster from cleaning up right after a check, or after the cutover.
std::string Move::check_group(const std::string& group, const PartitionName& name,
                              std::int64_t committed) {
    auto& truth = truths_[name];
    const bool is_moved = name.first != kLeftBehindTopic;
    const auto given = target.groups[group].find(name);
    const auto readable =
        given == target.groups[group].end() || given->second < 0 ||
                source.share_groups.contains(group) != target.share_groups.contains(group)
            ? std::span<const ModelRecord>()
            : target.log(name).from(given->second);
    const bool compacts = cleanup_of(source.topics.at(name.first).settings).compacts;
    auto last = last_records(truth.written);
    for (const auto& record : truth.written) {
        const bool is_kept = has_origin(source.log(name).records, record.origin);
        const bool was_overtaken = is_moved && !truth.copied.contains(record.origin) &&
                                   record.origin >= truth.first_owed && !compacts;
        const bool is_owed = record.origin >= committed && !record.is_aborted &&
                             (is_kept || was_overtaken) &&
                             (!compacts || last[record.key].origin == record.origin);
        const auto checked = compacts && !record.value ? cutover_began_ : last_start_request_ - 100;
        if (is_owed && !has_origin(readable, record.origin) &&
            (!truth.cleaned.contains(record.origin) || truth.cleaned[record.origin] < checked)) {
            return fmt::format("{} cannot read offset {} of {}", group, record.origin,
                               to_string(name));
        }
    }
    return {};
}

// The clusters apply their retention at different moments.
std::string Move::check_keys(const PartitionName& name) {
    const auto kept = cleanup_of(source.topics.at(name.first).settings).ms;
    auto originals = last_records(source.log(name).records);
    auto copies = last_records(target.log(name).records);
    for (const auto& [key, last] : last_records(truths_[name].written)) {
        const bool has_expired = clock.now - last.timestamp > kept ||
                                 (last.origin < source.log(name).start &&
                                  (!copies.contains(key) || copies[key].origin == last.origin));
        const auto& cleaned = truths_[name].cleaned;
        const bool is_just_cleaned = cleaned.contains(last.origin) &&
                                     cleaned.at(last.origin) >= cutover_began_ && last.value;
        if (!has_expired && !is_just_cleaned && originals[key].value != copies[key].value) {
            return fmt::format("the key {} of {} has another last value", key, to_string(name));
        }
    }
    return {};
}

std::string Move::broken_promise() {
    for (const auto& [name, truth] : truths_) {
        restore_isr(name);
    }
    std::string broken;
    for (const auto& [group, offsets] : source.groups) {
        if (std::ranges::none_of(mirrored_, [&](auto& name) { return offsets.contains(name); })) {
            continue;
        }
        for (const auto& [name, committed] : offsets) {
            broken = broken.empty() ? check_group(group, name, committed) : broken;
        }
        for (const auto& [name, offset] : target.groups[group]) {
            if (offset >= 0 && !offsets.contains(name)) {
                return fmt::format("{} skips the start of {}", group, to_string(name));
            }
        }
    }
    for (const auto& name : mirrored_) {
        if (broken.empty() && cleanup_of(source.topics.at(name.first).settings).compacts) {
            broken = check_keys(name);
        }
    }
    return broken;
}

}  // namespace ballast::mirror
