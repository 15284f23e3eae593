#include "common/agent_api/quorum_recovery.hpp"

#include <json/value.h>

#include <utility>

#include "common/base/json.hpp"

namespace ballast::agent_api {
namespace {

Json::Value file_sizes_json(const std::map<std::string, std::int64_t>& sizes) {
    Json::Value out = Json::arrayValue;
    for (const auto& [name, bytes] : sizes) {
        auto& file = out.append(Json::objectValue);
        file["name"] = name;
        file["bytes"] = Json::Int64{bytes};
    }
    return out;
}

Result<std::map<std::string, std::int64_t>> read_file_sizes(const JsonView& view, const char* key) {
    std::map<std::string, std::int64_t> sizes;
    TRY(const auto files, view.objects(key));
    for (const auto& file : files) {
        TRY(const auto name, file.string("name"));
        TRY(sizes[name], file.integer("bytes"));
    }
    return sizes;
}

}  // namespace

Json::Value to_json_value(const LogPosition& position) {
    Json::Value out;
    out["epoch"] = Json::Int64{position.epoch};
    out["offset"] = Json::Int64{position.offset};
    return out;
}

Result<LogPosition> read_log_position(const Json::Value& object) {
    LogPosition position;
    TRY(position.epoch, JsonView(object).integer("epoch"));
    TRY(position.offset, JsonView(object).integer("offset"));
    if (position.epoch < 0 || !std::in_range<std::int32_t>(position.epoch) || position.offset < 0) {
        return fail(ErrorKind::invalid, "the epoch or the offset is out of range");
    }
    return position;
}

std::string missed_recovery_remedy(const std::string& node, bool is_broker) {
    const auto replace = "run `ballast node replace " + node;
    return is_broker ? "to save the records, copy the broker's log directories elsewhere; `ballast "
                       "kafka dump-log --print-data-log --files COPY/TOPIC-PARTITION/SEGMENT.log` "
                       "prints them. Then " +
                           replace + " --accept-loss`"
                     : replace + "`, which sets that log aside and makes the node a voter again";
}

Json::Value to_json_value(const MetadataLogReport& report) {
    auto out = to_json_value(report.end);
    out["directory"] = report.directory;
    out["last_write_ms"] = Json::Int64{report.last_write_ms};
    out["highest_epoch"] = Json::Int64{report.highest_epoch};
    out["joined_epoch"] = Json::Int64{report.joined_epoch};
    for (const auto& [id, directory] : report.voters) {
        auto& voter = out["voters"].append(Json::objectValue);
        voter["id"] = Json::Int64{id};
        voter["directory"] = directory;
    }
    out["blocked"] = report.is_blocked;
    out["has_partitions"] = report.has_partitions;
    out["files"] = file_sizes_json(report.files);
    out["received"] = file_sizes_json(report.received);
    out["out_of_sync"] = text_array(report.out_of_sync);
    out["without_replica"] = text_array(report.without_replica);
    return out;
}

Result<MetadataLogReport> read_metadata_log_report(std::string_view json) {
    TRY(const auto root, parse_json(json, {.bytes = json.size()}));
    const JsonView view(root);
    MetadataLogReport report;
    TRY(report.end, read_log_position(root));
    TRY(report.directory, view.string("directory"));
    TRY(report.last_write_ms, view.integer("last_write_ms"));
    TRY(report.highest_epoch, view.integer("highest_epoch"));
    TRY(report.joined_epoch, view.integer("joined_epoch"));
    TRY(const auto voters, view.objects("voters"));
    for (const auto& voter : voters) {
        TRY(const auto id, voter.integer("id"));
        TRY(report.voters[id], voter.string("directory"));
    }
    TRY(report.is_blocked, view.boolean_or("blocked", false));
    TRY(report.has_partitions, view.boolean_or("has_partitions", false));
    TRY(report.files, read_file_sizes(view, "files"));
    TRY(report.received, read_file_sizes(view, "received"));
    TRY(report.out_of_sync, view.strings("out_of_sync"));
    TRY(report.without_replica, view.strings("without_replica"));
    return report;
}

}  // namespace ballast::agent_api
