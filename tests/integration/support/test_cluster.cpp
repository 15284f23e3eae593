#include "tests/integration/support/test_cluster.hpp"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"

namespace ballast::test {
namespace {

std::string environment(const char* name, const std::string& fallback) {
    const char* value = getenv(name);
    return value == nullptr || *value == '\0' ? fallback : value;
}

// Every process whose command line names this folder.
std::vector<pid_t> processes_of(const std::filesystem::path& folder) {
    std::vector<pid_t> found;
    for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
        const auto pid = parse_integer(entry.path().filename().string());
        if (!pid || *pid == getpid()) {
            continue;
        }
        const auto line = read_file(entry.path() / "cmdline");
        if (line && line->contains(folder.string() + "/")) {
            found.push_back(static_cast<pid_t>(*pid));
        }
    }
    return found;
}

// What this process's clusters are indexed in: clusters of the same name that another run left
// behind, or runs at this moment, are none of its business.
class OwnDataHome {
  public:
    OwnDataHome() {
        std::string pattern = environment("TMPDIR", "/tmp") + "/ballast-test-data-XXXXXX";
        folder_ = mkdtemp(pattern.data());
        setenv("XDG_DATA_HOME", folder_.c_str(), 1);
    }
    ~OwnDataHome() {
        if (!kept) {
            std::filesystem::remove_all(folder_);
        }
    }
    OwnDataHome(const OwnDataHome&) = delete;
    OwnDataHome& operator=(const OwnDataHome&) = delete;

    static inline bool kept = false;  // A cluster in the index is left running.

  private:
    std::filesystem::path folder_;
};

std::filesystem::path temporary_directory() {
    std::string pattern = environment("TMPDIR", "/tmp") + "/ballast-test-XXXXXX";
    return mkdtemp(pattern.data());
}

}  // namespace

std::filesystem::path binary_folder() {
    return environment("BALLAST_BIN", "build/release/bin");
}

std::filesystem::path kafka_home(const std::string& version) {
    const auto home = environment("HOME", "/root");
    return std::filesystem::path(environment("XDG_CACHE_HOME", home + "/.cache")) / "ballast" /
           "kafka" / version;
}

TestCluster::TestCluster(std::string name)
    : name_(std::move(name)), folder_(temporary_directory() / name_) {
    static OwnDataHome index;
}

TestCluster::~TestCluster() {
    if (failure_logs_.keep_cluster(name_)) {
        OwnDataHome::kept = true;
        return;
    }
    const auto outcome = down({"--purge", "--yes"});
    if (outcome.exit_code != 0) {
        std::cerr << "down --purge of " << name_ << " failed:\n" << outcome.out << outcome.err;
        power_cut();
    }
    std::filesystem::remove_all(folder_.parent_path());
}

std::vector<std::string> TestCluster::command_line(const std::string& command,
                                                   std::vector<std::string> arguments) const {
    std::vector<std::string> argv{
        binary_folder() / "ballast", command, "--name", name_, "--dir", folder_};
    argv.insert(argv.end(), arguments.begin(), arguments.end());
    return argv;
}

Outcome TestCluster::ballast(const std::string& command, std::vector<std::string> arguments,
                             Seconds limit) const {
    return run_command(command_line(command, std::move(arguments)), limit);
}

Outcome TestCluster::up(std::vector<std::string> arguments) const {
    // These tests use ZooKeeper unless they name a version or bring a file.
    if (!std::filesystem::exists(folder_ / "cluster.json") &&
        std::ranges::none_of(
            arguments, [](const auto& word) { return word == "--kafka" || word == "--file"; })) {
        arguments.insert(arguments.end(), {"--kafka", "3.9.2"});
    }
    auto outcome = ballast("up", std::move(arguments));
    if (outcome.exit_code != 0) {
        std::cerr << outcome.out << outcome.err;
    }
    return outcome;
}

Outcome TestCluster::down(std::vector<std::string> arguments) const {
    return ballast("down", std::move(arguments));
}

Json::Value TestCluster::status() const {
    const auto outcome = ballast("status", {"-o", "json"}, Seconds{30});
    const auto parsed = parse_json(outcome.out);
    return parsed ? *parsed : Json::Value();
}

// On a busy machine, a healthy agent can miss the two seconds that `status` waits for it.
Json::Value TestCluster::node(const std::string& name) const {
    constexpr int kTries = 3;
    Json::Value found;
    for (int tries = 0; tries == 0 || (tries < kTries && found["code"] == "AGENT_UNREACHABLE");
         ++tries) {
        const auto nodes = status()["nodes"];
        const auto node = std::find_if(nodes.begin(), nodes.end(),
                                       [&](const Json::Value& one) { return one["name"] == name; });
        if (node == nodes.end()) {
            return {};
        }
        found = *node;
    }
    return found;
}

std::string TestCluster::bootstrap() const {
    return status()["bootstrap"].asString();
}

bool TestCluster::all_ready() const {
    const auto nodes = status()["nodes"];
    return !nodes.empty() &&
           std::ranges::all_of(nodes, [](const auto& node) { return node["ready"].asBool(); });
}

std::vector<std::string> TestCluster::curl(const std::string& node, const std::string& path,
                                           const std::string& certificate) const {
    return {"curl",
            "-sS",
            "--cacert",
            folder_ / "pki" / "ca.crt",
            "--cert",
            folder_ / (certificate + ".crt"),
            "--key",
            folder_ / (certificate + ".key"),
            "-H",
            "Content-Type: application/json",
            "https://" + this->node(node)["address"].asString() + ":7443" + path};
}

bool TestCluster::create_topic(const std::string& topic,
                               const std::vector<std::string>& options) const {
    std::vector<std::string> arguments{"create", topic};
    arguments.insert(arguments.end(), options.begin(), options.end());
    return eventually([&] {
        return ballast("topic", arguments).exit_code == 0 ||
               ballast("topic", {"describe", topic}).exit_code == 0;
    });
}

std::string TestCluster::stat_znode(const std::string& znode) const {
    const auto outcome =
        run_command({"java", "-cp", (kafka_home() / "libs" / "*").string(),
                     "org.apache.zookeeper.ZooKeeperMain", "-server",
                     node("zookeeper-1")["address"].asString() + ":2181", "stat", znode});
    return outcome.out + outcome.err;
}

int TestCluster::command(const std::string& node, const std::string& verb) const {
    auto line = curl(node, "/v1/commands");
    const auto body = R"({"id":")" + random_hex(8) + R"(","verb":")" + verb + R"("})";
    line.insert(line.end(), {"-o", "/dev/null", "-w", "%{http_code}", "-d", body});
    const auto outcome = run_command(line);
    if (outcome.exit_code != 0) {
        std::cerr << outcome.err;
    }
    return static_cast<int>(parse_integer(outcome.out).value_or(0));
}

Json::Value TestCluster::ask_agent(const std::string& node, const std::string& path,
                                   const std::string& body, const std::string& certificate) const {
    auto line = curl(node, path, certificate);
    if (!body.empty()) {
        line.insert(line.end(), {"-d", body});
    }
    const auto answer = parse_json(run_command(line).out);
    return answer ? *answer : Json::Value();
}

void TestCluster::power_cut() const {
    const auto running = processes_of(folder_);
    for (const auto pid : running) {
        kill(pid, SIGSTOP);
    }
    for (const auto pid : running) {
        kill(pid, SIGKILL);
    }
    eventually([&] { return processes_of(folder_).empty(); });
}

}  // namespace ballast::test
