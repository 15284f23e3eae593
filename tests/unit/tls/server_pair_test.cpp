// Certificates as people and other programs save them.
#include "common/tls/server_pair.hpp"

#include <gmock/gmock.h>
#include <openssl/pem.h>

#include "common/base/files.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/handles.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::tls {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

std::string with_crlf(std::string_view text) {
    std::string out;
    for (const char c : text) {
        out += c == '\n' ? "\r\n" : std::string(1, c);
    }
    return out;
}

class ServerPairTest : public ::testing::Test {
  protected:
    test::TemporaryFolder folder_;
    const Authority authority_ = *Authority::create("demo");
    const WallTime now_ = SystemClock().wall();
    std::string authority_text_ = authority_.credentials()->certificate;
    std::string key_;  // issue() sets it
    std::string certificate_ = issue().certificate;

    Credentials issue() {
        auto made = authority_.issue(
            {.name = "kafka-0", .role = Role::node, .addresses = {"kafka-0.example"}});
        EXPECT_TRUE(made);
        key_ = made->key;
        return *std::move(made);
    }
    Result<ServerPair> read(WallTime now) const {
        const auto file = [&](const char* name, const std::string& text) {
            EXPECT_TRUE(write_file_durably(folder_.path() / name, text, 0600));
            return folder_.path() / name;
        };
        return read_server_pair({.ca = file("ca.crt", authority_text_),
                                 .certificate = file("tls.crt", certificate_),
                                 .key = file("tls.key", key_)},
                                now);
    }
    Result<ServerPair> read() const { return read(now_); }
    std::string why() const {
        const auto pair = read();
        return pair ? "" : pair.error().message;
    }
};

TEST_F(ServerPairTest, IsWrittenAsJavaReadsIt) {
    const auto pair = read();
    ASSERT_TRUE(pair) << pair.error().message;
    EXPECT_THAT(pair->pair, StartsWith("-----BEGIN PRIVATE KEY-----\n"));
    EXPECT_THAT(pair->pair, HasSubstr(certificate_));
    EXPECT_EQ(pair->authority, authority_text_);
}

TEST_F(ServerPairTest, IsTheSameHoweverItWasSaved) {
    const auto plain = read()->pair;
    const auto key = parse_key(key_);
    const Buffer traditional(BIO_new(BIO_s_mem()));
    PEM_write_bio_PrivateKey_traditional(traditional.get(), key.get(), nullptr, nullptr, 0, nullptr,
                                         nullptr);
    key_ = with_crlf(text_in(traditional));
    EXPECT_THAT(key_, ::testing::Not(StartsWith("-----BEGIN PRIVATE KEY")));
    certificate_ = "\xEF\xBB\xBF" + with_crlf(certificate_) + "\r\n";
    authority_text_ = "Subject: demo\n" + authority_text_;
    const auto odd = read();
    ASSERT_TRUE(odd) << odd.error().message;
    EXPECT_EQ(odd->pair, plain);
}

TEST_F(ServerPairTest, RefusesACertificateInUtf16) {
    std::string wide = "\xFF\xFE";
    for (const char letter : certificate_) {
        wide += {letter, '\0'};
    }
    certificate_ = wide;
    EXPECT_THAT(why(), HasSubstr("tls.crt contains no PEM certificate"));
}

TEST_F(ServerPairTest, SaysWhatIsWrong) {
    const auto good = std::tuple(authority_text_, certificate_, key_);
    const auto wrong = [&](auto change) {
        std::tie(authority_text_, certificate_, key_) = good;
        change();
        return why();
    };
    EXPECT_THAT(wrong([&] { key_ = authority_.issue({.name = "x", .role = Role::node})->key; }),
                HasSubstr("tls.key does not match the first certificate"));
    EXPECT_THAT(wrong([&] { key_.clear(); }), HasSubstr("no PEM private key"));
    EXPECT_THAT(wrong([&] {
                    const auto key = parse_key(key_);
                    const Buffer locked(BIO_new(BIO_s_mem()));
                    PEM_write_bio_PKCS8PrivateKey(locked.get(), key.get(), EVP_aes_256_cbc(),
                                                  "word", 4, nullptr, nullptr);
                    key_ = text_in(locked);
                }),
                HasSubstr("is protected by a passphrase"));
    EXPECT_THAT(wrong([&] { certificate_ = "PKCS#12"; }),
                HasSubstr("tls.crt contains no PEM certificate"));
    EXPECT_THAT(
        wrong([&] { authority_text_ = Authority::create("other")->credentials()->certificate; }),
        HasSubstr("is not signed by a CA in ca.crt"));
    EXPECT_THAT(wrong([&] { std::swap(authority_text_, certificate_); }), HasSubstr("tls.key"));
    EXPECT_EQ(wrong([] {}), "");
}

// Below another authority, which has others below it, too.
TEST_F(ServerPairTest, MayTrustAnAuthorityAlone) {
    const auto above = *Authority::create("above");
    const auto above_key = parse_key(above.credentials()->key);
    const auto middle = parse_certificate(authority_text_);
    const auto issuer = parse_certificate(above.credentials()->certificate);
    X509_set_issuer_name(middle.get(), X509_get_subject_name(issuer.get()));
    X509_EXTENSION_free(X509_delete_ext(
        middle.get(), X509_get_ext_by_NID(middle.get(), NID_authority_key_identifier, -1)));
    ASSERT_GT(X509_sign(middle.get(), above_key.get(), EVP_sha256()), 0);
    const Buffer text(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(text.get(), middle.get());
    authority_text_ = text_in(text);
    EXPECT_EQ(why(), "");
}

TEST_F(ServerPairTest, ThatHasEndedIsRefused) {
    const auto late = read(now_ + std::chrono::days(365 * 20));
    ASSERT_FALSE(late);
    EXPECT_EQ(late.error().kind, ErrorKind::refused);
    EXPECT_THAT(late.error().message, HasSubstr("expired"));
}

}  // namespace
}  // namespace ballast::tls
