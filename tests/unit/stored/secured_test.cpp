// `ballast nodes prepare` of commit 5b5394ce wrote the files in secured/, whose format is that of
// commit a8552e92. strict/ had no key `security`, and open/ had `security: open` and an mTLS
// listener. Release 0.4.0 had created earlier/, which then got `security: open`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "common/base/files.hpp"
#include "common/document/listeners.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {
namespace {

document::Document stored_with_mode(const char* name, const char* revision) {
    const ClusterFolder folder{std::filesystem::path(BALLAST_STORED) / "secured" / name};
    auto configuration = read_cluster_document(folder).value();
    EXPECT_EQ(storable_text(configuration).value(), read_file(folder.document()).value());
    EXPECT_EQ(document::revision(configuration), revision);
    return configuration;
}

TEST(StoredSecurityMode, AStrictClusterStaysStrict) {
    const auto configuration = stored_with_mode("strict", "642291762341");
    EXPECT_EQ(configuration.mode, document::SecurityMode::strict);
    EXPECT_TRUE(has_current_defaults(configuration));
    EXPECT_EQ(security_protocol(clients_listener(configuration.kafka)), "SASL_SSL");
    EXPECT_THAT(configuration.authorization.super_users, testing::ElementsAre("admin"));
}

TEST(StoredSecurityMode, AnOpenClusterKeepsWhatItsListenerGotAtCreation) {
    const auto configuration = stored_with_mode("open", "6cec54cd8521");
    EXPECT_EQ(configuration.mode, document::SecurityMode::open);
    EXPECT_TRUE(configuration.created.clients_tls);
    EXPECT_THAT(configuration.created.clients_authentication, testing::ElementsAre("mtls"));
}

// 0.4.0 printed this revision for the configuration without the key.
TEST(StoredSecurityMode, AnEarlierClusterKeepsItsRevisionAndDefaults) {
    const auto configuration = stored_with_mode("earlier", "29cd9aa731e0");
    EXPECT_EQ(configuration.mode, document::SecurityMode::open);
    EXPECT_FALSE(has_current_defaults(configuration));
    EXPECT_EQ(security_protocol(clients_listener(configuration.kafka)), "PLAINTEXT");
}

}  // namespace
}  // namespace ballast
