#include "agent/api/partition_logs_route.hpp"

#include <json/value.h>

#include "agent/facts/log_dir.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/preparation.hpp"
#include "common/base/json_array.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

Result<Json::Value> list_partition_logs(const NodeFolder& folders, const NodeIdentity& identity) {
    if (identity.role != Role::kafka) {
        return fail(ErrorKind::refused, "only brokers have partitions", "WRONG_ROLE");
    }
    TRY(const auto document, load_accepted(folders));
    std::vector<DirFacts> dirs;
    for (auto& dir : log_dirs(document, paths_of(folders, identity))) {
        dirs.push_back({.path = std::move(dir)});
    }
    Json::Value out;
    out["logs"] = json_array(logs_in(dirs));
    return out;
}

}  // namespace

boost::asio::awaitable<Result<Json::Value>> get_partition_logs(ApiParts& parts,
                                                               http::Request /*request*/) {
    co_return co_await run_blocking(parts.log_readers,
                                    [folders = parts.folders, identity = parts.node.identity()] {
                                        return list_partition_logs(folders, identity);
                                    });
}

}  // namespace ballast::agent
