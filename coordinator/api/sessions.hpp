// How a browser gets in: a link that works once becomes a session. Links live in memory only and
// end with the coordinator; sessions also in a file. Both are bounded in number.
#pragma once

#include <chrono>
#include <deque>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/clock.hpp"
#include "coordinator/api/grant.hpp"

namespace ballast::coordinator {

// What a browser gets for a link. The cookie it sends to every port of the address, so whoever
// listens on another one may know it: alone it only reads. The second secret stays with the page,
// and cannot be found from the cookie.
struct Login {
    std::string cookie;
    std::string page;
};

// Event loop only. Secrets are kept as digests, so that finding one takes no longer for one that is
// nearly right.
class Sessions {
  public:
    static constexpr std::chrono::minutes kLinkLife{5};
    static constexpr std::chrono::hours kSessionLife{8};
    static constexpr std::size_t kMostLinks = 64;
    static constexpr std::size_t kMostSessions = 256;  // of both the oldest gives way

    // Runs what writes, one after the other; where a disk may hang that is another thread's.
    using Background = std::function<void(std::function<void()>)>;
    static void at_once(const std::function<void()>& write) { write(); }

    // Takes up the sessions of `file` (session_file.hpp), none where it cannot be used; empty: they
    // end with this object, as they do where it cannot be written.
    explicit Sessions(const Clock& clock, std::filesystem::path file = {},
                      Background in_background = at_once);

    // The link's secret, 64 hexadecimal digits.
    std::string make_link(Grant grant);
    // Empty where the link was used, is too old, or never was.
    std::optional<Login> open(std::string_view link);
    std::optional<Grant> find(std::string_view cookie);
    // Ends the session of this cookie, if there is one.
    void close(std::string_view cookie);
    // Whether what changes something comes from the page that has this cookie.
    static bool is_from_page(std::string_view cookie, std::string_view page);

  private:
    struct Entry {
        std::string digest;
        SteadyTime ends;
        Grant grant;
    };
    using Entries = std::deque<Entry>;  // the oldest first

    const Clock& clock_;
    std::filesystem::path file_;
    Background in_background_;
    Entries links_;
    Entries sessions_;

    void add(Entries& entries, std::size_t most, std::chrono::seconds life, std::string_view secret,
             Grant grant);
    void drop_ended(Entries& entries) const;
    void load();
    // After a logout, a file that cannot be written is removed, because it still has the session.
    void save(bool is_logout = false) const;
};

}  // namespace ballast::coordinator
