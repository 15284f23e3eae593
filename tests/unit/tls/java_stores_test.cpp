#include "common/tls/java_stores.hpp"

#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/tls/server_pair.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::tls {
namespace {

using ::testing::HasSubstr;

// The stores were written by keytool 17 with the password "changeit", and are valid for 100 years.
class JavaStores : public ::testing::Test {
  protected:
    test::TemporaryFolder folder_;

    static std::string stored(const std::string& name) {
        return read_file(std::filesystem::path(BALLAST_JAVA_STORES) / name).value();
    }
    Result<ServerPair> read(const std::map<std::string, std::string>& files) {
        std::filesystem::remove_all(folder_.path() / "tls");
        std::filesystem::create_directory(folder_.path() / "tls");
        for (const auto& [name, content] : files) {
            EXPECT_TRUE(write_file_durably(folder_.path() / "tls" / name, content));
        }
        return read_server_pair(files_in(folder_.path() / "tls"),
                                parse_rfc3339("2030-01-01T00:00:00Z").value());
    }
};

TEST_F(JavaStores, GiveTheSamePairInBothFormatsUnderAnyName) {
    const auto jks = read({{"kafka.keystore.jks", stored("keystore.jks")},
                           {"kafka.truststore.jks", stored("truststore.jks")},
                           {"password", "changeit\r\n"}});
    ASSERT_TRUE(jks) << jks.error().message;
    EXPECT_THAT(jks->pair, HasSubstr("BEGIN PRIVATE KEY"));
    for (const auto* const name : {"keystore.p12", "keystore.jks"}) {
        const auto pkcs12 = read({{name, stored("keystore.p12")},
                                  {"truststore.p12", stored("truststore.p12")},
                                  {"keystore.password", "changeit"},
                                  {"truststore.password", "changeit"}});
        ASSERT_TRUE(pkcs12) << pkcs12.error().message;
        EXPECT_EQ(pkcs12->pair, jks->pair);
        EXPECT_EQ(pkcs12->authority, jks->authority);
    }
}

TEST_F(JavaStores, NameThePasswordFileIfTheyDoNotOpen) {
    for (const auto* const name : {"keystore.p12", "keystore.jks"}) {
        const auto pair = read({{name, stored(name)}, {"password", "wrong"}});
        EXPECT_THAT(
            pair.error().message,
            HasSubstr("password is wrong; the password is read from the file keystore.password"));
    }
}

TEST_F(JavaStores, AreRefusedIfTruncated) {
    const auto whole = stored("truststore.jks");
    EXPECT_TRUE(read_java_store(whole, {}));
    for (std::size_t size = 0; size < whole.size(); ++size) {
        EXPECT_FALSE(read_java_store(whole.substr(0, size), {})) << size;
    }
}

}  // namespace
}  // namespace ballast::tls
