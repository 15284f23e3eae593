// The node's side of a store: what it keeps, for how long, and what it says.
#include "agent/secrets/fetched_secrets.hpp"

#include <gmock/gmock.h>

#include "agent/secrets/listener_secrets.hpp"
#include "tests/unit/config/support.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

namespace fs = std::filesystem;
using std::chrono::seconds;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Certificates want the time of today.
class MovingClock final : public Clock {
  public:
    SteadyTime steady() const override { return SteadyTime{std::chrono::hours{1000}} + passed; }
    WallTime wall() const override { return begun_ + passed; }
    seconds passed{0};

  private:
    WallTime begun_ = SystemClock().wall();
};

struct FakeStore final : SecretStore {
    static inline std::string problem;
    static inline int asked = 0;
    static inline std::string certificate;
    static inline std::string key;
    static inline std::string authority;

    net::awaitable<Result<SecretFiles>> fetch(WantedSecret wanted) override {
        ++asked;
        EXPECT_EQ(wanted.place, "pki/sign/kafka-0");
        if (!problem.empty()) {
            co_return fail(ErrorKind::unreachable, problem);
        }
        SecretFiles files;
        files.content = {
            {"tls.crt", certificate}, {"tls.key", key}, {"ca.crt", authority}, {kIssued, ""}};
        co_return files;
    }
    net::awaitable<Result<void>> keep_login() override { co_return Result<void>{}; }
};

class FetchedSecretsTest : public test::IoFixture {
  protected:
    FetchedSecretsTest() {
        identity_.secrets_dir = memory_.path() / "demo" / "kafka-0";
        document_.kafka.listeners = {
            {.name = "x", .port = 9100, .type = "internal", .advertised = {}, .tls = true}};
        document_.security.certificates = "vault:pki/sign/{node}";
        document_.security.vault.address = "https://vault";
        FakeStore::problem.clear();
        FakeStore::asked = 0;
        FakeStore::authority = authority_.credentials()->certificate;
        issue();
        fetched_ = agent();
    }
    void issue() const {
        const auto made = authority_.issue({.name = "kafka-0",
                                            .role = tls::Role::node,
                                            .addresses = {"kafka-0.example"},
                                            .valid_for = std::chrono::days(30)});
        FakeStore::certificate = made->certificate;
        FakeStore::key = made->key;
    }
    std::unique_ptr<FetchedSecrets> agent() {
        return std::make_unique<FetchedSecrets>(FetchedSecrets::Parts{
            .identity = identity_,
            .disk = disk_,
            .clock = clock_,
            .document = [this] { return Result<document::Document>(document_); },
            .make_store = [](const auto&, const auto&, auto&, const auto&)
                -> std::unique_ptr<SecretStore> { return std::make_unique<FakeStore>(); }});
    }
    testing::AssertionResult bring() {
        why_ = run(fetched_->bring());
        return why_ ? testing::AssertionSuccess()
                    : testing::AssertionFailure() << why_.error().message;
    }
    void look() {
        run([](FetchedSecrets& fetched) -> net::awaitable<bool> {
            co_await fetched.look();
            co_return true;
        }(*fetched_));
    }
    std::string served() const {
        return read_file(certificates_folder(document_, identity_) / "tls.crt").value_or("");
    }
    void pass(seconds time) { clock_.passed += time; }

    test::TemporaryFolder memory_{"/dev/shm"};
    NodeIdentity identity_ = test::example_node(Role::kafka, 0);
    document::Document document_;
    tls::Authority authority_ = *tls::Authority::create("company");
    net::thread_pool disk_{1};
    MovingClock clock_;
    Result<void> why_;
    std::unique_ptr<FetchedSecrets> fetched_;
};

TEST_F(FetchedSecretsTest, HoldABrokerThatNeverGotAny) {
    FakeStore::problem = "Vault is sealed";
    ASSERT_FALSE(bring());
    EXPECT_EQ(why_.error().code, "SECRETS_NOT_FETCHED");
    EXPECT_EQ(why_.error().message, "tls.certificates (vault:pki/sign/kafka-0): Vault is sealed");
    FakeStore::problem.clear();
    EXPECT_TRUE(bring());
    EXPECT_EQ(served(), FakeStore::certificate);
    const auto update =
        update_listener_secrets(document_, NodeFolder{memory_.path()}, identity_, clock_.wall());
    ASSERT_TRUE(update) << update.error().message;
    EXPECT_TRUE(update->certificates) << "everybody else reads files";
    for (const auto& entry : fs::recursive_directory_iterator(identity_.secrets_dir)) {
        const auto rights = entry.status().permissions() & fs::perms::all;
        EXPECT_EQ(rights, entry.is_directory() ? fs::perms::owner_all : fs::perms::owner_read)
            << entry.path();
    }
}

TEST_F(FetchedSecretsTest, AreRenewedAtTwoThirdsAndStayWhileTheStoreIsAway) {
    ASSERT_TRUE(bring());
    const auto first = served();
    pass(std::chrono::days(19));
    look();
    EXPECT_EQ(FakeStore::asked, 1);
    issue();
    pass(std::chrono::days(1));
    FakeStore::problem = "Vault is sealed";
    for (int i = 0; i < 600; ++i) {
        look();
        pass(seconds{1});
    }
    EXPECT_EQ(served(), first);
    EXPECT_LT(FakeStore::asked, 20) << "in ten minutes";
    ASSERT_EQ(fetched_->warnings().size(), 1U);
    EXPECT_THAT(fetched_->warnings().front().reason, HasSubstr("Vault is sealed"));
    EXPECT_TRUE(bring()) << "a start takes what is there";
    FakeStore::problem.clear();
    pass(seconds{60});
    look();
    EXPECT_EQ(served(), FakeStore::certificate);
    EXPECT_THAT(fetched_->warnings(), IsEmpty());
}

TEST_F(FetchedSecretsTest, StayWhereTheNextOnesAreNoGood) {
    ASSERT_TRUE(bring());
    const auto first = served();
    pass(std::chrono::days(21));
    FakeStore::key = authority_.issue({.name = "x", .role = tls::Role::node})->key;
    look();
    EXPECT_EQ(served(), first);
    ASSERT_EQ(fetched_->warnings().size(), 1U);
    EXPECT_THAT(fetched_->warnings().front().reason,
                HasSubstr("kafka-0): tls.key does not match the first certificate"));
}

TEST_F(FetchedSecretsTest, OutliveTheAgentAndALogout) {
    ASSERT_TRUE(bring());
    FakeStore::problem = "away";
    fetched_ = agent();
    EXPECT_TRUE(bring()) << "the next agent finds them";
    look();
    EXPECT_EQ(FakeStore::asked, 1);
    fs::remove_all(identity_.secrets_dir);
    look();
    EXPECT_EQ(served(), FakeStore::certificate);
}

TEST_F(FetchedSecretsTest, OfTheNextDocumentAreThereBeforeItCounts) {
    ASSERT_TRUE(bring());
    auto next = document_;
    next.security.vault.address = "https://other";
    ASSERT_TRUE(run(fetched_->bring(next)));
    EXPECT_EQ(FakeStore::asked, 2);
    EXPECT_TRUE(fs::exists(certificates_folder(document_, identity_)));
    ASSERT_TRUE(begin_listener_secrets(next, NodeFolder{memory_.path()}, identity_));
    EXPECT_FALSE(fs::exists(certificates_folder(document_, identity_)));
    EXPECT_TRUE(fs::exists(certificates_folder(next, identity_)));
}

}  // namespace
}  // namespace ballast::agent
