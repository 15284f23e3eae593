// The latest values of one of a mirror's own topics. All calls block.
#pragma once

#include "coordinator/mirror/mirror_cluster.hpp"

namespace ballast::mirror {

class CompactedTopic {
  public:
    // Only the first `partitions` are read. With one, all records are written to it.
    explicit CompactedTopic(std::string topic, std::int32_t partitions = 1)
        : topic_(std::move(topic)), next_(static_cast<std::size_t>(partitions)) {}

    // Reads what is new. A topic that does not exist has no values.
    Result<void> refresh(MirrorCluster& cluster);
    const Records& values() const { return values_; }
    // Writes the values that differ. Partition 0 comes last, so that it never announces what the
    // other lacks.
    Result<void> write(MirrorCluster& cluster, const Records& changes);

  private:
    std::string topic_;
    kafka::Uuid id_;
    std::vector<std::int64_t> next_;
    Records values_;

    void take(const std::string& key, std::string_view value);
};

// A mirror's state topic.
class MirrorStore : public CompactedTopic {
  public:
    enum class Scope : std::uint8_t { summary = 1, all = 2 };

    explicit MirrorStore(const std::string& name, Scope scope = Scope::all)
        : CompactedTopic(state_topic(name), static_cast<std::int32_t>(scope)), name_(name) {}

    // Errors: also those of parse_state().
    Result<MirrorState> load(MirrorCluster& target) {
        TRY_VOID(refresh(target));
        TRY(auto state, parse_state(name_, values()));
        end_abandoned_cutover(state, target.now());
        return state;
    }

    template <class... Values>
    Result<void> store(MirrorCluster& target, const Values&... values) {
        Records changes;
        put(changes, values...);
        return write(target, changes);
    }

  private:
    std::string name_;
};

}  // namespace ballast::mirror
