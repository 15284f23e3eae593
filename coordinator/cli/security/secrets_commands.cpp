// `ballast secrets import`: gives the coordinator the credentials that earlier releases kept
// elsewhere.
#include <fmt/format.h>
#include <json/value.h>

#include <vector>

#include "common/base/files.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/security/user_copies.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

Result<Json::Value> secrets_to_import(const ClusterFolder& source, bool with_copies,
                                      Terminal& terminal) {
    auto names = stored_users(source);
    const auto skipped = std::erase_if(
        names, [&](const std::string& name) { return !with_copies && is_user_copy(source, name); });
    if (skipped > 0) {
        terminal.write_error(fmt::format(
            "note: users whose files here are copies of the coordinator's were skipped ({}); if "
            "the coordinator has lost them, add `--from {}`\n",
            skipped, source.root.string()));
    }
    Json::Value body;
    TRY(body["users"], users_to_import(source, names));
    const auto key = read_file(source.ca_key());
    if (key) {
        body["ca_key"] = *key;
        if (const auto password = read_file(source.pki() / kReplicationPassword)) {
            body["replication_password"] = *password;
        }
    } else if (key.error().kind != ErrorKind::not_found) {
        return std::unexpected(key.error());
    }
    return body;
}

std::string imported_secret_line(const Json::Value& item, bool dry_run) {
    const auto result = item["result"].asString();
    const auto what = (item["kind"].asString() == "user" ? "user " : "") + item["name"].asString();
    if (result == "imported") {
        return fmt::format("{}: {}\n", what, dry_run ? "would be imported" : "imported");
    }
    return result == "unchanged"
               ? fmt::format("{}: the coordinator already has it\n", what)
               : fmt::format("{}: not imported, because {}\n", what, item["reason"].asString());
}

Result<int> run_secrets_import(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    TRY(const auto own, find_cluster(choice.name, choice.dir));
    const auto from = read.text("from");
    const bool dry_run = read.flag("dry-run");
    const auto source = from ? ClusterFolder{*from} : own;
    TRY(auto body, secrets_to_import(source, from.has_value(), terminal));
    if (from && body["users"].empty() && !body.isMember("ca_key")) {
        return fail(ErrorKind::not_found,
                    fmt::format("{} has no pki/ca.key and no credentials in users/; specify the "
                                "directory that contains `pki` or `users`",
                                *from));
    }
    body["dry_run"] = dry_run;
    TRY(const auto answer,
        call_admin(choice, {.method = "POST", .path = "/v1/secrets/import", .body = body}));
    add_to_result(answer, terminal);
    if (answer["items"].empty()) {
        terminal.write(fmt::format("there is nothing to import in {}\n", source.root.string()));
    }
    const bool marks_copies = !dry_run && !from && is_on_machines(own);
    int left_out = 0;
    for (const auto& item : answer["items"]) {
        terminal.write(imported_secret_line(item, dry_run));
        if (!item["reason"].asString().empty()) {
            ++left_out;
        } else if (marks_copies && item["kind"].asString() == "user") {
            TRY_VOID(mark_user_copy(own, item["name"].asString()));
        }
    }
    if (left_out > 0) {
        return fail(
            ErrorKind::refused,
            fmt::format("{} of {} items cannot be imported; if a user's credentials on the "
                        "coordinator do not work, `ballast user rotate USER` issues new ones",
                        left_out, answer["items"].size()));
    }
    return kExitDone;
}

}  // namespace

std::vector<CommandSpec> secrets_rows() {
    return {
        {.path = "secrets import",
         .run = run_secrets_import,
         .summary = "Give the coordinator the CA key and user credentials",
         .text = "A cluster from host bundles needs this before its hosts can join, and so does a "
                 "coordinator that has lost credentials which a workstation still has. The command "
                 "sends pki/ca.key, pki/replication.password and users/ from the cluster directory "
                 "to the "
                 "coordinator.\nIt never replaces a credential that the coordinator has, and it is "
                 "safe to run again.",
         .options = {{.name = "from",
                      .value = value(ValueKind::folder, "DIR"),
                      .help = "Read pki/ and users/ from this directory instead"},
                     dry_run(),
                     result_output()},
         .examples = {{"ballast secrets import --dry-run", "Show what would be imported"},
                      {"ballast secrets import --from saved", "Import the users in saved/users"}},
         .exit_codes = {
             {0, "the coordinator has every item"},
             {1, "DIR has nothing to import"},
             {3, "the coordinator is unreachable"},
             {4, "an item differs from the coordinator's or is not valid for this cluster"}}}};
}

}  // namespace ballast::cli
