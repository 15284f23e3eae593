#include "agent/node/metadata_volume.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <fstream>
#include <utility>

#include "agent/config/server_properties.hpp"
#include "agent/facts/checkpoint_files.hpp"
#include "agent/facts/log_dir.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/log_dir_record.hpp"
#include "agent/node/preparation.hpp"
#include "agent/recovery/metadata_log_damaged.hpp"
#include "common/base/base64.hpp"
#include "common/base/json.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/first_snapshot.hpp"
#include "common/kafka/metadata_copy.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;
using agent_api::LogPosition;

// It keeps a log blocked although a later recovery has a higher offset.
constexpr const char* kMissedRecoveryFile = "missed-quorum-recovery";
// In state/, it names the recovery for which an operator has accepted the loss of newer records,
// until the metadata log's directory is formatted and can name it.
constexpr const char* kAcceptedRecovery = "accepted-recovery";
constexpr const char* kReceivedLog = "received";
// Once this directory exists, it replaces the log before anything else reads or starts that.
constexpr const char* kReadyLog = "ready";
constexpr const char* kReplacedLog = "replaced";

Json::Value json_in_file(const fs::path& file) {
    return parse_json(read_file(file).value_or("")).value_or(Json::objectValue);
}

LogPosition recovery_named_in(const fs::path& folder) {
    return agent_api::read_log_position(json_in_file(folder / file_name::kQuorumRecovery))
        .value_or(LogPosition{});
}

Result<void> name_recovery_in(const fs::path& folder, LogPosition recovery, FileCalls& calls) {
    TRY_VOID(make_folders(folder, kPrivateFolder));
    return write_file_durably(folder / file_name::kQuorumRecovery, to_json(to_json_value(recovery)),
                              kPrivateFile, calls);
}

Result<void> check_file_call(const std::error_code& error, const char* verb, const fs::path& path) {
    return error ? std::unexpected(system_error(fmt::format("cannot {} {}", verb, path.string()),
                                                error.value()))
                 : Result<void>();
}

Result<bool> is_on_disk(const fs::path& path) {
    std::error_code error;
    const bool found = fs::exists(path, error);
    TRY_VOID(check_file_call(error, "access", path));
    return found;
}

Result<void> discard_folder(const fs::path& folder) {
    std::error_code error;
    fs::remove_all(folder, error);
    return check_file_call(error, "remove", folder);
}

std::map<std::string, std::int64_t> file_sizes_in(const fs::path& folder) {
    std::map<std::string, std::int64_t> sizes;
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(folder, ignored)) {
        sizes[entry.path().filename()] = static_cast<std::int64_t>(entry.file_size(ignored));
    }
    return sizes;
}

// A durable rename to the same name syncs a file and its directory.
Result<void> sync_folder_and_files(const fs::path& folder, FileCalls& calls) {
    for (const auto& [name, size] : file_sizes_in(folder)) {
        TRY_VOID(rename_durably(folder / name, folder / name, calls));
    }
    return rename_durably(folder, folder, calls);
}

// Across file systems, it leaves `from` in place and copies it by way of `partial`.
Result<void> move_or_copy_folder(const fs::path& from, const fs::path& to, const fs::path& partial,
                                 FileCalls& calls) {
    if (calls.rename(from, to) == 0) {
        return rename_durably(to, to, calls);
    }
    if (const int cause = errno; cause != EXDEV) {
        return std::unexpected(system_error("cannot move " + from.string(), cause));
    }
    TRY_VOID(discard_folder(partial));
    std::error_code error;
    fs::copy(from, partial, fs::copy_options::recursive, error);
    TRY_VOID(check_file_call(error, "copy", from));
    TRY_VOID(sync_folder_and_files(partial, calls));
    return rename_durably(partial, to, calls);
}

Result<void> swap_in_ready_log(const fs::path& work, const fs::path& log, FileCalls& calls) {
    TRY(const bool is_kept, is_on_disk(work / kReplacedLog));
    if (!is_kept) {
        TRY_VOID(make_folders(log, kPrivateFolder));
        TRY_VOID(move_or_copy_folder(log, work / kReplacedLog, work / "partial", calls));
    }
    TRY_VOID(discard_folder(log));  // Only a copy across file systems leaves something here.
    TRY_VOID(move_or_copy_folder(work / kReadyLog, log, log, calls));
    TRY(const bool was_copied, is_on_disk(work / kReadyLog));
    if (was_copied) {
        TRY_VOID(rename_durably(work / kReadyLog, work / "partial", calls));
    }
    return discard_folder(work / "partial");
}

Result<void> check_piece(const std::string& file, std::int64_t at) {
    return kafka::is_metadata_file(file) && at >= 0
               ? Result<void>()
               : fail(ErrorKind::invalid,
                      "the request must name a segment or snapshot, and a position in it");
}

Result<kafka::Uuid> parse_directory_id(std::string text) {
    std::ranges::replace(text, '-', '+');
    std::ranges::replace(text, '_', '/');
    const auto bytes = from_base64(text + "==").value_or("");
    kafka::Uuid id;
    if (bytes.size() != id.bytes.size()) {
        return fail(ErrorKind::refused, "the metadata directory has no directory ID",
                    "NOT_FORMATTED");
    }
    std::ranges::copy(bytes, id.bytes.begin());
    return id;
}

std::set<std::string> partitions_in(const fs::path& dir) {
    auto logs = logs_in(std::array{DirFacts{.path = dir}});
    std::erase_if(logs, kafka::is_canary_partition);
    return logs;
}

// A recovery raises the leader epoch of every partition to at least its own epoch.
bool was_written_since(const fs::path& partition, LogPosition recovery) {
    const auto text = read_file(partition / "leader-epoch-checkpoint").value_or("");
    return std::ranges::any_of(split(text, '\n'), [&](std::string_view line) {
        const auto words = split(line, ' ');
        return words.size() == 2 && parse_integer(words.front()).value_or(0) >= recovery.epoch;
    });
}

}  // namespace

LogPosition recorded_recovery(const NodeFolder& folders) {
    return recovery_named_in(folders.state());
}

MetadataVolume::MetadataVolume(const NodeFolder& folders, NodeIdentity identity,
                               const fs::path& log_dir, std::vector<fs::path> all_dirs,
                               FileCalls& calls)
    : identity_(std::move(identity)),
      dirs_(std::move(all_dirs)),
      state_(folders.state()),
      work_(folders.volume() / "quorum-recovery"),
      log_(log_dir / kMetadataLog),
      calls_(&calls) {}

Result<MetadataVolume> MetadataVolume::of(const NodeFolder& folders, const NodeIdentity& identity) {
    TRY(const auto document, load_accepted(folders));
    if (identity.role == Role::zookeeper || !identity_by(document, identity).has_left_zookeeper()) {
        return fail(ErrorKind::refused, identity.name + " does not run in KRaft mode",
                    "WRONG_ROLE");
    }
    const auto dirs = data_dirs(document, identity.role, paths_of(folders, identity));
    MetadataVolume volume(folders, identity, metadata_log_dir(folders, dirs), dirs);
    volume.listener_ = controller_listeners(document.security).front();
    return volume;
}

Result<bool> MetadataVolume::is_empty() const {
    return kafka::is_metadata_log_empty(log_);
}

fs::path MetadataVolume::damaged_file() const {
    using Check = std::pair<const char*, bool (*)(std::string_view)>;
    for (const auto& [name, is_whole] :
         {Check{"quorum-state", [](std::string_view text) { return parse_json(text).has_value(); }},
          Check{"leader-epoch-checkpoint", is_whole_checkpoint},
          Check{"partition.metadata", is_whole_partition_metadata}}) {
        if (const auto text = read_file(log_ / name); text && !is_whole(*text)) {
            return log_ / name;
        }
    }
    return kafka::find_damaged_metadata_file(log_);
}

LogPosition MetadataVolume::known_recovery() const {
    return std::max(
        {recovery_named_in(state_), recovery_named_in(work_ / kReadyLog), recovery_named_in(log_)});
}

Result<std::string> MetadataVolume::directory_id() const {
    const auto file = log_.parent_path() / file_name::kMetaProperties;
    auto text = read_file(file);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? std::string() : text;
    }
    auto properties = parse_properties(*text);
    if (properties["cluster.id"] != identity_.quorum.cluster_id) {
        return fail(ErrorKind::invalid, file.string() + " does not have this cluster's ID");
    }
    return properties["directory.id"];
}

Result<agent_api::MetadataLogReport> MetadataVolume::report(
    const std::set<std::int32_t>& lost) const {
    TRY_VOID(finish_install());
    TRY(auto directory, directory_id());
    TRY(auto copy, kafka::read_metadata_copy(log_));
    TRY(const bool is_blocked, is_on_disk(log_ / kMissedRecoveryFile));
    auto loss = copy.partitions.without(lost);
    const auto election = json_in_file(log_ / "quorum-state");
    agent_api::MetadataLogReport report{
        .directory = std::move(directory),
        .end = {.epoch = copy.epoch, .offset = copy.end_offset},
        .last_write_ms = copy.last_write_ms,
        .highest_epoch = std::max({std::int64_t{copy.epoch}, known_recovery().epoch,
                                   JsonView(election).integer("leaderEpoch").value_or(0)}),
        .joined_epoch = recovery_named_in(log_).epoch,
        .is_blocked = is_blocked && copy.end_offset > 0,
        .has_partitions = std::ranges::any_of(
            dirs_, [](const fs::path& dir) { return !partitions_in(dir).empty(); }),
        .files = std::move(copy.files),
        .received = file_sizes_in(work_ / kReceivedLog),
        .out_of_sync = std::move(loss.out_of_sync),
        .without_replica = std::move(loss.without_replica)};
    for (const auto& [id, voter_directory] : copy.voters) {
        report.voters[id] = voter_directory.text();
    }
    return report;
}

Result<std::string> MetadataVolume::read_piece(const std::string& file, std::int64_t at) const {
    TRY_VOID(check_piece(file, at));
    std::ifstream in(log_ / file, std::ios::binary);
    std::string bytes(agent_api::kMetadataPieceBytes, '\0');
    in.seekg(at).read(bytes.data(), std::ssize(bytes));
    if (in.gcount() == 0) {
        return fail(ErrorKind::io,
                    fmt::format("cannot read {} at byte {}", (log_ / file).string(), at));
    }
    bytes.resize(static_cast<std::size_t>(in.gcount()));
    return bytes;
}

Result<void> MetadataVolume::receive_piece(const std::string& file, std::int64_t at,
                                           std::string_view bytes) const {
    TRY_VOID(check_piece(file, at));
    const auto folder = work_ / kReceivedLog;
    TRY_VOID(make_folders(folder, kPrivateFolder));
    if (file_sizes_in(folder)[file] != at) {
        return fail(ErrorKind::refused,
                    fmt::format("the copy of {} does not end at byte {}", file, at));
    }
    std::ofstream out(folder / file, std::ios::binary | std::ios::app);
    if (!out.write(bytes.data(), std::ssize(bytes)).flush()) {
        const int cause = errno;
        return std::unexpected(system_error("cannot write " + (folder / file).string(), cause));
    }
    return {};
}

Result<void> MetadataVolume::lead(LogPosition recovery, std::int64_t last_epoch,
                                  const std::set<std::int32_t>& lost, WallTime now) const {
    TRY(const auto own, report());
    if (own.has_joined(recovery.epoch)) {
        return remember(recovery);
    }
    const LogPosition end{.epoch = last_epoch, .offset = recovery.offset};
    if (own.end > end || recovery.epoch <= last_epoch) {
        return fail(ErrorKind::refused, "the recovery is older than the metadata log");
    }
    TRY(const auto directory, parse_directory_id(own.directory));
    const auto folder = work_ / kReceivedLog;
    const auto copy = kafka::read_metadata_copy(folder);
    if (!copy || copy->voters.empty() || LogPosition{copy->epoch, copy->end_offset} != end ||
        copy->files != own.received) {
        TRY_VOID(discard_folder(folder));
        return fail(ErrorKind::io,
                    "the received metadata log is damaged or incomplete, and was discarded");
    }
    const auto segment = kafka::sole_voter_segment(
        {.id = identity_.id,
         .directory = directory,
         .host = identity_.address,
         .port = listener_.port},
        std::string(listener_.name), recovery.offset, static_cast<std::int32_t>(recovery.epoch),
        copy->partitions.recovery_records(lost, static_cast<std::int32_t>(recovery.epoch)), now);
    TRY_VOID(write_file_durably(folder / fmt::format("{:020}.log", recovery.offset), segment,
                                kPrivateFile, *calls_));
    return install_received(recovery);
}

Result<void> MetadataVolume::reset(LogPosition recovery) const {
    TRY(const auto own, report());
    if (own.has_joined(recovery.epoch) || own.files.empty()) {
        return follow(recovery);
    }
    TRY_VOID(discard_folder(work_ / kReceivedLog));
    return install_received(recovery);
}

Result<void> MetadataVolume::set_aside() const {
    TRY_VOID(discard_folder(work_ / kReceivedLog));
    return install_received(recovery_named_in(log_));
}

Result<void> MetadataVolume::rejoin(LogPosition recovery) const {
    const auto missed = missed_recovery(recovery);
    if (!missed) {
        return {};
    }
    if (*missed != recovery) {
        return fail(ErrorKind::refused, "the quorum was recovered again after this was confirmed");
    }
    TRY(const auto directory, directory_id());
    if (directory.empty()) {
        return name_recovery_in(state_ / kAcceptedRecovery, recovery, *calls_);
    }
    TRY_VOID(discard_folder(work_ / kReceivedLog));
    return install_received(recovery);
}

Result<void> MetadataVolume::follow(LogPosition recovery) const {
    TRY(const auto directory, directory_id());
    // An unformatted directory may be a missing mount, so nothing is written there.
    if (!directory.empty() && recovery_named_in(log_) < recovery) {
        (void)calls_->unlink(log_ / kMissedRecoveryFile);
        TRY_VOID(name_recovery_in(log_, recovery, *calls_));
        TRY_VOID(discard_folder(state_ / kAcceptedRecovery));
    }
    return remember(recovery);
}

Result<void> MetadataVolume::remember(LogPosition recovery) const {
    return recovery_named_in(state_) < recovery ? name_recovery_in(state_, recovery, *calls_)
                                                : Result<void>();
}

Result<void> MetadataVolume::install_received(LogPosition recovery) const {
    TRY_VOID(name_recovery_in(work_ / kReceivedLog, recovery, *calls_));
    TRY_VOID(sync_folder_and_files(work_ / kReceivedLog, *calls_));
    TRY_VOID(rename_durably(work_, work_, *calls_));
    TRY_VOID(rename_durably(work_ / kReceivedLog, work_ / kReadyLog, *calls_));
    TRY_VOID(finish_install());
    return remember(recovery);
}

Result<void> MetadataVolume::finish_install() const {
    TRY(const bool is_ready, is_on_disk(work_ / kReadyLog));
    if (is_ready) {
        TRY_VOID(swap_in_ready_log(work_, log_, *calls_));
    }
    TRY(const bool has_replaced, is_on_disk(work_ / kReplacedLog));
    for (int number = 1; has_replaced; ++number) {
        const auto kept = work_ / fmt::format("{}-{}", kReplacedLog, number);
        TRY(const bool is_taken, is_on_disk(kept));
        if (!is_taken) {
            return rename_durably(work_ / kReplacedLog, kept, *calls_);
        }
    }
    return {};
}

std::optional<MetadataVolume::FormerVote> MetadataVolume::former_vote() const {
    const auto state = json_in_file(log_ / "quorum-state");
    const JsonView election(state);
    if (election.integer("votedId") != identity_.id ||
        election.integer("leaderId") == identity_.id) {
        return std::nullopt;
    }
    // A static quorum has no voters in its log, and Kafka itself reports a log that is unreadable.
    auto own = report();
    if (!own || own->voters.empty() || own->voters[identity_.id] == own->directory) {
        return std::nullopt;
    }
    return FormerVote{election.integer("leaderEpoch").value_or(0), own->directory};
}

Result<void> MetadataVolume::set_vote_aside(const FormerVote& vote,
                                            const kafka::QuorumDescription& quorum) const {
    if (quorum.leader < 0 || quorum.leader_epoch < vote.epoch) {
        return fail(ErrorKind::refused, "the election of that vote is not known to be decided");
    }
    if (std::ranges::any_of(quorum.voters, [&](const kafka::QuorumReplica& voter) {
            return voter.id == identity_.id && voter.directory.text() == vote.directory;
        })) {
        return fail(ErrorKind::refused, "the leader lists it as a voter");
    }
    return rename_durably(log_ / "quorum-state", log_ / "former-voter.quorum-state", *calls_);
}

std::string MetadataVolume::danger_after(LogPosition recovery,
                                         const agent_api::MetadataLogReport& log) const {
    if (!log.is_blocked && log.has_joined(recovery.epoch)) {
        return {};
    }
    // Neither an old nor an empty metadata log shows which records the broker has acknowledged.
    std::vector<std::string> old_dirs;
    for (const auto& dir : dirs_) {
        const auto names = partitions_in(dir);
        if (!names.empty() && std::ranges::none_of(names, [&](const std::string& name) {
                return was_written_since(dir / name, recovery);
            })) {
            old_dirs.push_back(dir.string());
        }
    }
    if (!old_dirs.empty() &&
        !(log.is_empty() && recovery_named_in(state_ / kAcceptedRecovery) == recovery)) {
        return join(old_dirs, " and ") +
               " may hold acknowledged records that the other brokers lack; Kafka would delete "
               "them";
    }
    if (const auto voter = log.voters.find(identity_.id);
        voter != log.voters.end() && voter->second == log.directory) {
        return log_.string() + " could form a second quorum";
    }
    return log.is_blocked || log.end.offset > recovery.offset
               ? log_.string() + " has changes that the cluster lacks"
               : "";
}

std::optional<LogPosition> MetadataVolume::missed_recovery(LogPosition reported) const {
    const auto recovery = std::max(reported, known_recovery());
    if (recovery_named_in(log_).epoch >= recovery.epoch) {
        return std::nullopt;
    }
    // A log that cannot be read will be set aside, so it counts as empty.
    const auto own = report().value_or(agent_api::MetadataLogReport{});
    return danger_after(recovery, own).empty() ? std::nullopt : std::optional(recovery);
}

Result<void> MetadataVolume::check_start(LogPosition reported) const {
    TRY_VOID(finish_install());
    const auto recovery = std::max(reported, known_recovery());
    if (recovery_named_in(log_).epoch >= recovery.epoch) {
        return {};
    }
    if (const auto file = damaged_file(); !file.empty()) {
        (void)remember(recovery);
        return fail(ErrorKind::refused, metadata_damage_in_words(file), kMetadataDamageCode);
    }
    TRY(const auto own, report());
    const auto danger = danger_after(recovery, own);
    // A full disk must not change the verdict, so these writes may fail.
    if (danger.empty()) {
        (void)follow(recovery);
        return {};
    }
    (void)remember(recovery);
    (void)update_file_durably(log_ / kMissedRecoveryFile, "", kPrivateFile, *calls_);
    return fail(ErrorKind::refused,
                "the KRaft quorum was recovered without this disk, and " + danger,
                "QUORUM_RECOVERED");
}

Result<void> MetadataVolume::check_unconfirmed(LogPosition recovery) const {
    if (recovery <= known_recovery()) {
        return {};
    }
    TRY(const auto own, report());
    return danger_after(recovery, own).empty()
               ? Result<void>()
               : fail(ErrorKind::refused,
                      "the coordinator has recorded a recovery of the KRaft quorum without this "
                      "disk; start a node that took part in it",
                      "RECOVERY_UNCONFIRMED");
}

}  // namespace ballast::agent
