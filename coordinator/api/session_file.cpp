#include "coordinator/api/session_file.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "common/agent_api/members.hpp"
#include "common/base/files.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kSessionsLimit = std::size_t{256} << 10U;

}  // namespace

void members(auto& json, StoredSession& session) {
    const auto role_word = [](tls::Role role) { return std::string(tls::role_name(role)); };
    json.required("digest", session.digest);
    json.required("ends", session.ends);
    json.required("name", session.grant.name);
    json.required("role", agent_api::Converted{session.grant.role, role_word, tls::parse_role});
    json.required("token_digest", session.grant.token_digest);
    json.no_others();
}

void members(auto& json, std::vector<StoredSession>& sessions) {
    json("sessions", sessions);
    json.no_others();
}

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
    return agent_api::read_message<std::vector<StoredSession>>(text);
}

Result<void> write_sessions(const std::filesystem::path& file,
                            const std::vector<StoredSession>& sessions) {
    const auto root = json_object({{"sessions", agent_api::to_object(sessions)}});
    return write_file_durably(file, to_json(root), 0600);
}

}  // namespace ballast::coordinator
