#include "common/web_config/basic_auth.hpp"

#include "common/base/base64.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/net/blocking.hpp"
#include "common/web_config/password_hash.hpp"

namespace ballast::web {

namespace net = boost::asio;

namespace {

// Of no password.
constexpr const char* kNobody = "$2b$10$abcdefghijklmnopqrstuu37RkUr9H1EPO4Rc63Ngz60LSVREthYa";
constexpr std::size_t kMostCredentials = 4096;

// In the line of those who wait for the thread.
class Place {
  public:
    explicit Place(std::size_t& line) : line_(line) { ++line_; }
    ~Place() { --line_; }
    Place(const Place&) = delete;
    Place& operator=(const Place&) = delete;

  private:
    std::size_t& line_;
};

}  // namespace

std::optional<std::pair<std::string, std::string>> read_basic(std::string_view authorization) {
    constexpr std::string_view kScheme = "basic ";
    if (to_lower(authorization.substr(0, kScheme.size())) != kScheme) {
        return std::nullopt;
    }
    const auto text = trim(authorization.substr(kScheme.size()));
    const auto plain = text.size() > kMostCredentials ? std::nullopt : from_base64(text);
    const auto colon = plain ? plain->find(':') : std::string::npos;
    if (colon == std::string::npos) {
        return std::nullopt;
    }
    return std::pair(plain->substr(0, colon), plain->substr(colon + 1));
}

net::awaitable<BasicAuth::Verdict> BasicAuth::check(Users users, std::string authorization) {
    auto given = read_basic(authorization);
    if (!given) {
        co_return Verdict::refused;
    }
    const auto user = users.find(given->first);
    const std::string hash = user == users.end() ? kNobody : user->second;
    const auto digest = sha256_hex(given->first + '\0' + given->second + '\0' + hash);
    if (std::ranges::find(known_, digest) != known_.end()) {
        co_return Verdict::allowed;
    }
    if (waiting_ >= kMostAtOnce) {
        co_return Verdict::busy;
    }
    const Place place(waiting_);
    const bool fits = co_await run_blocking(
        pool_, [password = std::move(given->second), hash] { return matches(password, hash); });
    if (!fits || user == users.end()) {
        co_return Verdict::refused;
    }
    known_.push_back(digest);
    if (known_.size() > kMostKnown) {
        known_.pop_front();
    }
    co_return Verdict::allowed;
}

}  // namespace ballast::web
