#include "agent/node/scram_correction.hpp"

#include <gmock/gmock.h>

#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

class ScramCorrection : public test::PreparationTest {
  protected:
    void SetUp() override {
        PreparationTest::SetUp();
        inputs_.identity.zookeepers.clear();
        inputs_.identity.quorum.cluster_id = "MkU3OEVBNTcwNTJENDM2Qg";
        inputs_.identity.quorum.controllers = {{.id = 1, .address = inputs_.identity.address}};
        inputs_.identity.birth = true;
        accept_with("scram-sha-512");
    }

    void accept_with(const std::string& authentication) {
        accept(
            "kafka: {version: 4.4.0, listeners: [{name: x, port: 9100, type: internal, "
            "authentication: " +
            authentication + "}]}\n");
    }
    void drop_module() const {
        test::put(inputs_.identity.java_home / "release", "MODULES=\"java.base\"\n");
    }

    std::string reason_for(const std::string& option) const {
        const auto missing = missing_scram_correction(
            inputs_, load_accepted(inputs_.folders).value(), {"java", option});
        return missing ? missing->reason : "";
    }
    std::string held_with() const {
        const auto checked = check_start(inputs_);
        return checked ? "nothing" : checked.error().code;
    }
};

TEST_F(ScramCorrection, IsRequiredOnlyOfANewClusterWithPasswords) {
    EXPECT_EQ(held_with(), "nothing");
    drop_module();
    EXPECT_EQ(held_with(), "SCRAM_CORRECTION_MISSING");
    inputs_.identity.birth = false;
    EXPECT_EQ(held_with(), "nothing");
    inputs_.identity.birth = true;
    accept_with("none");
    EXPECT_EQ(held_with(), "nothing");
}

TEST_F(ScramCorrection, IsReportedWithTheReasonWhyAJvmLacksIt) {
    using ::testing::HasSubstr;
    const auto of_last_release = "-javaagent:" + secret("classes/keep-scram-users.jar").string();
    EXPECT_EQ(reason_for(of_last_release), "");
    EXPECT_THAT(reason_for("-javaagent:/opt/exporter.jar"), HasSubstr("started without it"));
    test::put(inputs_.folders.log() / "scram-uncorrected", "");
    EXPECT_THAT(reason_for(of_last_release), HasSubstr("other code"));
    inputs_.identity.secrets_dir = "/run/a=b";
    EXPECT_THAT(reason_for("-server"), HasSubstr("/run/a=b contains '='"));
    drop_module();
    EXPECT_THAT(reason_for("-server"), HasSubstr("java.instrument"));
}

}  // namespace
}  // namespace ballast::agent
