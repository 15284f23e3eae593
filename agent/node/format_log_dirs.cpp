#include "agent/node/format_log_dirs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "agent/facts/log_dir.hpp"
#include "common/base/bytes.hpp"
#include "common/cluster/file_name.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/protocol_version.hpp"
#include "common/kafka/first_snapshot.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr const char* kVoters = "00000000000000000000-0000000000.checkpoint";

// Known to all of the quorum without a word between them.
kafka::Uuid first_directory(const KafkaQuorum& quorum, int controller) {
    const auto digest = sha256(fmt::format("{} controller {}", quorum.cluster_id, controller));
    kafka::Uuid id;
    std::copy_n(digest.begin(), id.bytes.size(), id.bytes.begin());
    return id;
}

Result<void> write(const fs::path& file, std::string_view content, FileCalls& calls) {
    return write_file_durably(file, content, 0600, calls);
}

// What is there of a start that was broken off is written again.
Result<void> begin_metadata(const fs::path& dir, const NodeIdentity& identity,
                            const document::Document& document, WallTime now, FileCalls& calls) {
    const auto listener = controller_listeners(document.security).front();
    std::vector<kafka::FirstVoter> voters;
    for (const auto& controller : identity.quorum.controllers) {
        voters.push_back({.id = controller.id,
                          .directory = first_directory(identity.quorum, controller.id),
                          .host = controller.address,
                          .port = listener.port});
    }
    const auto log = dir / kMetadataLog;
    TRY_VOID(make_folders(log, 0700));
    TRY_VOID(
        write(log / kVoters, kafka::first_voters(voters, std::string(listener.name), now), calls));
    return write(dir / "bootstrap.checkpoint",
                 kafka::first_features(
                     kafka::release_levels(document::minor_version(document.kafka.version)), now),
                 calls);
}

// A word of whose they are has gone, or never was there.
bool has_records(const fs::path& dir) {
    const DirFacts facts{.path = dir};
    std::error_code ignored;
    return !logs_in({&facts, 1}).empty() ||
           fs::exists(dir / kMetadataLog / "quorum-state", ignored);
}

Result<void> format_dir(const fs::path& dir, const NodeIdentity& identity, kafka::Uuid id,
                        FileCalls& calls) {
    return write(dir / file_name::kMetaProperties,
                 fmt::format("version=1\ncluster.id={}\nnode.id={}\ndirectory.id={}\n",
                             identity.quorum.cluster_id, identity.id, id.text()),
                 calls);
}

}  // namespace

Result<void> format_log_dirs(const std::vector<fs::path>& dirs, const NodeIdentity& identity,
                             const document::Document& document, WallTime now, FileCalls& calls) {
    const bool begins = identity.birth && identity.quorum.has_controller(identity.id);
    Result<void> formatted;
    std::size_t failed = 0;
    for (const auto& dir : dirs) {
        std::error_code error;
        if (fs::exists(dir / file_name::kMetaProperties, error)) {
            continue;
        }
        if (has_records(dir)) {
            return fail(
                ErrorKind::refused,
                fmt::format(
                    "{0} contains records but no {1}, which identifies their owner; restore the "
                    "file from a copy of the volume, or give the node an empty volume",
                    dir.string(), file_name::kMetaProperties),
                "NOT_FORMATTED");
        }
        const bool is_first = dir == dirs.front() && begins;
        auto one = is_first ? begin_metadata(dir, identity, document, now, calls) : Result<void>{};
        if (one) {
            one = format_dir(
                dir, identity,
                is_first ? first_directory(identity.quorum, identity.id) : kafka::Uuid::random(),
                calls);
        }
        if (!one) {  // a broker goes on without a directory that fails, as long as it has another
            formatted = std::move(one);
            ++failed;
        }
    }
    return failed == dirs.size() ? formatted : Result<void>{};
}

}  // namespace ballast::agent
