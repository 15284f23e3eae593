// Whatever may stand in a controller's log after a crash or on a bad disk: one record batch.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <sstream>
#include <string_view>

#include "common/kafka/broker_fence.hpp"
#include "common/kafka/end_quorum_epoch.hpp"
#include "common/kafka/metadata_copy.hpp"
#include "common/kafka/partition_epochs.hpp"
#include "common/kafka/segment_check.hpp"
#include "common/kafka/stored_metadata.hpp"
#include "common/kafka/stored_scram.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view batch(reinterpret_cast<const char*>(data), size);
    ballast::kafka::StoredMetadata stored;
    static_cast<void>(stored.apply(batch));
    ballast::kafka::StoredScram scram;
    static_cast<void>(ballast::kafka::apply_scram_batch(scram.records, batch, 0));
    static_cast<void>(ballast::kafka::find_registration(batch, 0));
    static_cast<void>(ballast::kafka::decode_end_quorum_epoch(batch));
    static_cast<void>(ballast::kafka::decode_fence_broker(batch));
    std::istringstream segment{std::string(batch)};
    if (ballast::kafka::check_segment(segment, {}, std::ssize(batch)).position >
        std::ssize(batch)) {
        std::abort();
    }
    ballast::kafka::MetadataCopy copy;
    static_cast<void>(copy.apply(batch));
    static_cast<void>(copy.partitions.without({0, 1}));
    static_cast<void>(copy.partitions.recovery_records({0, 1}, 1));
    ballast::kafka::PartitionEpochs epochs;
    static_cast<void>(ballast::kafka::BatchStart::read(batch));
    if (epochs.apply(batch) && epochs.by_topic().size() > size) {
        std::abort();
    }
    return 0;
}
