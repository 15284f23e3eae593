#include "agent/node/jvm_environment.hpp"

#include <gmock/gmock.h>

#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

using ::testing::ElementsAre;

class EnvironmentOfAStart : public test::PreparationTest {
  protected:
    std::vector<std::string> environment() const {
        return prepare_start(inputs_).value().environment;
    }

    void expect_stored_nowhere(const std::string& secret) const {
        for (const auto& [path, file] : state()) {
            EXPECT_FALSE(std::get<std::string>(file).contains(secret)) << path;
        }
    }
};

TEST_F(EnvironmentOfAStart, HasACloudRoleAndAProxyButNoOtherSecretOfTheShell) {
    accept();
    inputs_.environment = {{"PATH", "/bin"},
                           {"PASSWORD", "x"},
                           {"AWS_SECRET_ACCESS_KEY", "x"},
                           {"AWS_ROLE_ARN", "role"},
                           {"https_proxy", "http://a:hunter2@proxy"}};
    EXPECT_THAT(environment(), ElementsAre("AWS_ROLE_ARN=role", "PATH=/bin",
                                           "https_proxy=http://a:hunter2@proxy"));
    expect_stored_nowhere("hunter2");
}

TEST_F(EnvironmentOfAStart, IsThatOfTheContainerInKubernetes) {
    accept();
    inputs_.identity.deployment = Deployment::kubernetes;
    inputs_.environment = {{"BALLAST_INIT_FD", "3"},
                           {"_JAVA_OPTIONS", "-Xmx1m"},
                           {"JDK_JAVA_OPTIONS", "-Dpassword=x"},
                           {"PLUGIN_TOKEN", "hunter2"}};
    EXPECT_THAT(environment(), ElementsAre("PLUGIN_TOKEN=hunter2"));
    expect_stored_nowhere("hunter2");
}

TEST_F(EnvironmentOfAStart, TakesTheEnvironmentFileAndNeverQuotesIt) {
    const auto file = disk_.path() / "kafka.env";
    accept("kafka: {config: {ballast.environment.file: " + file.string() + "}}\n");
    EXPECT_EQ(refusal(), "BAD_ENVIRONMENT_FILE");
    for (const auto* const wrong :
         {"export A=hunter2", "A=\"hunter2\"", "hunter2/+", "A=hunter2\\u0000",
          "KAFKA_OPTS=hunter2", "_JAVA_OPTIONS=hunter2"}) {
        test::put(file, wrong);
        const auto checked = check_start(inputs_);
        ASSERT_FALSE(checked) << wrong;
        EXPECT_FALSE(checked.error().message.contains("hunter2")) << checked.error().message;
    }
    test::put(file, "# keys\nAWS_SECRET_ACCESS_KEY=hunter2/+=\nAWS_REGION=file\n");
    inputs_.environment = {{"AWS_REGION", "shell"}};
    EXPECT_THAT(environment(), ElementsAre("AWS_REGION=file", "AWS_SECRET_ACCESS_KEY=hunter2/+="));
    expect_stored_nowhere("hunter2");
}

TEST(JvmEnvironment, KnowsTheLettersOfTheFoldersThatHoldRecords) {
    const std::vector<std::filesystem::path> data{"/data", "/home/j\xc3\xbcrgen/data"};
    EXPECT_THAT(jvm_environment({}, data), ElementsAre("LC_ALL=C.UTF-8"));
    EXPECT_THAT(jvm_environment({{"LANG", "de_DE.UTF-8"}}, data), ElementsAre("LANG=de_DE.UTF-8"));
    EXPECT_THAT(jvm_environment({{"LANG", "de_DE.utf8"}, {"LC_ALL", "POSIX"}}, data),
                ElementsAre("LANG=de_DE.utf8", "LC_ALL=C.UTF-8"));
}

}  // namespace
}  // namespace ballast::agent
