#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

#include <gmock/gmock.h>

#include "common/net/run_here.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeKubernetes;
using test::ScopedVariable;
using ::testing::AllOf;
using ::testing::HasSubstr;

class KubernetesApiTest : public ::testing::Test {
  protected:
    FakeKubernetes server_;

    Result<Json::Value> ask(KubernetesCall call) {
        return run_here(server_.api().ask(std::move(call)));
    }
};

TEST_F(KubernetesApiTest, FindsObjectsAndSaysWhatIsMissing) {
    server_.put("secrets/demo-ca", {});
    const auto found = ask({.resource = kSecrets, .name = "demo-ca"});
    ASSERT_TRUE(found) << found.error().message;
    EXPECT_EQ((*found)["metadata"]["name"], "demo-ca");
    const auto missing = ask({.resource = kSecrets, .name = "other-ca"});
    ASSERT_FALSE(missing);
    EXPECT_EQ(missing.error().kind, ErrorKind::not_found);
    EXPECT_THAT(missing.error().message, HasSubstr("no secrets other-ca in the namespace default"));
}

TEST_F(KubernetesApiTest, NamesTheRightThatIsMissing) {
    server_.before = [](const std::string&) {
        return FakeKubernetes::status(
            403, "Forbidden",
            "statefulsets.apps \"demo-kafka\" is forbidden: User "
            "\"system:serviceaccount:default:demo-coordinator\" cannot patch resource "
            "\"statefulsets/scale\" in API group \"apps\" in the namespace \"default\"");
    };
    const auto refused = ask({.verb = KubernetesVerb::patch,
                              .resource = kScale,
                              .name = "demo-kafka",
                              .body = Json::Value(Json::objectValue)});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_THAT(refused.error().message,
                AllOf(HasSubstr("patch statefulsets/scale demo-kafka in the namespace default"),
                      HasSubstr("needs the verb patch")));
}

TEST_F(KubernetesApiTest, TakesAQuotaForNoMissingRight) {
    server_.before = [](const std::string&) {
        return FakeKubernetes::status(403, "Forbidden",
                                      "secrets \"demo-ca\" is forbidden: exceeded quota: few");
    };
    const auto refused = ask({.verb = KubernetesVerb::create, .resource = kSecrets});
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message,
                AllOf(HasSubstr("refuses to create secrets"), HasSubstr("exceeded quota"),
                      ::testing::Not(HasSubstr("Role"))));
}

TEST_F(KubernetesApiTest, ReadsItsTokenAnewAtEachUse) {
    server_.put("pods/a", {});
    const auto api = server_.api();
    const auto token = server_.place().account / "token";
    const auto good = read_file(token).value();
    ASSERT_TRUE(write_file_durably(token, "an-old-one\n", 0600));
    const auto refused = run_here(api.ask({.resource = kPods, .name = "a"}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, "UNAUTHORIZED");
    ASSERT_TRUE(write_file_durably(token, good, 0600));
    EXPECT_TRUE(run_here(api.ask({.resource = kPods, .name = "a"})));
}

TEST_F(KubernetesApiTest, TellsWhatMayPassFromWhatStays) {
    const std::pair<int, ErrorKind> rows[] = {{429, ErrorKind::unreachable},
                                              {500, ErrorKind::unreachable},
                                              {503, ErrorKind::unreachable},
                                              {400, ErrorKind::invalid},
                                              {422, ErrorKind::invalid}};
    for (const auto& [code, kind] : rows) {
        server_.before = [code](const std::string&) {
            return FakeKubernetes::status(code, "", "the words of the server");
        };
        const auto answer = ask({.resource = kSecrets, .name = "demo-ca"});
        ASSERT_FALSE(answer);
        EXPECT_EQ(answer.error().kind, kind) << code;
        EXPECT_THAT(answer.error().message, HasSubstr("get secrets demo-ca: the words of the"));
    }
}

TEST(KubernetesPlace, IsInTheVariablesOfAPod) {
    {
        const ScopedVariable host("KUBERNETES_SERVICE_HOST", nullptr);
        const auto none = KubernetesApi::place_of_pod();
        ASSERT_FALSE(none);
        EXPECT_THAT(none.error().message, HasSubstr("not running in a Kubernetes pod"));
    }
    const ScopedVariable host("KUBERNETES_SERVICE_HOST", "10.96.0.1");
    const ScopedVariable port("KUBERNETES_SERVICE_PORT", "443");
    const auto place = KubernetesApi::place_of_pod();
    ASSERT_TRUE(place);
    EXPECT_EQ(place->server.address, "10.96.0.1");
    EXPECT_EQ(place->server.port, 443);
}

TEST(KubernetesPlace, NeedsAnAccount) {
    const test::TemporaryFolder folder;
    const auto api = KubernetesApi::open({.server = {}, .account = folder.path()});
    ASSERT_FALSE(api);
    EXPECT_THAT(api.error().message, HasSubstr("automountServiceAccountToken must be true"));
}

}  // namespace
}  // namespace ballast::coordinator
