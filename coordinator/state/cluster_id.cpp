#include "coordinator/state/cluster_id.hpp"

#include <json/json.h>

#include <algorithm>
#include <fstream>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::string_view kZnode = "/cluster/id";
constexpr std::size_t kLengthSize = 4;

// A jute length: four bytes, the highest first.
std::size_t length_at(std::string_view bytes, std::size_t at) {
    return from_big_endian(bytes.substr(at, kLengthSize));
}

// {"version":"1","id":"..."}, as kafka.zk.ClusterIdZNode writes it.
std::string parse_id(std::string_view data) {
    const auto json = parse_json(data);
    const auto id = json ? JsonView(*json).string("id") : std::unexpected(json.error());
    const auto is_plain = [](char c) { return c > ' ' && c < 0x7F; };
    return id && std::ranges::all_of(*id, is_plain) ? *id : std::string();
}

// In pieces, since a snapshot may be larger than memory; a record lies whole in one of them.
void read_ids(const std::filesystem::path& file, std::set<std::string>& ids) {
    constexpr std::size_t kPiece = 1U << 20U;
    constexpr std::size_t kOverlap = kMostClusterIdData + kZnode.size() + 2 * kLengthSize;
    std::ifstream in(file, std::ios::binary);
    std::string piece;
    while (in) {
        const auto kept = std::min(piece.size(), kOverlap);
        piece.erase(0, piece.size() - kept);
        piece.resize(kept + kPiece);
        in.read(piece.data() + kept, kPiece);
        piece.resize(kept + static_cast<std::size_t>(in.gcount()));
        ids.merge(cluster_ids_in(piece));
    }
}

}  // namespace

std::set<std::string> cluster_ids_in(std::string_view bytes) {
    std::set<std::string> ids;
    for (auto at = bytes.find(kZnode); at != std::string_view::npos;
         at = bytes.find(kZnode, at + 1)) {
        const auto length = at + kZnode.size();
        if (at < kLengthSize || length_at(bytes, at - kLengthSize) != kZnode.size() ||
            bytes.size() - length < kLengthSize) {
            continue;
        }
        const auto size = length_at(bytes, length);
        const auto data = bytes.substr(length + kLengthSize);
        if (size > kMostClusterIdData || size > data.size()) {
            continue;
        }
        if (auto id = parse_id(data.substr(0, size)); !id.empty()) {
            ids.insert(std::move(id));
        }
    }
    return ids;
}

std::string kept_cluster_id(const ClusterFolder& folder) {
    return std::string(trim(read_file(folder.cluster_id(), kMostClusterIdData).value_or("")));
}

Result<std::string> keep_cluster_id(const ClusterFolder& folder, FileCalls& calls) {
    if (auto kept = kept_cluster_id(folder); !kept.empty()) {
        return kept;
    }
    std::set<std::string> ids;
    TRY(const auto nodes, read_nodes(folder));
    for (const auto& node : nodes) {
        if (node.quorum.is_used()) {
            ids.insert(node.quorum.cluster_id);
        }
        std::error_code error;
        const auto data = folder.node(node.name).volume() / "data" / "version-2";
        if (node.role == Role::zookeeper) {
            for (const auto& entry : std::filesystem::directory_iterator(data, error)) {
                const auto name = entry.path().filename().string();
                if (name.starts_with("log.") || name.starts_with("snapshot.")) {
                    read_ids(entry.path(), ids);
                }
            }
        }
    }
    if (ids.size() != 1) {
        return fail(ErrorKind::not_found,
                    ids.empty() ? "no cluster ID was found in the nodes' files"
                                : "the nodes' files contain more than one cluster ID");
    }
    TRY_VOID(write_file_durably(folder.cluster_id(), *ids.begin() + "\n", 0600, calls));
    return *ids.begin();
}

}  // namespace ballast
