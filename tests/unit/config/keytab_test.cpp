#include "agent/secrets/keytab.hpp"

#include <gmock/gmock.h>

#include "common/base/base64.hpp"

namespace ballast::agent {
namespace {

using ::testing::ElementsAre;

// As kadmin wrote them (MIT krb5 1.20.1) for a realm that is gone: of kafka/localhost version 2,
// and then 3 with a second kind of key, beside another principal.
constexpr const char* kOld =
    "BQIAAABSAAIAC0VYQU1QTEUuT1JHAAVrYWZrYQAJbG9jYWxob3N0AAAAAWsp0nsCABIAIFGlYER6uF+"
    "dJnNFh5qy37nQF2b/"
    "i9MVabY12JE6ibRyAAAAAg==";
constexpr const char* kNew =
    "BQIAAABSAAIAC0VYQU1QTEUuT1JHAAVrYWZrYQAJbG9jYWxob3N0AAAAAWsp0nsDABIAILCtWgEt8F0zp5BtRXvegoirLy"
    "gd"
    "TH/"
    "uQTbspKUVmo/"
    "hAAAAAwAAAEIAAgALRVhBTVBMRS5PUkcABWthZmthAAlsb2NhbGhvc3QAAAABaynSewMAEQAQjpR/"
    "hghuxbBKRgNFOYh/"
    "kQAAAAMAAABHAAEAC0VYQU1QTEUuT1JHAAVhbGljZQAAAAFrKdJ7AgASACARhxsSkN23AY9lUWHSbWs3"
    "yuSNB83jYJ2liuSUO/TZfAAAAAIAAAA3AAEAC0VYQU1QTEUuT1JHAAVhbGljZQAAAAFrKdJ7AgARABByzxur2G6GLj4z/"
    "U8+A7HMAAAAAg==";

std::vector<std::string> keys_in(std::string_view file) {
    std::vector<std::string> keys;
    for (const auto& entry : parse_keytab(file).value()) {
        keys.push_back(entry.principal + " " + std::to_string(entry.version) +
                       (entry.is_aes() ? "" : " old"));
    }
    return keys;
}

TEST(Keytab, IsReadAsItIsAndAsBase64) {
    constexpr const char* kKafka = "kafka/localhost@EXAMPLE.ORG 3";
    constexpr const char* kAlice = "alice@EXAMPLE.ORG 2";
    EXPECT_THAT(keys_in(std::string(kNew) + "\n"), ElementsAre(kKafka, kKafka, kAlice, kAlice));
    EXPECT_EQ(keys_in(from_base64(kNew).value()), keys_in(kNew));
}

TEST(Keytab, KeepsTheKeysOfTheVersionBefore) {
    const auto newer = parse_keytab(kNew).value();
    const auto older = parse_keytab(kOld).value();
    const auto merged = merge_keytabs(newer, older);
    EXPECT_EQ(parse_keytab(merged).value().size(), newer.size() + 1);
    EXPECT_EQ(merge_keytabs(newer, parse_keytab(merged).value()), merged) << "and grows no further";
    EXPECT_EQ(merge_keytabs(newer, {}), from_base64(kNew).value());
}

TEST(Keytab, KeepsThePreviousKeysWhenAVersionWasSkipped) {
    const auto key = [](std::uint32_t version) {
        return KeytabEntry{
            .principal = "kafka", .version = version, .record = "v" + std::to_string(version)};
    };
    const auto file = [](const std::vector<KeytabEntry>& all) { return merge_keytabs(all, {}); };
    EXPECT_EQ(merge_keytabs({key(5)}, {key(2), key(1)}), file({key(5), key(2)}));
    EXPECT_EQ(merge_keytabs({key(5)}, {key(5), key(2)}), file({key(5), key(2)}));
    EXPECT_EQ(merge_keytabs({key(5), key(2)}, {key(2)}), file({key(5), key(2)}));
}

TEST(Keytab, ThatIsCutOrNoneIsRefused) {
    const auto whole = from_base64(kNew).value();
    for (std::size_t size = 8; size + 1 < whole.size(); ++size) {
        const auto entries = parse_keytab(std::string_view(whole).substr(0, size));
        EXPECT_TRUE(!entries || entries->size() < 4) << size;
    }
    EXPECT_FALSE(parse_keytab(""));
    EXPECT_FALSE(parse_keytab("-----BEGIN CERTIFICATE-----"));
    EXPECT_FALSE(parse_keytab(std::string_view("\x05\x02\x7F\xFF\xFF\xFF", 6)));
    EXPECT_FALSE(parse_keytab(std::string_view("\x05\x02\x80\x00\x00\x00", 6))) << "a huge hole";
}

}  // namespace
}  // namespace ballast::agent
