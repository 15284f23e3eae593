#include "common/agent_api/quorum_recovery.hpp"

#include <utility>

#include "common/agent_api/members.hpp"

namespace ballast::agent_api {
namespace {

auto as_file_sizes(std::map<std::string, std::int64_t>& sizes) {
    return Entries{sizes, [](auto& json, auto& name, auto& bytes) {
                       json.required("name", name);
                       json.required("bytes", bytes);
                   }};
}

}  // namespace

void members(auto& json, LogPosition& position) {
    json.required("epoch", position.epoch);
    json.required("offset", position.offset);
    json.check(position.epoch >= 0 && std::in_range<std::int32_t>(position.epoch), "epoch",
               "is out of range");
    json.check(position.offset >= 0, "offset", "is out of range");
}

void members(auto& json, MetadataLogReport& report) {
    members(json, report.end);
    json.required("directory", report.directory);
    json.required("last_write_ms", report.last_write_ms);
    json.required("highest_epoch", report.highest_epoch);
    json.required("joined_epoch", report.joined_epoch);
    json.if_any("voters", Entries{report.voters, [](auto& voter, auto& id, auto& directory) {
                                      voter.required("id", id);
                                      voter.required("directory", directory);
                                  }});
    json("blocked", report.is_blocked);
    json("has_partitions", report.has_partitions);
    json("files", as_file_sizes(report.files));
    json("received", as_file_sizes(report.received));
    json("out_of_sync", report.out_of_sync);
    json("without_replica", report.without_replica);
}

Json::Value to_json_value(const LogPosition& position) {
    return to_object(position);
}

Result<LogPosition> read_log_position(const Json::Value& object) {
    return from_object<LogPosition>(object);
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
    return to_object(report);
}

Result<MetadataLogReport> read_metadata_log_report(std::string_view json) {
    return read_message<MetadataLogReport>(json, {.bytes = json.size()});
}

}  // namespace ballast::agent_api
