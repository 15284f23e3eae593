#include "coordinator/cli/metadata_handover.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <fstream>

#include "common/agent_api/at_once.hpp"
#include "common/json.hpp"
#include "common/partition_name.hpp"
#include "common/roles.hpp"
#include "common/text.hpp"
#include "coordinator/cli/cluster/agents.hpp"

namespace ballast::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kAgentAnswer{25};
constexpr int kRowsPerRequest = 200;                // with the longest names: 53 KB
constexpr std::int32_t kLargestBatch = 64U << 20U;  // Kafka's own limit is 8 MiB

// Batches from this offset on. One that is cut off at the end was never taken by the controllers.
Result<void> read_batches(const fs::path& file, std::int64_t from, kafka::PartitionEpochs& epochs) {
    std::ifstream in(file, std::ios::binary);
    if (!in) {
        return fail(ErrorKind::io, file.string() + ": cannot be opened");
    }
    std::string bytes(kafka::BatchStart::kSize, '\0');
    while (in.read(bytes.data(), kafka::BatchStart::kSize)) {
        const auto start = kafka::BatchStart::read(bytes);
        if (!start || start->size <= 0 || start->size > kLargestBatch) {
            return fail(ErrorKind::invalid, file.string() + ": it is no log of controllers");
        }
        if (start->first_offset < from) {
            in.seekg(start->size, std::ios::cur);
            continue;
        }
        std::string batch(static_cast<std::size_t>(start->size), '\0');
        if (!in.read(batch.data(), start->size)) {
            break;
        }
        if (const auto applied = epochs.apply(batch); !applied) {
            return std::unexpected(in_context(applied.error(), file.string()));
        }
    }
    return {};
}

// The offset that a file's name begins with.
std::int64_t offset_of(const fs::path& file) {
    const auto name = file.filename().string();
    return parse_integer(name.substr(0, name.find_first_of("-."))).value_or(0);
}

std::vector<fs::path> files_of(const fs::path& folder, std::string_view extension) {
    std::vector<fs::path> files;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(folder, error)) {
        if (entry.path().extension() == extension) {
            files.push_back(entry.path());
        }
    }
    std::ranges::sort(files);  // their names have leading zeros
    return files;
}

std::vector<fs::path> former_controllers(const ClusterFolder& folder) {
    std::vector<fs::path> nodes;
    std::error_code error;
    for (const auto& node : fs::directory_iterator(folder.root / "removed", error)) {
        if (node.path().filename().string().starts_with(
                fmt::format("{}-", to_string(Role::controller)))) {
            nodes.push_back(node.path());
        }
    }
    return nodes;
}

std::vector<fs::path> find_metadata_logs(const ClusterFolder& folder) {
    std::vector<fs::path> logs;
    std::error_code error;
    for (const auto& node : former_controllers(folder)) {
        for (const auto& entry : fs::recursive_directory_iterator(node, error)) {
            if (entry.path().filename() == kMetadataLog) {
                logs.push_back(entry.path());
            }
        }
    }
    return logs;
}

// Of the first ZooKeeper server that can be asked.
Result<void> ask_zookeeper(const agent_api::Agents& agents,
                           const std::vector<NodeIdentity>& zookeepers,
                           const http::ClientRequest& request) {
    Result<void> done = fail(ErrorKind::not_found, "there is no ZooKeeper server");
    for (const auto& server : zookeepers) {
        const auto answer = agent_api::ask_all(agents, {server}, request, kAgentAnswer).front();
        done = answer ? Result<void>{} : std::unexpected(answer.error());
        if (done || done.error().kind == ErrorKind::refused) {
            break;
        }
    }
    return done;
}

}  // namespace

Result<kafka::EpochsByTopic> read_partition_epochs(const fs::path& metadata_log) {
    kafka::PartitionEpochs epochs;
    std::int64_t from = 0;
    if (const auto snapshots = files_of(metadata_log, ".checkpoint"); !snapshots.empty()) {
        from = offset_of(snapshots.back());
        TRY_VOID(read_batches(snapshots.back(), 0, epochs));
    }
    for (const auto& segment : files_of(metadata_log, ".log")) {
        TRY_VOID(read_batches(segment, from, epochs));
    }
    return epochs.by_topic();
}

Result<void> hand_over_to_zookeeper(const ClusterFolder& folder,
                                    const std::vector<NodeIdentity>& zookeepers,
                                    const std::vector<int>& controllers) {
    TRY(const auto agents, agents_of(folder));
    kafka::EpochsByTopic highest;  // a controller may not have had the last changes
    for (const auto& log : find_metadata_logs(folder)) {
        TRY(const auto epochs, read_partition_epochs(log));
        for (const auto& [topic, partitions] : epochs) {
            for (const auto& [partition, epoch] : partitions) {
                auto& known = highest[topic][partition];
                known = std::max(known, epoch);
            }
        }
    }
    Json::Value rows(Json::arrayValue);
    const auto send = [&]() -> Result<void> {
        Json::Value body;
        body["partitions"].swap(rows);
        rows = Json::Value(Json::arrayValue);
        return ask_zookeeper(
            agents, zookeepers,
            {.method = "POST", .target = "/v1/partition-versions", .body = to_json(body)});
    };
    for (const auto& [topic, partitions] : highest) {
        for (const auto& [partition, epoch] : partitions) {
            Json::Value row;
            row.append(topic);
            row.append(partition);
            row.append(epoch);
            rows.append(std::move(row));
            if (rows.size() == kRowsPerRequest) {
                TRY_VOID(send());
            }
        }
    }
    if (!rows.empty()) {
        TRY_VOID(send());
    }
    Json::Value body;
    for (const auto id : controllers) {
        body["ids"].append(id);
    }
    return ask_zookeeper(agents, zookeepers,
                         {.method = "DELETE", .target = "/v1/controllers", .body = to_json(body)});
}

void remove_former_controllers(const ClusterFolder& folder) {
    for (const auto& node : former_controllers(folder)) {
        std::error_code ignored;
        fs::remove_all(node, ignored);
    }
}

}  // namespace ballast::cli
