// Source: DescribeClusterRequest.json, UnregisterBrokerRequest.json and their responses of Kafka
// 4.4.
#include "common/kafka/broker_registrations.hpp"

#include <algorithm>
#include <utility>

#include "common/kafka/api.hpp"
#include "common/kafka/codec.hpp"
#include "common/kafka/outcomes.hpp"

namespace ballast::kafka {
namespace {

Result<bool> decode_unregistration(std::string_view body, std::string_view request,
                                   std::int16_t not_registered) {
    auto reader = begin_response(body);
    const auto [error, message] = read_outcome(reader);
    TRY_VOID(finish_response(reader, request));
    if (error == not_registered) {
        return false;
    }
    TRY_VOID(check_error(error, message));
    return true;
}

}  // namespace

std::string encode_describe_fenced_brokers() {
    constexpr std::int8_t kBrokerEndpoints = 1;
    Writer body;
    body.boolean(false);  // authorized operations
    body.int8(kBrokerEndpoints);
    body.boolean(true);  // include fenced brokers
    return finish_request(body);
}

Result<std::vector<std::int32_t>> decode_fenced_brokers(std::string_view body) {
    auto reader = begin_response(body);
    const auto error = reader.int16();
    const auto message = reader.compact_nullable_string().value_or("");
    reader.int8();            // endpoint type
    reader.compact_string();  // cluster ID
    reader.int32();           // controller
    std::vector<std::int32_t> fenced;
    for_each_struct(reader, 12, [&] {
        const auto id = reader.int32();
        reader.compact_string();         // host
        reader.int32();                  // port
        reader.compact_nullable_view();  // rack
        if (reader.boolean()) {
            fenced.push_back(id);
        }
    });
    reader.int32();  // authorized operations
    TRY_VOID(finish_response(reader, "DescribeCluster"));
    TRY_VOID(check_error(error, message));
    return fenced;
}

std::string encode_unregister_broker(std::int32_t broker) {
    Writer body;
    body.int32(broker);
    return finish_request(body);
}

Result<bool> decode_unregister_broker(std::string_view body) {
    constexpr std::int16_t kBrokerIdNotRegistered = 102;
    return decode_unregistration(body, "UnregisterBroker", kBrokerIdNotRegistered);
}

Result<bool> decode_unregister_controller(std::string_view body) {
    constexpr std::int16_t kControllerIdNotRegistered = 136;
    return decode_unregistration(body, "UnregisterController", kControllerIdNotRegistered);
}

boost::asio::awaitable<Result<std::optional<std::vector<std::int32_t>>>> ask_fenced_brokers(
    Exchange& exchange, CallLimit limit) {
    constexpr std::int16_t kListsFenced = 2;
    using Fenced = std::optional<std::vector<std::int32_t>>;
    const auto& ranges = exchange.api_versions().ranges;
    const auto range =
        std::ranges::find(ranges, std::to_underlying(ApiKey::describe_cluster), &VersionRange::key);
    if (range == ranges.end() || range->max < kListsFenced) {
        co_return Fenced{};
    }
    CO_TRY(const auto answer, co_await exchange.exchange(ApiKey::describe_cluster, kListsFenced,
                                                         encode_describe_fenced_brokers(), limit));
    CO_TRY(auto fenced, decode_fenced_brokers(answer));
    co_return Fenced{std::move(fenced)};
}

boost::asio::awaitable<Result<bool>> unregister_broker(Exchange& exchange, std::int32_t broker,
                                                       CallLimit limit) {
    return exchange.ask(ApiKey::unregister_broker, encode_unregister_broker(broker),
                        decode_unregister_broker, limit);
}

// The two requests have the same layout.
boost::asio::awaitable<Result<bool>> unregister_controller(Exchange& exchange,
                                                           std::int32_t controller,
                                                           CallLimit limit) {
    return exchange.ask(ApiKey::unregister_controller, encode_unregister_broker(controller),
                        decode_unregister_controller, limit);
}

}  // namespace ballast::kafka
