#include "agent/symptoms/write_rates.hpp"

#include <algorithm>

namespace ballast::agent {

void WriteRates::add(std::vector<agent_api::TopicWrites> topics, SteadyTime now,
                     agent_api::ClientTraffic& traffic) {
    using agent_api::TopicWrites;
    constexpr std::chrono::seconds kBetweenSamples{10};
    if (samples_.empty() || now - samples_.back().at >= kBetweenSamples) {
        auto& sample = samples_.emplace_back(Sample{.at = now});
        for (const auto& topic : topics) {
            sample.requests[topic.topic] = topic.requests;
        }
    }
    if (samples_.size() > 3) {
        samples_.pop_front();
    }
    const auto& oldest = samples_.front();
    const auto span = std::chrono::duration<double>(now - oldest.at).count();
    for (auto& topic : topics) {
        const auto known = oldest.requests.find(topic.topic);
        const auto before =
            known == oldest.requests.end() || known->second > topic.requests ? 0 : known->second;
        topic.request_rate = span > 0 ? static_cast<double>(topic.requests - before) / span : 0;
    }
    std::erase_if(topics, [](const TopicWrites& topic) { return topic.requests == 0; });
    std::ranges::sort(topics, std::greater(), &TopicWrites::request_rate);
    traffic.is_complete = topics.size() <= agent_api::kMostWrittenTopics ||
                          (span > 0 && topics[agent_api::kMostWrittenTopics].request_rate == 0);
    topics.resize(std::min(topics.size(), agent_api::kMostWrittenTopics));
    std::ranges::sort(topics, {}, &TopicWrites::topic);
    traffic.topics = std::move(topics);
}

}  // namespace ballast::agent
