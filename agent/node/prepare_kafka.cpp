// What a broker needs on its volume before a start.
#include <fmt/format.h>
#include <algorithm>

#include "agent/config/server_properties.hpp"
#include "agent/node/format_log_dirs.hpp"
#include "agent/node/log_dir_record.hpp"
#include "agent/node/preparation.hpp"
#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/controller_listeners.hpp"

namespace ballast::agent {

Result<void> prepare_kafka_volume(const document::Document& document, const NodeIdentity& identity,
                                  const NodeFolder& folders) {
    // A broker goes on without a dir that fails, as long as it has another one (KIP-112).
    Result<void> made;
    std::size_t failed = 0;
    auto dirs = log_dirs(document, paths_of(folders, identity));
    for (const auto& dir : dirs) {
        if (auto one = make_folders(dir, 0700); !one) {
            made = std::move(one);
            ++failed;
        }
    }
    if (failed == dirs.size()) {
        return made;
    }
    const auto metadata_dir =
        identity.quorum.is_used() ? metadata_log_dir(folders, dirs) : dirs.front();
    if (identity.has_left_zookeeper() || identity.role == Role::controller) {
        // A new cluster's metadata log is created in the first one.
        std::ranges::rotate(dirs, std::ranges::find(dirs, metadata_dir));
        TRY_VOID(format_log_dirs(dirs, identity, document, SystemClock().wall()));
    }
    return record_log_dirs(folders, document, metadata_dir);
}

// As at the last start, whatever has come since: the other brokers run, and they would not change
// with this one. Only `ballast up`, when it finds no broker running, makes all of them read the
// choice again (coordinator/state/replication_choice.cpp).
ReplicationSecurity present_replication(const NodeFolder& folders) {
    const auto last = read_file(folders.config() / file_name::kServerProperties);
    if (const auto known = last ? replication_in(*last) : std::nullopt) {
        return *known;
    }
    std::error_code error;
    const auto size = std::filesystem::file_size(replication_password(folders), error);
    const bool chosen = error ? error != std::errc::no_such_file_or_directory : size != 0;
    return chosen ? ReplicationSecurity::sasl : ReplicationSecurity::plaintext;
}

Result<std::vector<std::string>> controller_overrides(const NodeFolder& folders) {
    TRY(const auto text, read_file(folders.config() / file_name::kServerProperties));
    auto properties = parse_properties(text);
    if (properties["process.roles"] != "broker,controller") {
        return fail(ErrorKind::refused, "this node did not run as both broker and controller");
    }
    std::vector<std::string> words{"--override", "process.roles=controller"};
    for (const char* key : {"listeners", "advertised.listeners"}) {
        std::vector<std::string> kept;
        for (const auto listener : split(properties[key], ',')) {
            for (const auto& own : document::controller_listeners_in(text)) {
                if (listener.starts_with(fmt::format("{}://", own.name))) {
                    kept.emplace_back(listener);
                }
            }
        }
        words.insert(words.end(), {"--override", fmt::format("{}={}", key, join(kept, ","))});
    }
    return words;
}

}  // namespace ballast::agent
