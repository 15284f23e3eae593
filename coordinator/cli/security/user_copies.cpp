#include "coordinator/cli/security/user_copies.hpp"

#include <fmt/format.h>

#include "common/base/json.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kUserCopyMarker = ".copy";

}  // namespace

bool is_user_copy(const ClusterFolder& folder, const std::string& name) {
    std::error_code error;
    return std::filesystem::exists(users_folder(folder) / name / kUserCopyMarker, error);
}

Result<void> mark_user_copy(const ClusterFolder& folder, const std::string& name) {
    const auto directory = users_folder(folder) / name;
    TRY_VOID(make_folders(directory, kPrivateFolder));
    TRY_VOID(update_file_durably(directory / kUserCopyMarker,
                                 "These files are a copy of the coordinator's.\n", kPrivateFile));
    return {};
}

Result<Json::Value> users_to_import(const ClusterFolder& folder,
                                    const std::vector<std::string>& names) {
    Json::Value users(Json::arrayValue);
    for (const auto& name : names) {
        TRY(const auto files, read_credential_files(users_folder(folder) / name));
        if (!files.empty()) {
            users.append(json_object({{"name", name}, {"files", credential_files_json(files)}}));
        }
    }
    return users;
}

Result<void> write_user_copy(const ClusterFolder& folder, const std::string& name,
                             const Json::Value& files, Terminal& terminal) {
    if (files.empty() || !is_plain_user_name(name)) {
        return {};
    }
    CredentialFiles current;
    for (const auto& file : files.getMemberNames()) {
        current[file] = files[file].asString();
    }
    const auto directory = users_folder(folder) / name;
    if (!is_user_copy(folder, name)) {
        TRY(const auto originals, read_credential_files(directory));
        for (const auto& [file, text] : originals) {
            if (!current.contains(file) || current.at(file) != text) {
                const auto kept = directory / (file + ".replaced");
                TRY_VOID(write_file_durably(kept, text, kPrivateFile));
                print_warning(terminal, fmt::format("this host's {} of user {} differed from the "
                                                    "coordinator's and was saved as {}",
                                                    file, name, kept.string()));
            }
        }
        TRY_VOID(mark_user_copy(folder, name));
    }
    return write_credential_files(directory, current);
}

Result<Json::Value> read_about_users(
    const ClusterChoice& choice, const ClusterFolder& folder, const AdminCall& call,
    const std::function<Result<Json::Value>(const AdminCluster&)>& handler) {
    auto answer = call_admin(choice, call);
    if (answer || !runs_elsewhere(folder) || !coordinator_absence(folder)) {
        return answer;
    }
    TRY(const auto cluster, direct_cluster(choice));
    auto local = handler(cluster);
    if (!local) {
        return answer;
    }
    (*local)["warnings"].append("this output is based on the files on this host: " +
                                answer.error().message);
    return local;
}

}  // namespace ballast::cli
