#include "coordinator/cli/config/feature_command.hpp"

#include <fmt/format.h>

#include "common/document/protocol_version.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"

namespace ballast::cli {
namespace {

namespace net = boost::asio;
using FeatureLevels = std::vector<kafka::FeatureLevel>;

net::awaitable<Result<FeatureLevels>> ask_levels(kafka::Exchange& exchange,
                                                 kafka::CallLimit /*limit*/) {
    co_return exchange.api_versions().features;
}

net::awaitable<Result<void>> raise_level(kafka::Exchange& exchange, kafka::CallLimit limit,
                                         kafka::FeatureLevel feature) {
    CO_TRY(const auto answer,
           co_await exchange.exchange(kafka::ApiKey::update_features, 1,
                                      kafka::encode_raise_feature(feature, limit.time), limit));
    co_return kafka::decode_update_features(answer);
}

// It might be the way back to the older version.
Result<void> check_no_operation(const ClusterChoice& choice) {
    TRY(const auto active, active_operation(choice));
    if (!active.empty()) {
        return fail(ErrorKind::refused, active +
                                            " is still in progress; finalize the upgrade when it "
                                            "has finished (`ballast operations watch`)");
    }
    return {};
}

}  // namespace

Result<void> raise_features(const FinalizeOptions& options, const document::Document& present,
                            const ClusterChoice& choice, Terminal& terminal) {
    terminal.result()["changes"] = Json::arrayValue;
    TRY_VOID(check_no_operation(choice));
    TRY(const auto levels, ask_any_broker<FeatureLevels>(choice, ask_levels));
    const auto minor = document::minor_version(present.kafka.version);
    const auto higher = kafka::levels_above(kafka::release_levels(minor), levels);
    if (higher.empty()) {
        terminal.write(fmt::format("all feature levels are already those of Kafka {}\n", minor));
    }
    for (const auto& feature : higher) {
        if (feature.name == kafka::kEligibleLeaders && !options.eligible_leaders) {
            terminal.write(fmt::format("{} stays disabled; add --eligible-leaders to enable it\n",
                                       feature.name));
            continue;
        }
        const auto raise = [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return raise_level(exchange, limit, feature);
        };
        if (const auto raised =
                options.dry_run ? Result<void>() : ask_any_broker<void>(choice, raise);
            !raised) {
            return std::unexpected(in_context(raised.error(), feature.name));
        }
        Json::Value change;
        change["key"] = feature.name;
        change["old"] = kafka::level_of(levels, feature.name);
        change["new"] = feature.level;
        terminal.result()["changes"].append(change);
        terminal.write(fmt::format("{}: {} -> {}{}\n", feature.name,
                                   kafka::level_of(levels, feature.name), feature.level,
                                   options.dry_run ? " (dry run)" : ""));
    }
    if (!options.dry_run && !terminal.result()["changes"].empty()) {
        terminal.write(kUpgradeIsFinal);
    }
    return {};
}

}  // namespace ballast::cli
