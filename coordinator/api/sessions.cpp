#include "coordinator/api/sessions.hpp"

#include <algorithm>
#include <utility>

#include "common/base/bytes.hpp"
#include "coordinator/api/session_file.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kSecretBytes = 32;
// Of cookies with a second secret; those without are hexadecimal digits alone.
constexpr char kPaired = 'p';

std::string cookie_of(std::string_view page) {
    return kPaired + sha256_hex(page);
}

}  // namespace

Sessions::Sessions(const Clock& clock, std::filesystem::path file, Background in_background)
    : clock_(clock), file_(std::move(file)), in_background_(std::move(in_background)) {
    load();
}

std::string Sessions::make_link(Grant grant) {
    auto link = random_hex(kSecretBytes);
    add(links_, kMostLinks, kLinkLife, link, std::move(grant));
    return link;
}

std::optional<Login> Sessions::open(std::string_view link) {
    drop_ended(links_);
    const auto entry = std::ranges::find(links_, sha256_hex(link), &Entry::digest);
    if (entry == links_.end()) {
        return std::nullopt;
    }
    auto grant = std::move(entry->grant);
    links_.erase(entry);
    auto page = random_hex(kSecretBytes);
    Login login{.cookie = cookie_of(page), .page = std::move(page)};
    add(sessions_, kMostSessions, kSessionLife, login.cookie, std::move(grant));
    save();
    return login;
}

bool Sessions::is_from_page(std::string_view cookie, std::string_view page) {
    return cookie == cookie_of(page);
}

std::optional<Grant> Sessions::find(std::string_view cookie) {
    drop_ended(sessions_);
    const auto entry = std::ranges::find(sessions_, sha256_hex(cookie), &Entry::digest);
    if (entry == sessions_.end()) {
        return std::nullopt;
    }
    return entry->grant;
}

void Sessions::close(std::string_view cookie) {
    const auto entry = std::ranges::find(sessions_, sha256_hex(cookie), &Entry::digest);
    if (entry != sessions_.end()) {
        sessions_.erase(entry);
        save(/*is_logout=*/true);
    }
}

void Sessions::add(Entries& entries, std::size_t most, std::chrono::seconds life,
                   std::string_view secret, Grant grant) {
    drop_ended(entries);
    while (entries.size() >= most) {
        entries.pop_front();
    }
    entries.push_back(
        {.digest = sha256_hex(secret), .ends = clock_.steady() + life, .grant = std::move(grant)});
}

// All have the same life, so the oldest end first.
void Sessions::drop_ended(Entries& entries) const {
    const auto now = clock_.steady();
    while (!entries.empty() && entries.front().ends <= now) {
        entries.pop_front();
    }
}

// The wall clock may have jumped since: no session gets longer than it may be.
void Sessions::load() {
    const auto now = clock_.wall();
    auto stored = file_.empty() ? std::vector<StoredSession>{}
                                : read_sessions(file_).value_or(std::vector<StoredSession>{});
    for (auto& session : stored) {
        if (session.ends > now) {
            const auto left = std::min<SteadyTime::duration>(session.ends - now, kSessionLife);
            sessions_.push_back({.digest = std::move(session.digest),
                                 .ends = clock_.steady() + left,
                                 .grant = std::move(session.grant)});
        }
    }
    std::ranges::sort(sessions_, {}, &Entry::ends);
    while (sessions_.size() > kMostSessions) {
        sessions_.pop_front();
    }
}

void Sessions::save(bool is_logout) const {
    if (file_.empty()) {
        return;
    }
    std::vector<StoredSession> stored;
    for (const auto& entry : sessions_) {
        stored.push_back({.digest = entry.digest,
                          .ends = clock_.wall() + (entry.ends - clock_.steady()),
                          .grant = entry.grant});
    }
    // Nobody is kept out by a disk that is full: the session then ends with the coordinator.
    in_background_([file = file_, stored = std::move(stored), is_logout] {
        if (!write_sessions(file, stored) && is_logout) {
            std::error_code ignored;
            std::filesystem::remove(file, ignored);
        }
    });
}

}  // namespace ballast::coordinator
