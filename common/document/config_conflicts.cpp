#include "common/document/config_conflicts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/config_values.hpp"

namespace ballast::document {
namespace {

// The first setting must not be above the second.
struct OrderedSettings {
    std::string_view lower;
    std::optional<std::int64_t> lower_default;  // Without one, only a given value is compared.
    std::string_view upper;
    std::int64_t upper_default;
    std::string_view harm;
    bool upper_can_be_off = false;  // by a value below 1
};
constexpr std::string_view kNoStart = "a broker does not start";  // KafkaConfig.validateValues
constexpr auto kOrderedSettings = std::to_array<OrderedSettings>({
    {"replica.fetch.wait.max.ms", 500, "replica.socket.timeout.ms", 30'000, kNoStart},
    {"replica.fetch.wait.max.ms", 500, "replica.lag.time.max.ms", 30'000, kNoStart},
    {kRequestLimitKey, kDefaultRequestLimit, "queued.max.request.bytes", -1, kNoStart, true},
    {"message.max.bytes", 1'048'588, kRequestLimitKey, kDefaultRequestLimit,
     "producers of large batches are disconnected without an error"},
    // The default is 12 bytes above the smallest segment of Kafka 4, which is a usual size.
    {"message.max.bytes", std::nullopt, "log.segment.bytes", std::int64_t{1} << 30U,
     "batches that do not fit into a segment are rejected"},
    {"group.min.session.timeout.ms", 6'000, "group.max.session.timeout.ms", 1'800'000,
     "no consumer can join a classic group"},
    {"broker.heartbeat.interval.ms", std::nullopt, "broker.session.timeout.ms", 9'000,
     "brokers are fenced between their heartbeats"},
});

// These have a node's state in Kubernetes and on hosts.
constexpr std::array kNodeDirectories{"/ballast", "/run/ballast", "/var/lib/ballast"};

std::optional<std::string_view> given_setting(const Kafka& kafka, std::string_view key) {
    const auto at = kafka.config.find(std::string(key));
    return at == kafka.config.end() ? std::nullopt : std::optional(trim(at->second));
}

std::optional<std::int64_t> setting_number(const Kafka& kafka, std::string_view key,
                                           std::optional<std::int64_t> otherwise) {
    const auto value = given_setting(kafka, key);
    return value ? parse_integer(value->starts_with('+') ? value->substr(1) : *value) : otherwise;
}

bool is_cache_key(const Kafka& kafka, std::string_view key) {
    return key.starts_with(remote_store_prefix(kafka)) &&
           (key.ends_with("cache.path") || key.ends_with("cache.dir"));
}

// Returns an empty text if the cache is apart from all of `kept`.
std::string why_cache_is_unsafe(std::string_view value, std::span<const std::string> kept) {
    if (!value.starts_with('/') || value.contains("${")) {
        return "only a literal absolute path can be checked against the node's data";
    }
    const auto cache = normal_dir(std::string(value));
    for (const auto& name : kept) {
        const auto directory = normal_dir(name);
        const auto [in_cache, in_directory] = std::ranges::mismatch(cache, directory);
        if (in_cache == cache.end() || in_directory == directory.end()) {
            return fmt::format("it overlaps {}, which holds a node's data", directory.string());
        }
    }
    return {};
}

std::vector<std::string> configured_directories(const Kafka& kafka) {
    auto directories = kafka.storage_dirs;
    for (const auto& pool : kafka.pools) {
        directories.insert(directories.end(), pool.storage_dirs.begin(), pool.storage_dirs.end());
    }
    directories.insert(directories.end(), kNodeDirectories.begin(), kNodeDirectories.end());
    return directories;
}

// `kept_before` are the directories that `accepted` is compared with.
std::optional<Problem> find_cache_overlap(const Document& document,
                                          std::span<const std::string> kept,
                                          const Document* accepted,
                                          std::span<const std::string> kept_before) {
    for (const auto& [key, value] : document.kafka.config) {
        const auto why =
            is_cache_key(document.kafka, key) ? why_cache_is_unsafe(trim(value), kept) : "";
        const bool stood = accepted != nullptr &&
                           given_setting(accepted->kafka, key) == trim(value) &&
                           why == why_cache_is_unsafe(trim(value), kept_before);
        if (!why.empty() && !stood) {
            return Problem{
                .key = "kafka.config." + key,
                .message = "the plugin can erase this directory when a broker starts, and " + why,
                .hint =
                    "use a directory of its own, such as /var/cache/kafka-tiered, or in "
                    "Kubernetes an emptyDir from kafka.extraVolumes"};
        }
    }
    return std::nullopt;
}

class ConflictReview {
  public:
    ConflictReview(const Document& document, const Document* accepted, Findings& refused,
                   Findings& warnings)
        : document_(document),
          kafka_(document.kafka),
          accepted_(accepted),
          refused_(refused),
          warnings_(warnings) {}

    void run() {
        std::string_view reported;
        for (const auto& pair : kOrderedSettings) {
            if (pair.lower != reported && check_order(pair)) {
                reported = pair.lower;
            }
        }
        const auto now = replication_of(kafka_);
        check_min_isr("min.insync.replicas", "default.replication.factor", now.factor);
        check_min_isr("transaction.state.log.min.isr", "transaction.state.log.replication.factor",
                      now.transaction_factor);
        for (const auto& [key, value] : kafka_.config) {
            if (key == "share.coordinator.state.topic.replication.factor" ||
                key.ends_with("remote.log.metadata.topic.replication.factor")) {
                check_later_topic(key);
            }
        }
        check_cache();
    }

  private:
    const Document& document_;
    const Kafka& kafka_;
    const Document* accepted_;
    Findings& refused_;
    Findings& warnings_;

    // The conflict is new if one of the two keys has changed.
    void report(std::string_view key, std::string_view other, std::string message,
                std::string hint) {
        const auto stands = [&](std::string_view name) {
            return accepted_ != nullptr &&
                   given_setting(accepted_->kafka, name) == given_setting(kafka_, name);
        };
        (stands(key) && stands(other) ? warnings_ : refused_)
            .add(fmt::format("kafka.config.{}", key), std::move(message), std::move(hint));
    }

    // Returns true if the settings contradict each other.
    bool check_order(const OrderedSettings& pair) {
        const auto lower = setting_number(kafka_, pair.lower, pair.lower_default);
        const auto upper = setting_number(kafka_, pair.upper, pair.upper_default);
        if (!lower || !upper || *lower <= *upper || (pair.upper_can_be_off && *upper < 1)) {
            return false;
        }
        auto message = fmt::format("{} with {} {} above {} {}", pair.harm, pair.lower, *lower,
                                   pair.upper, *upper);
        if (given_setting(kafka_, pair.upper)) {
            report(pair.upper, pair.lower, std::move(message),
                   fmt::format("use {} or more", *lower));
        } else {
            report(pair.lower, pair.upper, std::move(message),
                   fmt::format("use at most {}", *upper));
        }
        return true;
    }

    // check() reports a factor above the number of brokers.
    void check_min_isr(std::string_view key, std::string_view factor_key, int factor) {
        const auto least = setting_number(kafka_, key, std::nullopt);
        const auto replicas =
            setting_number(kafka_, factor_key, factor) ? factor : broker_count(kafka_);
        if (least > replicas && replicas > 0 && replicas <= broker_count(kafka_)) {
            report(key, factor_key,
                   fmt::format("{} is more than the {} of {}, so writes with acks=all fail, at the "
                               "latest when a broker stops",
                               *least, counted(replicas, "replica"), factor_key),
                   fmt::format("use {}", replicas >= 3 ? replicas - 1 : 1));
        }
    }

    // Kafka creates these topics only when a feature is first used.
    void check_later_topic(std::string_view key) {
        const auto brokers = broker_count(kafka_);
        if (brokers > 0 && setting_number(kafka_, key, std::nullopt) > brokers) {
            report(
                key, key,
                fmt::format("Kafka cannot create this topic with {}", counted(brokers, "broker")),
                fmt::format("use at most {}, or remove the key", brokers));
        }
    }

    void check_cache() {
        const auto kept = configured_directories(kafka_);
        const auto before = accepted_ == nullptr ? kept : configured_directories(accepted_->kafka);
        if (const auto added = find_cache_overlap(document_, kept, accepted_, before)) {
            refused_.add(added->key, added->message, added->hint);
        } else if (const auto old = find_cache_overlap(document_, kept, nullptr, {})) {
            warnings_.add(old->key, old->message, old->hint);
        }
    }
};

}  // namespace

std::string_view remote_store_prefix(const Kafka& kafka) {
    return given_setting(kafka, kRemoteStorePrefixKey).value_or("rsm.config.");
}

std::optional<std::int64_t> request_limit(const Kafka& kafka) {
    return setting_number(kafka, kRequestLimitKey, kDefaultRequestLimit);
}

bool exceeds_request_limit(std::int64_t message_limit, std::int64_t request_limit) {
    return message_limit > request_limit &&
           (message_limit != std::numeric_limits<std::int32_t>::max() ||
            request_limit < kDefaultRequestLimit);
}

std::optional<Problem> new_cache_overlap(const Document& document, const Document* accepted,
                                         std::span<const std::string> kept) {
    return find_cache_overlap(document, kept, accepted, kept);
}

bool has_cache_directory(const Document& document) {
    return std::ranges::any_of(document.kafka.config, [&](const auto& entry) {
        return is_cache_key(document.kafka, entry.first);
    });
}

void review_conflicts(const Document& document, const Document* accepted, Findings& refused,
                      Findings& warnings) {
    ConflictReview(document, accepted, refused, warnings).run();
}

}  // namespace ballast::document
