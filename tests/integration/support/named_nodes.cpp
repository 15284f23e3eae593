#include "tests/integration/support/named_nodes.hpp"

#include <fmt/format.h>
#include <json/json.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <unistd.h>

#include <fstream>
#include <iostream>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/http/client.hpp"
#include "common/net/run_here.hpp"
#include "common/tls/context.hpp"
#include "tests/integration/support/broken_machine.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;

constexpr Seconds kStop{60};

// A shell line with its words on an error.
bool shell(const std::string& line) {
    const auto outcome = run_command({"sh", "-ec", line});
    if (outcome.exit_code != 0) {
        std::cerr << line << ": " << outcome.err;
    }
    return outcome.exit_code == 0;
}

std::string inside(pid_t holder) {
    return fmt::format("nsenter --net=/proc/{}/ns/net ", holder);
}

bool write(const fs::path& file, const std::string& text) {
    return make_folders(file.parent_path(), 0700) && write_file_durably(file, text, 0600);
}

bool write_pki(const NodeFolder& folder, const tls::Authority& authority,
               const tls::CertificateRequest& request) {
    const auto made = authority.issue(request);
    return made && write(folder.ca_certificate(), authority.credentials()->certificate) &&
           write(folder.certificate(), made->certificate) && write(folder.key(), made->key);
}

}  // namespace

NamedNodes::NamedNodes() : authority_(*tls::Authority::create("named")) {
    std::string pattern = (fs::temp_directory_path() / "ballast-named-XXXXXX").string();
    folder_ = mkdtemp(pattern.data());
    problem_ = own_mounts();
    if (problem_.empty() && unshare(CLONE_NEWNET) != 0) {
        problem_ = system_error("networks need root and a kernel that lets it", errno).message;
    }
    if (!problem_.empty()) {
        return;
    }
    const bool ready =
        write(folder_ / "hosts", "") && write(folder_ / "resolv.conf", "") &&
        mount((folder_ / "hosts").c_str(), "/etc/hosts", nullptr, MS_BIND, nullptr) == 0 &&
        mount((folder_ / "resolv.conf").c_str(), "/etc/resolv.conf", nullptr, MS_BIND, nullptr) ==
            0 &&
        shell("ip link set lo up; ip link add nodes type bridge; ip link set nodes up") &&
        write_pki({folder_ / "operator"}, authority_,
                  {.name = "operator", .role = tls::Role::operator_}) &&
        shell("ip addr add 10.78.0.250/24 dev nodes");
    problem_ = ready ? "" : "no network of nodes can be made here";
}

NamedNodes::~NamedNodes() {
    for (const auto& [name, machine] : machines_) {
        stop(name);
    }
    for (const auto& [name, machine] : machines_) {
        if (send_signal(machine.holder, SIGKILL)) {
            wait_command(machine.holder, kStop);
        }
    }
    umount2("/etc/hosts", MNT_DETACH);
    umount2("/etc/resolv.conf", MNT_DETACH);
    fs::remove_all(folder_);
}

// In place and of the same length: who reads meanwhile finds no name missing.
bool NamedNodes::write_hosts() const {
    std::string text = "127.0.0.1 localhost\n";
    for (const auto& [name, machine] : machines_) {
        text += fmt::format("{:<15} {}\n", machine.address, host(name));
    }
    std::fstream file(folder_ / "hosts", std::ios::in | std::ios::out);
    file << text << std::flush;
    return file.good();
}

bool NamedNodes::add_machine(const std::string& name, const std::string& address,
                             const std::string& program, tls::Role role) {
    const auto holder = start_command({"unshare", "--net", "sleep", "infinity"});
    machines_[name] = {.address = address, .program = program, .holder = holder};
    const auto own = fs::read_symlink("/proc/self/ns/net");
    std::error_code ignored;
    return eventually([&] {
               const auto other = fs::read_symlink(fmt::format("/proc/{}/ns/net", holder), ignored);
               return !other.empty() && other != own;
           }) &&
           shell(fmt::format("ip link add {0} type veth peer name eth0 netns {1}; "
                             "ip link set {0} master nodes up; {2} ip link set lo up; "
                             "{2} ip addr add {3}/24 dev eth0; {2} ip link set eth0 up",
                             name, holder, inside(holder), address)) &&
           write_hosts() && make_folders(folder(name) / "run", 0700) &&
           write_pki({folder(name)}, authority_,
                     {.name = name, .role = role, .addresses = {host(name)}});
}

bool NamedNodes::add(const NodeIdentity& node, const std::string& address) {
    const auto document = folder_ / "cluster.yaml";
    return add_machine(node.name, address, "ballast-agent", tls::Role::node) &&
           write(folder(node.name) / "node.json", to_json(node)) &&
           write(document,
                 "apiVersion: ballast/v1\nkafka: {replicas: 1}\n"
                 "zookeeper: {replicas: 1}\n") &&
           run_command({binary_folder() / "ballast-agent", "accept", "--node-dir",
                        folder(node.name), "--document", document})
                   .exit_code == 0;
}

bool NamedNodes::add_coordinator(const std::string& address) {
    Json::Value identity;
    identity["cluster"] = "named";
    identity["address"] = host("coordinator");
    for (const auto& [name, machine] : machines_) {
        const auto node = parse_node_identity(read_file(folder(name) / "node.json").value_or(""));
        Json::Value entry;
        entry["name"] = name;
        entry["role"] = std::string(to_string(node->role));
        entry["id"] = node->id;
        entry["address"] = node->address;
        identity["nodes"].append(entry);
    }
    return add_machine("coordinator", address, "ballast-coordinator", tls::Role::coordinator) &&
           write(folder("coordinator") / "coordinator.json", to_json(identity)) &&
           write(folder("coordinator") / "token", "operator:0123456789abcdef0123456789abcdef\n");
}

bool NamedNodes::start(const std::string& name) {
    auto& machine = machines_.at(name);
    machine.init =
        start_command({"nsenter", fmt::format("--net=/proc/{}/ns/net", machine.holder),
                       fs::absolute(binary_folder() / "ballast-init"), "--node-dir", folder(name),
                       "--agent", fs::absolute(binary_folder() / machine.program)});
    return machine.init > 0;
}

bool NamedNodes::stop(const std::string& name) {
    const pid_t init = std::exchange(machines_.at(name).init, 0);
    return send_signal(init, SIGTERM) && wait_command(init, kStop) >= 0;
}

bool NamedNodes::move(const std::string& name, const std::string& address) {
    auto& machine = machines_.at(name);
    const auto command = inside(machine.holder) + "ip addr ";
    const bool moved = shell(fmt::format("{0} del {1}/24 dev eth0; {0} add {2}/24 dev eth0",
                                         command, machine.address, address));
    machine.address = address;
    return moved && write_hosts();
}

Result<http::Response> NamedNodes::ask_coordinator(const std::string& target) const {
    const NodeFolder own{folder_ / "operator"};
    TRY(const auto context,
        tls::client_context({own.ca_certificate(), own.certificate(), own.key()}));
    return run_here(http::request({host("coordinator"), 8443}, context, {.target = target},
                                  std::chrono::seconds{2}));
}

}  // namespace ballast::test
