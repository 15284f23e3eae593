#include "common/kafka/broker_questions.hpp"

namespace ballast::kafka {

boost::asio::awaitable<Result<Metadata>> ask_metadata(Exchange& exchange, TopicSelection topics,
                                                      CallLimit limit) {
    CO_TRY(const auto version, exchange.version(ApiKey::metadata));
    CO_TRY(const auto body, co_await exchange.exchange(ApiKey::metadata, version,
                                                       encode_metadata(version, topics), limit));
    CO_TRY(auto metadata, decode_metadata(version, body));
    if (metadata.brokers.empty()) {  // not even itself: it would take every topic for unknown
        co_return fail(ErrorKind::refused,
                       "the broker has just started and has no cluster metadata yet");
    }
    co_return metadata;
}

boost::asio::awaitable<Result<std::vector<ResourceConfig>>> ask_configs(Exchange& exchange,
                                                                        DescribeConfigs request,
                                                                        CallLimit limit) {
    co_return co_await exchange.ask(ApiKey::describe_configs, encode_describe_configs(request),
                                    decode_describe_configs, limit);
}

}  // namespace ballast::kafka
