#include "coordinator/cli/node/lost_host.hpp"

#include <gmock/gmock.h>

#include "common/base/json.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

class LostHostTest : public ::testing::Test {
  protected:
    Json::Value objects = parse_json(R"({
        "pod": {"metadata": {"uid": "1"}, "spec": {"nodeName": "worker-1", "volumes": [
            {"name": "data", "persistentVolumeClaim": {"claimName": "data-demo-kafka-0"}},
            {"name": "plugins", "persistentVolumeClaim": {"claimName": "shared"}}]}},
        "pvc": {"spec": {"volumeName": "local-1"}},
        "pv": {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
            {"key": "kubernetes.io/hostname", "operator": "In", "values": ["worker-1"]}]}]}}}},
        "ready": {"spec": {"nodeName": "worker-4"},
                  "status": {"conditions": [{"type": "Ready", "status": "True"}]}}})")
                              .value();
    PodAnswer checked{0, parse_json(R"({"pod": "demo-kafka-0", "data_loss": false})").value()};
    LostHost lost{.node = "kafka-0", .host = "worker-1", .timeout = std::chrono::seconds{5}};
    std::string forbidden;
    std::function<std::string()> answer = [] { return "worker-1"; };
    std::vector<std::string> deleted;

    PodAnswer kubectl(const std::vector<std::string>& words) {
        if (words[1] != "delete") {
            return words[1] == "exec" ? checked : PodAnswer{0, objects[words[words.size() - 2]]};
        }
        if (words[3] != forbidden && words.back() == "--dry-run=none") {
            deleted.push_back(words[4]);
            objects["pod"] = objects["ready"];
        }
        return {words[3] == forbidden ? 1 : 0, {}};
    }

    // Returns the exit code or the error.
    std::string replace() {
        const auto discard = [](std::string_view) { return true; };
        Terminal terminal(
            {.is_tty = true, .error_is_tty = true, .input_is_tty = true},
            {.out = discard, .err = discard, .read_line = answer, .width = [] { return 80UL; }});
        const auto code = replace_on_lost_host(
            {"demo", "demo", "", ""}, lost, [this](const auto& words) { return kubectl(words); },
            terminal);
        return code ? std::to_string(*code) : code.error().message;
    }

    void expect_untouched(const std::string& outcome) {
        EXPECT_THAT(replace(), HasSubstr(outcome));
        EXPECT_THAT(deleted, ElementsAre());
    }
};

TEST_F(LostHostTest, DeletesTheOwnClaimsAndThenThePod) {
    EXPECT_EQ(replace(), "0");
    EXPECT_THAT(deleted, ElementsAre("data-demo-kafka-0", "demo-kafka-0"));
}

TEST_F(LostHostTest, NeedsTheConfirmation) {
    answer = [] { return "yes"; };
    expect_untouched("confirm with --yes");
    lost.yes = lost.dry_run = true;
    expect_untouched("0");
}

TEST_F(LostHostTest, StopsIfTheAgentReturnsDuringThePrompt) {
    answer = [this] {
        checked.exit_code = 4;
        return "worker-1";
    };
    expect_untouched("has changed since the prompt");
    expect_untouched("4");
}

TEST_F(LostHostTest, RefusesAReadyOrAnotherMachine) {
    objects["node"] = objects["ready"];
    expect_untouched("worker-1 is Ready");
    lost.host = "worker-2";
    expect_untouched("is on worker-1, not on worker-2");
}

TEST_F(LostHostTest, KeepsANetworkVolume) {
    auto& affinity = objects["pv"]["spec"]["nodeAffinity"];
    affinity["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]["key"] =
        "topology.kubernetes.io/zone";
    expect_untouched("out-of-service");
    affinity = Json::Value();
    expect_untouched("out-of-service");
}

TEST_F(LostHostTest, DeletesNoClaimWithoutTheRightToDeleteThePod) {
    forbidden = "pod";
    expect_untouched("has failed");
}

}  // namespace
}  // namespace ballast::cli
