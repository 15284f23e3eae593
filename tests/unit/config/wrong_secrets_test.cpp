// What people put where certificates and keytabs belong: each is refused with its reason, and the
// broker goes on with those that it has.
#include <gmock/gmock.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <functional>
#include <map>

#include "agent/secrets/listener_secrets.hpp"
#include "common/base/base64.hpp"
#include "common/base/files.hpp"
#include "common/tls/handles.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

using tls::Buffer;
using tls::Certificate;
using tls::Key;

// Of kafka/localhost@EXAMPLE.ORG, a realm that is gone.
constexpr const char* kKeytab =
    "BQIAAABSAAIAC0VYQU1QTEUuT1JHAAVrYWZrYQAJbG9jYWxob3N0AAAAAWsp0nsCABIAIFGlYER6uF+"
    "dJnNFh5qy37nQF2b/"
    "i9MVabY12JE6ibRyAAAAAg==";

struct Wanted {
    Key key{EVP_EC_gen("P-256")};
    std::string name = "kafka-0";
    const char* hosts = "DNS:kafka-0.example";  // null: none
    const char* use = "serverAuth";
    const char* constraints = "CA:FALSE";
    long begins = -3600;
    long ends = 86400;
};

std::string to_pem(const Key& key, const char* pass_phrase) {
    const Buffer out(BIO_new(BIO_s_mem()));
    PEM_write_bio_PKCS8PrivateKey(out.get(), key.get(), EVP_aes_256_cbc(), pass_phrase, 4, nullptr,
                                  nullptr);
    return text_in(out);
}

std::string to_pem(const Certificate& certificate) {
    const Buffer out(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(out.get(), certificate.get());
    return text_in(out);
}

void extend(X509* certificate, int kind, const char* value) {
    if (value != nullptr) {
        auto* const extension = X509V3_EXT_conf_nid(nullptr, nullptr, kind, value);
        X509_add_ext(certificate, extension, -1);
        X509_EXTENSION_free(extension);
    }
}

// Signed by an authority, or by itself.
Certificate make(const Wanted& wanted, const Certificate& authority = nullptr,
                 const Key& signer = nullptr) {
    Certificate made(X509_new());
    X509_set_version(made.get(), 2);
    ASN1_INTEGER_set(X509_get_serialNumber(made.get()), 7);
    X509_gmtime_adj(X509_getm_notBefore(made.get()), wanted.begins);
    X509_gmtime_adj(X509_getm_notAfter(made.get()), wanted.ends);
    X509_set_pubkey(made.get(), wanted.key.get());
    auto* const name = X509_get_subject_name(made.get());
    X509_NAME_add_entry_by_NID(
        name, NID_commonName, MBSTRING_UTF8,
        reinterpret_cast<const unsigned char*>(  // NOLINT(*-reinterpret-cast): as OpenSSL wants it
            wanted.name.c_str()),
        -1, -1, 0);
    X509_set_issuer_name(made.get(), authority ? X509_get_subject_name(authority.get()) : name);
    extend(made.get(), NID_basic_constraints, wanted.constraints);
    extend(made.get(), NID_subject_alt_name, wanted.hosts);
    extend(made.get(), NID_ext_key_usage, wanted.use);
    auto* const key = signer ? signer.get() : wanted.key.get();
    X509_sign(made.get(), key, EVP_PKEY_is_a(key, "ED25519") == 1 ? nullptr : EVP_sha256());
    return made;
}

Wanted an_authority(std::string name) {
    return {.name = std::move(name), .hosts = nullptr, .use = nullptr, .constraints = "CA:TRUE"};
}

// What lies in the folders, and what the document says.
struct Given {
    Wanted root = an_authority("root");
    Certificate authority = make(root);
    std::map<std::string, std::string> files;
    document::Document document;

    Given() {
        show({});
        files["ca.crt"] = to_pem(authority);
        files["keytab"] = kKeytab;
    }
    void show(const Wanted& wanted) {
        files["tls.crt"] = to_pem(make(wanted, authority, root.key));
        files["tls.key"] = to_pem(wanted.key);
    }
    std::string keytab() const { return from_base64(kKeytab).value(); }
};

struct Wrong {
    const char* what;
    std::function<void(Given&)> make;
    const char* says;
};

Wanted with(std::function<void(Wanted&)> change) {
    Wanted wanted;
    change(wanted);
    return wanted;
}

const std::vector<Wrong> kWrong{
    {"no key", [](Given& g) { g.files.erase("tls.key"); }, "tls.key"},
    {"no certificate", [](Given& g) { g.files.erase("tls.crt"); }, "tls.crt"},
    {"no authority", [](Given& g) { g.files.erase("ca.crt"); }, "ca.crt"},
    {"an empty key", [](Given& g) { g.files["tls.key"] = ""; },
     "tls.key contains no PEM private key"},
    {"an empty certificate", [](Given& g) { g.files["tls.crt"] = ""; },
     "tls.crt contains no PEM certif"},
    {"an empty authority", [](Given& g) { g.files["ca.crt"] = "\n"; },
     "ca.crt contains no PEM certificate"},
    {"half a key", [](Given& g) { g.files["tls.key"].resize(60); },
     "tls.key contains no PEM private key"},
    {"half a certificate", [](Given& g) { g.files["tls.crt"].resize(200); }, "no PEM certificate"},
    {"half an authority", [](Given& g) { g.files["ca.crt"].resize(200); }, "no PEM certificate"},
    {"a key still in Base64",
     [](Given& g) { g.files["tls.key"] = "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t"; },
     "no PEM private key"},
    {"a certificate still in Base64",
     [](Given& g) { g.files["tls.crt"] = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t"; },
     "no PEM certificate"},
    {"a key store of Java", [](Given& g) { g.files["tls.crt"] = "\xFE\xED\xFE\xED"; },
     "no PEM certificate"},
    {"a key with a pass phrase",
     [](Given& g) {
         const Wanted wanted;
         g.show(wanted);
         g.files["tls.key"] = to_pem(wanted.key, "word");
     },
     "is protected by a passphrase"},
    {"the key of another certificate",
     [](Given& g) { g.files["tls.key"] = to_pem(Key(EVP_EC_gen("P-256"))); },
     "does not match the first certificate"},
    {"key and certificate in each other's place",
     [](Given& g) { std::swap(g.files["tls.key"], g.files["tls.crt"]); },
     "tls.crt contains no PEM certificate"},
    {"the authority in the certificate's place",
     [](Given& g) { std::swap(g.files["ca.crt"], g.files["tls.crt"]); },
     "does not match the first certificate"},
    {"the authority before the certificate",
     [](Given& g) { g.files["tls.crt"].insert(0, g.files["ca.crt"]); },
     "does not match the first certificate in"},
    {"an authority that did not sign it",
     [](Given& g) { g.files["ca.crt"] = to_pem(make(an_authority("other"))); },
     "not signed by a CA in ca.crt"},
    {"a new authority by the same name",
     [](Given& g) { g.files["ca.crt"] = to_pem(make(an_authority("root"))); },
     "would be rejected by clients"},
    {"a certificate without the one between",
     [](Given& g) {
         const auto between = an_authority("between");
         const Wanted leaf;
         g.files["tls.crt"] =
             to_pem(make(leaf, make(between, g.authority, g.root.key), between.key));
         g.files["tls.key"] = to_pem(leaf.key);
     },
     "lacks the intermediate certificates"},
    {"one signed by no authority",
     [](Given& g) {
         const Wanted between;
         const Wanted leaf;
         const auto signer = make(between, g.authority, g.root.key);
         g.files["tls.crt"] = to_pem(make(leaf, signer, between.key)) + to_pem(signer);
         g.files["tls.key"] = to_pem(leaf.key);
     },
     "would be rejected by clients"},
    {"one that signed itself",
     [](Given& g) {
         const Wanted wanted;
         g.files["tls.crt"] = to_pem(make(wanted));
         g.files["tls.key"] = to_pem(wanted.key);
     },
     "would be rejected by clients"},
    {"one that has ended", [](Given& g) { g.show(with([](Wanted& w) { w.ends = -60; })); },
     "expired"},
    {"one that has not begun", [](Given& g) { g.show(with([](Wanted& w) { w.begins = 3600; })); },
     "not yet valid"},
    {"one that names no host", [](Given& g) { g.show(with([](Wanted& w) { w.hosts = nullptr; })); },
     "has no host name"},
    {"one for clients alone",
     [](Given& g) { g.show(with([](Wanted& w) { w.use = "clientAuth"; })); },
     "would be rejected by clients"},
    {"a short RSA key",
     [](Given& g) { g.show(with([](Wanted& w) { w.key.reset(EVP_RSA_gen(1024)); })); },
     "fewer than 2048 bits"},
    {"a key of Ed25519",
     [](Given& g) {
         g.show(
             with([](Wanted& w) { w.key.reset(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519")); }));
     },
     "use an RSA or EC key"},
    {"an authority that has ended",
     [](Given& g) {
         auto old = an_authority("old");
         old.ends = -60;
         const auto authority = make(old);
         const Wanted leaf;
         g.files["ca.crt"] = to_pem(authority);
         g.files["tls.crt"] = to_pem(make(leaf, authority, old.key));
         g.files["tls.key"] = to_pem(leaf.key);
     },
     "expired"},
    {"a file of a gigabyte, or nearly", [](Given& g) { g.files["tls.crt"].resize(2U << 20U); },
     "tls.crt"},

    {"no keytab", [](Given& g) { g.files.erase("keytab"); }, "keytab"},
    {"an empty keytab", [](Given& g) { g.files["keytab"] = ""; }, "is not a keytab"},
    {"a password", [](Given& g) { g.files["keytab"] = "secret"; }, "is not a keytab"},
    {"a certificate for a keytab", [](Given& g) { g.files["keytab"] = g.files["ca.crt"]; },
     "is not a keytab"},
    {"a cache of tickets", [](Given& g) { g.files["keytab"] = "\x05\x04tickets"; },
     "is not a keytab"},
    {"a keytab of the first form", [](Given& g) { g.files["keytab"] = "\x05\x01tickets"; },
     "is not a keytab"},
    {"a keytab cut short", [](Given& g) { g.files["keytab"] = g.keytab().substr(0, 50); },
     "damaged or truncated"},
    {"a keytab without keys", [](Given& g) { g.files["keytab"] = "\x05\x02"; },
     "no key for kafka/localhost@EXAMPLE.ORG"},
    {"a keytab of another realm", [](Given& g) { g.document.security.realm = "example.org"; },
     "no key for kafka/localhost@example.org"},
    {"a keytab of another host",
     [](Given& g) { g.document.kafka.listeners.back().advertised = "broker-{id}.example:9104"; },
     "no key for kafka/broker-0.example@EXAMPLE.ORG"},
    {"a keytab with an old kind of key",
     [](Given& g) {
         auto old = g.keytab();
         const auto type = old.find(std::string_view("\x00\x12\x00\x20", 4));
         old.at(type + 1) = 0x17;  // arcfour-hmac
         g.files["keytab"] = old;
     },
     "only keys of old encryption types"},
};

class WrongSecrets : public ::testing::TestWithParam<Wrong> {
  protected:
    test::TemporaryFolder folder_;
    test::TemporaryFolder memory_{"/dev/shm"};
    NodeIdentity identity_{.cluster = "demo",
                           .role = Role::kafka,
                           .name = "kafka-0",
                           .address = "127.9.9.9",
                           .secrets_dir = memory_.path() / "demo" / "kafka-0"};

    Result<ChangedSecrets> update(Given& given) const {
        std::filesystem::remove_all(folder_.path() / "given");
        EXPECT_TRUE(make_folders(folder_.path() / "given"));
        for (const auto& [name, text] : given.files) {
            EXPECT_TRUE(write_file_durably(folder_.path() / "given" / name, text, 0600));
        }
        return update_listener_secrets(given.document, NodeFolder{folder_.path() / "node"},
                                       identity_, SystemClock().wall());
    }
    std::map<std::string, std::string> live() const {
        std::map<std::string, std::string> files;
        for (const auto& file : std::filesystem::directory_iterator(identity_.secrets_dir)) {
            files[file.path().filename()] = read_file(file.path()).value();
        }
        return files;
    }
    Given good() const {
        Given given;
        given.document.kafka.listeners = {{.name = "x",
                                           .port = 9100,
                                           .type = "internal",
                                           .advertised = {},
                                           .tls = true,
                                           .authentication = "mtls"},
                                          {.name = "krb",
                                           .port = 9104,
                                           .type = "name",
                                           .advertised = "localhost:9104",
                                           .authentication = "kerberos"}};
        given.document.security = {.certificates = folder_.path() / "given",
                                   .realm = "EXAMPLE.ORG",
                                   .keytab = folder_.path() / "given" / "keytab"};
        return given;
    }
};

TEST_P(WrongSecrets, AreRefusedWithTheirReason) {
    auto given = good();
    const auto first = update(given);
    ASSERT_TRUE(first) << first.error().message;
    const auto before = live();
    GetParam().make(given);
    const auto bad = update(given);
    ASSERT_FALSE(bad) << GetParam().what;
    EXPECT_THAT(bad.error().message, ::testing::HasSubstr(GetParam().says)) << GetParam().what;
    EXPECT_THAT(bad.error().code, ::testing::EndsWith("_UNUSABLE")) << GetParam().what;
    EXPECT_EQ(live(), before) << GetParam().what;
}

INSTANTIATE_TEST_SUITE_P(Each, WrongSecrets, ::testing::ValuesIn(kWrong), [](const auto& row) {
    std::string name = row.param.what;
    std::ranges::replace_if(name, [](char c) { return std::isalnum(c) == 0; }, '_');
    return name;
});

}  // namespace
}  // namespace ballast::agent
