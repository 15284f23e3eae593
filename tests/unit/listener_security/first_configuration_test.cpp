// A pod and the coordinator read the chart's configuration separately, and have to agree.
#include "agent/node/accepted_document.hpp"
#include "agent/node/join.hpp"
#include "common/cluster/replication_password.hpp"
#include "tests/unit/listener_security/configurations.hpp"

namespace ballast::test::listener_security {
namespace {

// The revision that an empty node takes. `origin`: further members of nodes.json.
std::string revision_after_join(const std::string& body, std::string_view origin, bool is_born) {
    const TemporaryFolder folder;
    const auto& root = folder.path();
    const auto put = [&](const char* file, std::string_view content) {
        EXPECT_TRUE(write_file_durably(root / file, content));
    };
    put("nodes.json", fmt::format(R"({{"schema":1,"cluster":"demo","coordinator":"c",{}"nodes":[
        {{"name":"zookeeper-1","role":"zookeeper","id":1,"address":"z"}},
        {{"name":"kafka-0","role":"kafka","id":0,"address":"k"}}]}})",
                                  origin));
    put("cluster.yaml", "apiVersion: ballast/v1\n" + body);
    put("born", is_born ? "a claim" : "");
    for (const auto* const file : {"ca.crt", "node.crt", "node.key", kReplicationPassword}) {
        put(file, file);
    }
    const agent::JoinInputs inputs{.folder = {root / "node"},
                                   .nodes = root / "nodes.json",
                                   .document = root / "cluster.yaml",
                                   .pki = root,
                                   .born = root / "born",
                                   .secrets = root / "memory",
                                   .kafka_home = "/opt/kafka",
                                   .java_home = "/opt/java",
                                   .archive_dir = "/opt/archives",
                                   .host = "k"};
    const auto joined = agent::join_cluster(inputs);
    return joined ? revision(agent::load_accepted(inputs.folder).value()) : joined.error().message;
}

TEST(PrincipalMapping, IsWrittenByAJoiningNodeOnlyForANewChart) {
    const auto body = text(kMtls, "", kOwnCa);
    // This is how the coordinator reads the values of a new release.
    const auto strict = revision(document::read("apiVersion: ballast/v1\n" + body, "", nullptr,
                                                true, "3.9.2", document::Reach::network)
                                     .value()
                                     .document);
    const auto legacy = revision(parsed(body));
    ASSERT_NE(strict, legacy);
    EXPECT_EQ(revision_after_join(body, "", false), strict);
    EXPECT_EQ(revision_after_join(body, "", true), legacy);
    EXPECT_EQ(revision_after_join(body, R"("born_together":true,)", false), legacy);
}

}  // namespace
}  // namespace ballast::test::listener_security
