#include "coordinator/api/session_file.hpp"

#include <fmt/format.h>
#include <json/json.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kSessionsLimit = std::size_t{256} << 10U;

Result<StoredSession> read_session(const JsonView& entry) {
    TRY_VOID(entry.only({"digest", "ends", "name", "role", "token_digest"}));
    StoredSession session;
    TRY(session.digest, entry.string("digest"));
    TRY(const auto ends, entry.string("ends"));
    TRY(session.ends, parse_rfc3339(ends));
    TRY(session.grant.name, entry.string("name"));
    TRY(const auto role, entry.string("role"));
    session.grant.role = tls::parse_role(role);
    TRY(session.grant.token_digest, entry.string("token_digest"));
    return session;
}

}  // namespace

Result<std::vector<StoredSession>> read_sessions(const std::filesystem::path& file) {
    struct stat status{};
    if (lstat(file.c_str(), &status) != 0) {
        return std::unexpected(system_error("cannot access " + file.string(), errno));
    }
    if (!S_ISREG(status.st_mode) || status.st_uid != geteuid() || (status.st_mode & 0077U) != 0) {
        return fail(
            ErrorKind::invalid,
            fmt::format("{} must be a regular file with mode 0600 that the current user owns",
                        file.string()));
    }
    TRY(const auto text, read_file(file, kSessionsLimit));
    TRY(const auto root, parse_json(text));
    const JsonView document(root);
    TRY_VOID(document.only({"sessions"}));
    TRY(const auto entries, document.objects("sessions"));
    std::vector<StoredSession> sessions;
    for (const auto& entry : entries) {
        TRY(auto session, read_session(entry));
        sessions.push_back(std::move(session));
    }
    return sessions;
}

Result<void> write_sessions(const std::filesystem::path& file,
                            const std::vector<StoredSession>& sessions) {
    Json::Value root;
    root["sessions"] = json_array(sessions, [](const auto& session) {
        return json_object({{"digest", session.digest},
                            {"ends", to_rfc3339(session.ends)},
                            {"name", session.grant.name},
                            {"role", std::string(tls::role_name(session.grant.role))},
                            {"token_digest", session.grant.token_digest}});
    });
    return write_file_durably(file, to_json(root), 0600);
}

}  // namespace ballast::coordinator
