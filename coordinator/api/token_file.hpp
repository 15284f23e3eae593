// The tokens of the coordinator's API: the static ones and the named ones, each in a file of mode
// 0600 that is read again when it changes. In memory there are only the tokens' digests.
#pragma once

#include <sys/stat.h>

#include <array>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/revocations.hpp"
#include "common/http/message.hpp"

namespace ballast::coordinator {

struct Token {
    std::string name;  // who asks, for records
    http::Role role = http::Role::none;
    std::string digest;  // SHA-256, hexadecimal
    bool reads_records = false;
};

// Two forms. Lines "role:token", where blank ones and those with '#' in front do not count; the
// name is then the role. Or {"tokens":[{"name","role","token"}]}. A role is viewer, operator or
// coordinator; a token has 20 to 512 characters of RFC 6750's b64token. Errors: invalid, with the
// line or member but never the token.
Result<std::vector<Token>> parse_tokens(std::string_view text);

// Event loop only. A file that cannot be used gives nobody a role: an edit that revokes a token is
// never undone by a mistake in it. The tokens of the other file keep working.
class TokenFile {
  public:
    // `file` is CLUSTER_DIR/coordinator/token. The named tokens are those of CLUSTER_DIR.
    explicit TokenFile(const std::filesystem::path& file);

    // Takes as long for a token that is nearly right as for one that is not.
    std::optional<Token> find(std::string_view token);
    // A token that was found before, as it is now; empty where it was taken out.
    std::optional<Token> find_digest(std::string_view digest);
    // Whether an operator certificate with this common name is neither revoked nor without its
    // token.
    bool accepts_certificate(std::string_view subject);
    // Why a file cannot be used; empty if both can.
    std::string problem();

  private:
    // What changes when somebody writes the file or puts another in its place.
    struct Stamp {
        dev_t device = 0;
        ino_t inode = 0;
        mode_t mode = 0;
        off_t size = 0;
        timespec modified{};
        timespec changed{};
        static Stamp of(const struct stat& status);
        bool operator==(const Stamp& other) const;
    };

    struct Source {
        std::filesystem::path file;
        bool is_named = false;  // the file has the named tokens, and need not exist
        std::optional<Stamp> stamp;
        std::vector<Token> tokens;
        std::string problem;

        void refresh();
        Result<std::vector<Token>> read(const struct stat& status) const;
    };

    std::array<Source, 2> sources_;
    std::filesystem::path root_;
    std::optional<Stamp> revoked_stamp_;
    Revocations revoked_;  // Only the entries of tokens. A lost file takes none away.

    const Revocations& revoked();
};

}  // namespace ballast::coordinator
