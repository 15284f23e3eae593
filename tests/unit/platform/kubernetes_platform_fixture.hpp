// The Kubernetes platform on a fake API server, with a coordinator that only records its calls.
#pragma once

#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>

#include "common/document/members.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/platform/kubernetes/kubernetes_platform.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {

inline constexpr const char* kDocument =
    "apiVersion: ballast/v1\nname: demo\nkafka:\n  replicas: 1\nzookeeper:\n  replicas: 1\n";
inline constexpr const char* kNodes =
    R"({"schema": 1, "cluster": "demo", "coordinator": "demo-coordinator.default.svc", "nodes": [
        {"name": "kafka-0", "role": "kafka", "id": 0, "address": "demo-kafka-0.demo-kafka.svc"},
        {"name": "zookeeper-1", "role": "zookeeper", "id": 1, "address": "demo-zookeeper-1.z.svc"}
    ]})";

class KubernetesPlatformTest : public ::testing::Test {
  protected:
    test::FakeKubernetes server_;
    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path() / "demo"};
    std::string rack_label_;
    Json::Value chart_;
    std::string document_;
    mutable std::vector<std::string> applied_;  // documents with their keys
    mutable std::vector<std::string> scaled_;   // "kafka 3", or "cancel ID"
    std::optional<Operation> active_;
    Result<Operation> begun_ = fail(ErrorKind::refused, "no", "NOT_WHILE_IT_RUNS");
    ClusterView view_;
    OperationBook book_;
    std::vector<document::Document> on_volumes_;

    void SetUp() override {
        write("cluster.yaml", kDocument);
        write("nodes.json", kNodes);
        server_.put("pods/demo-coordinator", Json::objectValue);
    }
    // In the coordinator's pod, and in the ConfigMap that is mounted there.
    void write(const char* name, const std::string& text) {
        ASSERT_TRUE(write_file_durably(root_.path() / name, text));
        chart_["data"][name] = text;
        server_.put("configmaps/demo", chart_);
    }
    std::unique_ptr<Platform> platform() const {
        return make_kubernetes_platform({.cluster = "demo",
                                         .folder = folder_.coordinator().root,
                                         .files = root_.path(),
                                         .api = server_.place(),
                                         .rack_label = rack_label_,
                                         .checksum = "1",
                                         .pod = "demo-coordinator"});
    }
    Result<void> prepare() const { return platform()->prepare(); }
    // As the chart writes it.
    void want_brokers(int count) {
        document_ = fmt::format(
            "apiVersion: ballast/v1\nname: demo\nkafka: {{replicas: {}}}\nzookeeper: "
            "{{replicas: 1}}\n",
            count);
        write("cluster.yaml", document_);
        ClusterNodes nodes = parse_cluster_nodes(kNodes).value();
        for (int id = 1; id < count; ++id) {
            const auto name = fmt::format("kafka-{}", id);
            nodes.nodes.push_back(
                {name, Role::kafka, id, fmt::format("demo-{}.demo-kafka.svc", name)});
        }
        write("nodes.json", to_json(nodes));
        auto set = server_.object("statefulsets/demo-kafka");
        set["metadata"]["annotations"]["ballast.dev/replicas"] = std::to_string(count);
        server_.put("statefulsets/demo-kafka", set);
    }
    // As the reconciler does it for an operation of that caller.
    void set_brokers(int count, const std::string& by) const {
        const auto kept = platform();
        ASSERT_TRUE(kept->prepare());
        const auto wanted = with_replicas(kept->document().value(), Role::kafka, count);
        ASSERT_TRUE(kept->nodes().set_members({.document = wanted, .note = {.by = by}}));
        EXPECT_EQ(kept->document()->kafka.replicas, count);
    }

    void be_born(const std::string& document = kDocument) {
        write("cluster.yaml", document);
        const auto files = read_cluster_files(root_.path(), "demo");
        ASSERT_TRUE(files) << files.error().message;
        auto claim = test::chart_object("kafka");
        claim["metadata"]["uid"] = "a";
        server_.put("persistentvolumeclaims/data-demo-kafka-0", claim);
        Json::Value mark;
        mark["data"] = to_data({.claims = {"a"}, .files = *files});
        server_.put("configmaps/demo-born", mark);
    }
    // What a coordinator is told first: its notices, or why it has to start anew.
    std::vector<std::string> first_words() const {
        const auto kept = platform();
        const auto prepared = kept->prepare();
        if (!prepared) {
            return {prepared.error().message};
        }
        const auto record = Record::applied_declarations;
        const AdminCluster stored{
            .folder = folder_,
            .applied_declarations = [&] { return kept->read_record(record); },
            .keep_applied_declarations =
                [&](const std::string& text) { return kept->write_record(record, text); }};
        std::optional<std::vector<std::string>> words;
        boost::asio::io_context io{1};
        boost::asio::thread_pool disk{1};
        boost::asio::co_spawn(
            io,
            kept->attend(
                {.disk = disk,
                 .view = [&]() -> const ClusterView& { return view_; },
                 .tell = [](const std::string&) {},
                 .set_notices =
                     [&](const std::vector<Notice>& notices) {
                         words.emplace(words.value_or(std::vector<std::string>()));
                         for (const auto& notice : notices) {
                             words->push_back(notice.code + " " + notice.message);
                         }
                         io.stop();
                     },
                 .start_anew = [&](const std::string& why) { words = {why}; },
                 .begin =
                     // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
                 [&](OperationRequest wanted) -> boost::asio::awaitable<Result<Operation>> {
                     applied_.push_back(wanted.key + "\n" + wanted.work.document.text);
                     co_return begun_;
                 },
                 // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
                 .scale = [&](Role role, int count,
                              OperationRequest) -> boost::asio::awaitable<Result<Operation>> {
                     scaled_.push_back(fmt::format("{} {}", to_string(role), count));
                     co_return begun_;
                 },
                 .active = [&] { return active_ ? &*active_ : nullptr; },
                 // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
                 .cancel = [&](std::string id) -> boost::asio::awaitable<void> {
                     scaled_.push_back("cancel " + id);
                     co_return;
                 },
                 .book = [&]() -> const OperationBook& { return book_; },
                 .release = [](const std::set<std::string>&) {},
                 .store_declarations =
                     [&](const document::Declarations& declared, ChartValues values) {
                         return store_chart_declarations(stored, declared, values);
                     },
                 .node_documents =
                     // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
                 [&]() -> boost::asio::awaitable<std::vector<document::Document>> {
                     co_return on_volumes_;
                 }}),
            [&](const std::exception_ptr&) { io.stop(); });  // The watch of its pod goes on.
        io.run();
        return words.value_or(std::vector<std::string>());
    }
};

}  // namespace ballast::coordinator
