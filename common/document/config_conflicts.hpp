// Settings of `kafka.config` that are valid alone, but contradict each other or the cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "common/document/checks.hpp"

namespace ballast::document {

// A broker closes the connection of a client whose request is larger than this setting.
inline constexpr const char* kRequestLimitKey = "socket.request.max.bytes";
inline constexpr std::int64_t kDefaultRequestLimit = std::int64_t{100} << 20U;

// The prefix of the keys that Kafka passes to the remote storage manager.
inline constexpr const char* kRemoteStorePrefixKey = "remote.log.storage.manager.impl.prefix";
std::string_view remote_store_prefix(const Kafka& kafka);

// Empty if only the brokers can resolve the value.
std::optional<std::int64_t> request_limit(const Kafka& kafka);

// Whether a topic with this max.message.bytes allows batches that no request can carry. The
// largest value is the usual way to leave the limit to brokers that have the default.
bool exceeds_request_limit(std::int64_t message_limit, std::int64_t request_limit);

// A remote storage manager erases its cache directory whenever a broker starts. Returns a problem
// if such a directory overlaps one of `kept`, unless the same is true in `accepted`.
std::optional<Problem> new_cache_overlap(const Document& document, const Document* accepted,
                                         std::span<const std::string> kept);
bool has_cache_directory(const Document& document);

// Refuses only what is new. A conflict that `accepted` (null: a new cluster) has too is a warning.
void review_conflicts(const Document& document, const Document* accepted, Findings& refused,
                      Findings& warnings);

}  // namespace ballast::document
