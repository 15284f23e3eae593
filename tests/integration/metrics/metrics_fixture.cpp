#include "tests/integration/metrics/metrics_fixture.hpp"

#include <fmt/format.h>

#include <memory>
#include <stdexcept>

#include "common/base/files.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;

const fs::path kSources = BALLAST_SOURCES;

void check(const Result<void>& done) {
    if (!done) {
        throw std::runtime_error(done.error().message);
    }
}

std::string checked(const Outcome& outcome) {
    if (outcome.exit_code != 0) {
        throw std::runtime_error(outcome.out + outcome.err);
    }
    return outcome.out;
}

// The real engine with what tests/integration/metrics/JmxExporterAgent.java makes of it.
fs::path make_java_agent(const fs::path& folder) {
    const auto engine = kafka_home().parent_path().parent_path() / "jmx_exporter/1.6.0";
    std::string manifest = "Premain-Class: JmxExporterAgent\nClass-Path: \n";
    for (const auto& jar : fs::directory_iterator(engine)) {
        manifest += fmt::format("  file:{}\n", jar.path().string());
    }
    check(write_file_durably(folder / "manifest", manifest));
    checked(run_command({"javac", "-cp", engine / "*", "-d", folder / "classes",
                         kSources / "tests/integration/metrics/JmxExporterAgent.java",
                         kSources / "tests/unit/metrics_rules/record/Record.java"}));
    checked(run_command({"jar", "--create", "--file", folder / "agent.jar", "--manifest",
                         folder / "manifest", "-C", folder / "classes", "."}));
    return folder / "agent.jar";
}

class MetricsCluster {
  public:
    MetricsCluster() : cluster_("metrics") {
        for (const std::string role : {"kafka", "zookeeper"}) {
            use_rules(role, own_rules(role));
        }
        fs::create_directory(ports());
        const auto options =
            fmt::format("[\"-javaagent:{}={}\", -Dio.prometheus.metrics.exemplars_enabled=false]",
                        make_java_agent(folder()).string(), ports().string());
        const auto document = fmt::format(
            "apiVersion: ballast/v1\n"
            "name: metrics\n"
            "kafka: {{replicas: 2, jvm: {{options: {0}}}, config: {{offsets.topic.num.partitions: "
            "1}}}}\n"
            "zookeeper: {{jvm: {{options: {0}}}}}\n"
            "metrics: {{rules: {{kafka: {1}, zookeeper: {2}}}}}\n",
            options, rules("kafka").string(), rules("zookeeper").string());
        check(write_file_durably(folder() / "cluster.yaml", document));
        checked(cluster_.up({"--file", folder() / "cluster.yaml"}));
    }

    const TestCluster& cluster() const { return cluster_; }
    fs::path ports() const { return folder() / "ports"; }
    void use_rules(const std::string& role, const fs::path& file) const {
        check(write_file_durably(rules(role), *read_file(file)));
    }
    static fs::path own_rules(const std::string& role) {
        return kSources / "agent/metrics/defaults" / (role + ".yml");
    }

  private:
    TestCluster cluster_;

    fs::path folder() const { return cluster_.folder().parent_path(); }
    fs::path rules(const std::string& role) const { return folder() / (role + ".yml"); }
};

std::unique_ptr<MetricsCluster>& owner() {
    static std::unique_ptr<MetricsCluster> cluster;
    return cluster;
}

Exposition fetch(const std::string& url) {
    return parse_exposition(checked(run_command({"curl", "-sS", "--fail-with-body", url})));
}

}  // namespace

void Metrics::SetUpTestSuite() {
    owner() = std::make_unique<MetricsCluster>();
}

void Metrics::TearDownTestSuite() {
    owner().reset();
}

void Metrics::SetUp() {
    ASSERT_TRUE(eventually([] { return cluster().all_ready(); }, Seconds{120}));
}

void Metrics::TearDown() {
    for (const std::string role : {"kafka", "zookeeper"}) {
        use_rules(role, own_rules(role));
    }
}

const TestCluster& Metrics::cluster() {
    return owner()->cluster();
}

void Metrics::use_rules(const std::string& role, const fs::path& file) {
    owner()->use_rules(role, file);
}

fs::path Metrics::own_rules(const std::string& role) {
    return MetricsCluster::own_rules(role);
}

std::string Metrics::url(const std::string& node) {
    return fmt::format("http://{}:9404/metrics", cluster().node(node)["address"].asString());
}

Exposition Metrics::ask_ballast(const std::string& node) {
    return fetch(url(node));
}

Exposition Metrics::ask_jmx_exporter(const std::string& node, const fs::path& rules) {
    const auto port = read_file(owner()->ports() / cluster().node(node)["pid"].asString());
    return fetch(fmt::format("http://127.0.0.1:{}{}", port.value(), rules.string()));
}

}  // namespace ballast::test
