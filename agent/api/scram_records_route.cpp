#include "agent/api/scram_records_route.hpp"

#include <json/value.h>

#include "agent/node/log_dir_record.hpp"
#include "common/agent_api/scram_records.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

Result<Json::Value> scram_records_on_disk(const NodeFolder& folders, bool with_history) {
    const auto dir = recorded_metadata_dir(folders);
    if (dir.empty()) {
        return fail(ErrorKind::not_found, "the node has no metadata log");
    }
    TRY(const auto stored, kafka::read_stored_scram(dir / kMetadataLog, with_history));
    return agent_api::scram_records_json(stored);
}

boost::asio::awaitable<Result<Json::Value>> get_scram_records(ApiParts& parts,
                                                              http::Request request) {
    return run_blocking(parts.log_readers, [folders = parts.folders,
                                            with_history = request.query["history"] == "true"] {
        return scram_records_on_disk(folders, with_history);
    });
}

}  // namespace

http::Route scram_records_route(ApiParts& parts) {
    return json_route(parts, "GET", agent_api::kScramRecordsPath, get_scram_records);
}

}  // namespace ballast::agent
