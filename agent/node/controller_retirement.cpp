#include "agent/node/controller_retirement.hpp"

#include "common/cluster/partition_name.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr const char* kRetired = "retired";

}  // namespace

Result<kafka::EpochsByTopic> retire_controller(const NodeFolder& folders, const fs::path& log_dir,
                                               FileCalls& calls) {
    TRY_VOID(write_file_durably(folders.state() / kRetired, "", kPrivateFile, calls));
    kafka::PartitionEpochs epochs;
    TRY_VOID(kafka::replay_metadata_log(
        log_dir / kMetadataLog,
        [&](kafka::BatchStart /*start*/, std::string_view batch) { return epochs.apply(batch); }));
    return epochs.by_topic();
}

Result<void> check_not_retired(const NodeFolder& folders) {
    std::error_code error;
    if (!fs::exists(folders.state() / kRetired, error)) {
        return {};
    }
    return fail(ErrorKind::refused,
                "the controller's volume belongs to a migration that was rolled back; a new "
                "migration needs an empty volume",
                "CONTROLLER_RETIRED");
}

}  // namespace ballast::agent
