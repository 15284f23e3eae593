#include "coordinator/direct/broker_version.hpp"

#include <algorithm>

#include "common/document/protocol_version.hpp"
#include "common/kafka/broker_questions.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<Result<std::string>> read_broker_version(kafka::Exchange& exchange,
                                                                std::int32_t id,
                                                                kafka::CallLimit limit) {
    if (exchange.version(kafka::ApiKey::describe_quorum)) {
        co_return kafka::release_of(exchange.api_versions().supported);
    }
    // With ZooKeeper, the default of the protocol version is the release, also while it is pinned.
    kafka::DescribeConfigs request{
        .resources = {{.resource = {kafka::ResourceType::broker, std::to_string(id)},
                       .keys = std::vector<std::string>{document::kProtocolKey}}},
        .synonyms = true};
    CO_TRY(const auto configs, co_await kafka::ask_configs(exchange, std::move(request), limit));
    for (const auto& config : configs) {
        CO_TRY_VOID(kafka::check_error(config.error, config.message));
        for (const auto& entry : config.entries) {
            const auto found = std::ranges::find(entry.synonyms, kafka::ConfigSource::built_in,
                                                 &kafka::ConfigSynonym::source);
            if (found != entry.synonyms.end()) {
                co_return document::minor_version(found->value.value_or(""));
            }
        }
    }
    co_return "";
}

}  // namespace ballast::coordinator
