#include "coordinator/credentials/client_directory.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <iterator>
#include <string>

#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

ClientFileInputs directory_inputs(const char* authentication, const char* password = "s3cret") {
    return {.user = "billing",
            .listener = {"clients", 9092, "internal", "", true, authentication},
            .bootstrap = "a.example:9092,b.example:9092",
            .credentials = {{"password", std::string(password) + "\n"},
                            {"client.key", "KEY\n"},
                            {"client.crt", "CERTIFICATE\n"},
                            {"client.pem", "KEY\nCERTIFICATE\n"}},
            .ca_certificate = "CA\n"};
}

ClientDirectory scram_directory(const char* password) {
    return client_directory(directory_inputs("scram-sha-512", password), false);
}

ClientDirectory files_in_directory(const std::filesystem::path& directory) {
    ClientDirectory files;
    std::error_code absent;
    for (const auto& entry : std::filesystem::directory_iterator(directory, absent)) {
        files[entry.path().filename()] = read_file(entry.path()).value_or("(unreadable)");
    }
    return files;
}

TEST(ClientDirectories, HasOnlyTheLoginThatTheListenerTakes) {
    const auto scram = scram_directory("s3cret");
    EXPECT_FALSE(scram.contains("client.key"));
    EXPECT_EQ(scram.at("password"), "s3cret");
    EXPECT_EQ(parse_properties(scram.at("client.properties")).at("ssl.truststore.certificates"),
              "CA\n");
    EXPECT_THAT(scram.at("librdkafka.properties"), HasSubstr("\nssl.ca.location=ca.crt\n"));
    EXPECT_THAT(scram.at("kafka_config.py"), HasSubstr(R"("security_protocol": "SASL_SSL")"));
    EXPECT_THAT(scram.at("kafka_config.py") + scram.at("README.txt"), Not(HasSubstr("s3cret")));

    const auto mtls = client_directory(directory_inputs("mtls"), false);
    EXPECT_FALSE(mtls.contains("password"));
    EXPECT_THAT(mtls.at("librdkafka.properties"), HasSubstr("\nssl.key.location=client.key\n"));
    EXPECT_THAT(mtls.at("kafka_config.py"),
                HasSubstr(R"("ssl_keyfile": str(_here / "client.key"))"));

    const auto open = client_directory(directory_inputs(""), false);
    EXPECT_FALSE(open.contains("username") || open.contains("password") ||
                 open.contains("client.key"));
    EXPECT_TRUE(open.contains("ca.crt"));

    EXPECT_TRUE(client_directory(directory_inputs("kerberos"), false).empty());
    EXPECT_TRUE(scram_directory("").empty());
}

TEST(ClientDirectories, GivesLibrdkafkaPlainOnlyOverTls) {
    auto inputs = directory_inputs("scram-sha-512");
    const auto files = client_directory(inputs, true);
    EXPECT_THAT(files.at("librdkafka.properties"), HasSubstr("sasl.mechanism=PLAIN"));
    EXPECT_THAT(files.at("client.properties"), HasSubstr("sasl.mechanism=SCRAM-SHA-512"));
    inputs.listener.tls = false;
    EXPECT_THAT(client_directory(inputs, true).at("librdkafka.properties"),
                HasSubstr("sasl.mechanism=SCRAM-SHA-512"));
}

TEST(ClientDirectories, SaysWhereItsAddressesWork) {
    for (const auto* const local : {"127.10.2.1:9092,127.10.2.2:9092", "localhost:1", "[::1]:1"}) {
        EXPECT_THAT(limit_of_reach(local), HasSubstr("loopback")) << local;
    }
    EXPECT_THAT(limit_of_reach("demo-kafka-0.demo-kafka.default.svc.cluster.local:9092"),
                HasSubstr("Kubernetes"));
    EXPECT_EQ(limit_of_reach("10.0.0.1:9092"), "");
    EXPECT_EQ(limit_of_reach("127.example.org:9092"), "");
}

TEST(ClientDirectories, IsPrivateAndReplacesItself) {
    using std::filesystem::perms;
    const test::TemporaryFolder root;
    const auto directory = root.path() / "team";
    ASSERT_TRUE(make_folders(directory));
    ASSERT_TRUE(
        write_client_directory(directory, client_directory(directory_inputs("mtls"), false)));
    EXPECT_EQ(std::filesystem::status(directory).permissions(), perms::owner_all);
    for (const auto& entry : std::filesystem::directory_iterator(directory)) {
        EXPECT_EQ(entry.status().permissions(), perms::owner_read | perms::owner_write);
    }
    ASSERT_TRUE(make_folders(directory / "__pycache__"));
    ASSERT_TRUE(write_client_directory(directory / "", scram_directory("new")));
    EXPECT_EQ(files_in_directory(directory), scram_directory("new"));
    EXPECT_EQ(files_in_directory(root.path()).size(), 1U) << "the old key is gone";
}

TEST(ClientDirectories, ReplacesNothingElse) {
    const test::TemporaryFolder root;
    const auto directory = root.path() / "team";
    const auto refusal = [&](const std::filesystem::path& path, const ClientDirectory& files) {
        const auto before = files_in_directory(directory);
        const auto written = write_client_directory(path, files);
        EXPECT_EQ(files_in_directory(directory), before);
        return written ? "" : written.error().message;
    };
    const auto files = scram_directory("s3cret");
    ASSERT_TRUE(write_client_directory(directory, files));
    EXPECT_THAT(refusal(root.path(), files), HasSubstr("is not empty"));
    EXPECT_THAT(refusal(directory / "password", files), HasSubstr("is not a directory"));
    std::filesystem::create_directory_symlink(directory, root.path() / "link");
    EXPECT_THAT(refusal(root.path() / "link", files), HasSubstr("is not a directory"));
    EXPECT_THAT(refusal(".", files), HasSubstr("working directory"));
    auto other = files;
    other["username"] = "shop";
    EXPECT_THAT(refusal(directory, other), HasSubstr("another user"));
    other = files;
    other["../outside"] = "text";
    EXPECT_THAT(refusal(directory, other), HasSubstr("not a file of a client"));
    ASSERT_TRUE(write_file_durably(directory / "app.py", ""));
    EXPECT_THAT(refusal(directory, files), HasSubstr("contains app.py"));
}

TEST(ClientDirectories, IsWholeAfterACrashAtAnyStep) {
    const auto after = scram_directory("new");
    for (const auto& before : {ClientDirectory(), scram_directory("old")}) {
        const test::TemporaryFolder root("/dev/shm");
        const auto directory = root.path() / "team";
        ASSERT_TRUE(before.empty() || write_client_directory(directory, before));
        int steps = 0;
        for (bool is_written = false; !is_written; ++steps) {
            test::CrashingCalls calls(steps);
            is_written = write_client_directory(directory, after, calls).has_value();
            ASSERT_NE(is_written, calls.crashed()) << steps;
            EXPECT_THAT(files_in_directory(directory), testing::AnyOf(before, after)) << steps;
        }
        EXPECT_GT(steps, std::ssize(after));
        EXPECT_EQ(files_in_directory(directory), after);
    }
}

}  // namespace
}  // namespace ballast
