#include "coordinator/agents/min_isr_cache.hpp"

#include <algorithm>
#include <limits>

#include "common/base/text.hpp"
#include "coordinator/model/partition_table.hpp"

namespace ballast::coordinator {
namespace {

// What a topic has not of its own is the answering broker's, and may be another one's elsewhere.
bool is_its_own(const kafka::ResourceConfig& topic) {
    return std::ranges::any_of(topic.entries, [](const auto& entry) {
        return entry.name == kMinIsrKey && entry.source == kafka::ConfigSource::topic;
    });
}

}  // namespace

std::optional<std::int16_t> min_isr_in(const kafka::ResourceConfig& config) {
    if (config.error != 0) {
        return std::nullopt;
    }
    for (const auto& entry : config.entries) {
        const auto number =
            entry.name == kMinIsrKey && entry.value ? parse_integer(*entry.value) : std::nullopt;
        if (number && *number >= 1 && *number <= std::numeric_limits<std::int16_t>::max()) {
            return static_cast<std::int16_t>(*number);
        }
    }
    return std::nullopt;
}

void MinIsrCache::see(const std::string& topic, const kafka::Uuid& id) {
    auto& entry = topics_[topic];
    if (entry.id != id) {
        entry = {.id = id};
    }
    entry.round = round_;
}

void MinIsrCache::end() {
    std::erase_if(topics_, [this](const auto& topic) { return topic.second.round != round_; });
}

std::vector<std::string> MinIsrCache::unknown(SteadyTime now, std::size_t most) const {
    std::vector<std::string> names;
    for (auto at = topics_.begin(); at != topics_.end() && names.size() < most; ++at) {
        if (!is_known(at->second, now)) {
            names.push_back(at->first);
        }
    }
    return names;
}

std::vector<std::string> MinIsrCache::due(SteadyTime now, std::size_t most) {
    std::vector<std::string> names;
    auto at = topics_.upper_bound(last_due_);
    for (std::size_t seen = 0; seen < topics_.size() && names.size() < most; ++seen, ++at) {
        if (at == topics_.end()) {
            at = topics_.begin();
        }
        if (at->second.read && now - *at->second.read >= times_.again) {
            names.push_back(at->first);
        }
    }
    if (!names.empty()) {
        last_due_ = names.back();
    }
    return names;
}

void MinIsrCache::learn(std::span<const kafka::ResourceConfig> answer, SteadyTime asked) {
    for (const auto& config : answer) {
        const auto value = min_isr_in(config);
        const auto topic = topics_.find(config.resource.name);
        if (value && topic != topics_.end()) {
            topic->second.value = is_its_own(config) ? *value : kOfTheLeader;
            topic->second.read = asked;
        }
    }
}

std::optional<std::int16_t> MinIsrCache::find(const std::string& topic, SteadyTime now) const {
    const auto found = topics_.find(topic);
    if (found == topics_.end() || !is_known(found->second, now)) {
        return std::nullopt;
    }
    return found->second.value;
}

kafka::DescribeConfigs request_for(std::span<const std::string> topics) {
    kafka::DescribeConfigs request;
    for (const auto& topic : topics) {
        request.resources.push_back({.resource = {kafka::ResourceType::topic, topic},
                                     .keys = std::vector<std::string>{kMinIsrKey}});
    }
    return request;
}

}  // namespace ballast::coordinator
