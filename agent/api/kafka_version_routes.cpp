#include "agent/api/kafka_version_routes.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "agent/archive/class_path.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/preparation.hpp"
#include "common/base/text.hpp"
#include "common/kafka/stored_metadata.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

Result<Json::Value> find_version(const std::filesystem::path& home, const std::string& version) {
    // The version becomes part of a path.
    if (version.empty() || !is_digit(version.front()) || version.contains('/')) {
        return fail(ErrorKind::invalid, "expected a version such as 4.4.0");
    }
    TRY(const auto kafka, find_kafka(home, version));
    if (const auto found = program_version(Role::kafka, kafka.jars); found != version) {
        return fail(ErrorKind::not_found,
                    fmt::format("Kafka {} is not installed on this host: {} contains Kafka {}",
                                version, kafka.home.string(), found),
                    "KAFKA_MISSING");
    }
    Json::Value answer;
    answer["version"] = version;
    return answer;
}

Result<Json::Value> read_features(const NodeFolder& folders, const NodeIdentity& identity) {
    TRY(const auto document, load_accepted(folders));
    TRY(const auto stored, kafka::StoredMetadata::read(
                               data_dirs(document, identity.role, paths_of(folders, identity))));
    Json::Value answer;
    for (const auto& feature : stored.features()) {
        Json::Value entry;
        entry["name"] = feature.name;
        entry["level"] = feature.level;
        answer["features"].append(entry);
    }
    return answer;
}

}  // namespace

boost::asio::awaitable<Result<Json::Value>> get_kafka_version(ApiParts& parts,
                                                              http::Request request) {
    return run_blocking(parts.log_readers, [home = parts.node.identity().kafka_home,
                                            version = std::move(request.parameters["version"])] {
        return find_version(home, version);
    });
}

boost::asio::awaitable<Result<Json::Value>> get_stored_features(ApiParts& parts,
                                                                http::Request /*request*/) {
    co_return co_await run_blocking(parts.log_readers,
                                    [folders = parts.folders, identity = parts.node.identity()] {
                                        return read_features(folders, identity);
                                    });
}

}  // namespace ballast::agent
