#include "agent/facts/machine_facts.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "agent/config/default_heap.hpp"
#include "agent/config/jvm_command.hpp"
#include "agent/config/members_file.hpp"
#include "agent/config/memory_limit.hpp"
#include "agent/config/server_properties.hpp"
#include "agent/config/zookeeper_config.hpp"
#include "agent/facts/disk_needs.hpp"
#include "agent/facts/disk_reserve.hpp"
#include "agent/facts/full_disk.hpp"
#include "agent/facts/java_version.hpp"
#include "agent/facts/log_dir.hpp"
#include "agent/facts/other_process.hpp"
#include "agent/facts/taken_ports.hpp"
#include "agent/facts/zookeeper_dir.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/document/pools.hpp"
#include "common/document/role_settings.hpp"

namespace ballast::agent {
namespace {

void look_at_dirs(const MachineInputs& inputs, StartFacts& facts) {
    switch (inputs.identity.role) {
        case Role::kafka:
        case Role::controller:
            for (const auto& dir : log_dirs(inputs.document, inputs.paths)) {
                facts.dirs.push_back(look_at_log_dir(dir, inputs.paths.config));
                // Without ZooKeeper only Ballast writes that file: it is the disk of before.
                auto& found = facts.dirs.back();
                found.empty = found.empty && !(inputs.identity.has_left_zookeeper() && found.meta);
            }
            break;
        case Role::zookeeper: {
            const auto dir = zookeeper_data_dir(inputs.paths);
            facts.dirs.push_back(look_at_zookeeper_dir(dir));
            facts.zookeeper = look_at_zookeeper_data(dir);
            facts.zookeeper.left_out = is_left_out(inputs.paths, inputs.identity.id);
            break;
        }
    }
}

// 0 where the options are bad: the preparation of the start says what is wrong with them.
std::int64_t heap_of(const MachineInputs& inputs, std::int64_t limit) {
    const auto heap =
        default_heap(inputs.document, inputs.identity, inputs.paths, read_host_memory(inputs.root));
    const auto command = build_jvm_command({.document = &inputs.document,
                                            .identity = &inputs.identity,
                                            .paths = inputs.paths,
                                            .memory_limit = limit,
                                            .default_heap = heap,
                                            .environment = inputs.environment});
    return command ? command->heap_bytes : 0;
}

std::chrono::milliseconds session_timeout(const document::Document& document,
                                          std::chrono::milliseconds fallback) {
    const auto at = document.kafka.config.find("zookeeper.session.timeout.ms");
    const auto value =
        at == document.kafka.config.end() ? std::nullopt : parse_integer(trim(at->second));
    return value && *value > 0 && *value <= INT32_MAX ? std::chrono::milliseconds{*value}
                                                      : fallback;
}

void look_at_reserve(const std::filesystem::path& volume, StartFacts& facts) {
    facts.reserve_bytes = reserve_bytes(volume);
    for (auto& dir : facts.dirs) {
        dir.has_reserve = facts.reserve_bytes > 0 && reserve_helps(volume, {&dir, 1});
    }
    find_log_dir_reserves(volume, facts.dirs);
    facts.full_disk = full_disk(volume);
    if (facts.full_disk != FullDisk::untried &&
        std::ranges::all_of(facts.dirs, [&](const DirFacts& dir) {
            return dir.free_bytes >= facts.needed_free_bytes;
        })) {
        // A disk that has room again is not the full one of then.
        if (forget_full_disk(volume)) {
            facts.full_disk = FullDisk::untried;
        }
    }
}

// Those of its role and those of the document.
std::vector<TakenPort> taken_ports(const MachineInputs& inputs) {
    const auto& identity = inputs.identity;
    if (inputs.has_its_ports) {
        return {};
    }
    const bool has_tls = identity.role == Role::zookeeper &&
                         has_zookeeper_tls(inputs.document.security, identity.role);
    const std::span<const ListenPort> ports =
        has_tls ? ports::kOfZooKeeperTls : jvm_ports(identity);
    auto taken = find_taken_ports(identity.address, ports, inputs.paths.config);
    const auto look_at = [&](const std::string& host, std::uint16_t port, std::string_view name) {
        std::ranges::move(
            find_taken_ports(host, std::array{ListenPort{port, name}}, inputs.paths.config),
            std::back_inserter(taken));
    };
    for (const auto& listener : controller_listeners(inputs.document.security)) {
        if (listener.port != ports::kController && runs_kafka(identity.role) &&
            identity.quorum.has_controller(identity.id)) {
            look_at(identity.address, listener.port, "controllers");
        }
    }
    if (identity.role != Role::kafka) {
        return taken;
    }
    for (const auto& listener : brokers_listeners(inputs.document.security)) {
        if (listener.port != ports::kReplication) {
            look_at(identity.address, listener.port, "replication");
        }
    }
    for (const auto& listener : further_listeners(inputs.document.kafka)) {
        const auto [host, port] = listening_endpoint(listener, identity.address, identity.id);
        look_at(host, port, listener.name);
    }
    return taken;
}

}  // namespace

StartFacts gather_machine(const MachineInputs& inputs) {
    const auto& identity = inputs.identity;
    StartFacts facts;
    facts.identity = identity;
    look_at_dirs(inputs, facts);
    facts.taken_ports = taken_ports(inputs);
    facts.orphan = find_own_jvm(inputs.paths.config);
    const auto java = read_java_version(identity.java_home);
    facts.java_version = java.text;
    facts.java_major = java.major;
    facts.memory_limit = memory_limit(inputs.root);
    facts.heap_bytes = heap_of(inputs, facts.memory_limit);
    facts.heap_pool = heap_pool_of(inputs.document.kafka, identity.id);
    facts.needed_free_bytes = needed_free_bytes(inputs.document, identity.role, facts.dirs);
    facts.floor_bytes = floor_bytes(facts.needed_free_bytes, facts.zookeeper);
    look_at_reserve(inputs.paths.volume, facts);
    facts.session_timeout = session_timeout(inputs.document, facts.session_timeout);
    return facts;
}

}  // namespace ballast::agent
