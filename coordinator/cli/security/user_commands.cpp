// `ballast user`: who may log in.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/base/shell_word.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/client_config_command.hpp"
#include "coordinator/cli/security/user_copies.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// The change is made either way, so its text is printed first.
Result<int> report_user_change(const Json::Value& changed, bool revokes, Terminal& terminal) {
    TRY(const auto answer, api::read<api::UserChange>(changed));
    terminal.write(answer.message + "\n");
    if (!revokes) {
        return kExitDone;
    }
    auto left = *answer.not_enforced;
    if (!answer.not_enforced.is_set()) {
        left.emplace_back(
            "this coordinator is too old to revoke certificates and to close connections; see "
            "`ballast update`");
    }
    terminal.result()["not_enforced"] = text_array(left);
    if (left.empty()) {
        return kExitDone;
    }
    return fail(ErrorKind::refused,
                "the earlier credentials are not refused everywhere yet: " + join(left, "; "),
                "REVOCATION_NOT_ENFORCED");
}

// A member is sent only if its flag is given, because an older coordinator may not know it.
api::Maybe<bool> true_if_given(const Reader& read, const char* option) {
    return read.flag(option) ? api::Maybe(true) : std::nullopt;
}

// `verb` is the result's member: created or rotated.
Result<int> issue_user_credentials(const char* path, const char* verb, const Json::Value& body,
                                   const Reader& read, const ClusterChoice& choice,
                                   Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const std::string& name = read.argument();
    TRY(const auto answer, call_admin(choice, {.method = "POST", .path = path, .body = body}));
    print_each_warning(terminal, answer["warnings"]);
    const auto& files = answer["files"];
    auto& result = terminal.result();
    result["user"] = name;
    result[verb] = true;
    result["directory"] = (users_folder(folder) / name).string();
    result["has_password"] = files.isMember(kUserPassword);
    result["has_certificate"] = files.isMember(kUserCertificate);
    if (is_on_machines(folder)) {
        if (const auto copied = write_user_copy(folder, name, files, terminal); !copied) {
            return fail(ErrorKind::io,
                        fmt::format("the coordinator has the new credentials, but they could not "
                                    "be copied to this host ({}); `ballast client-config {}` "
                                    "copies them again",
                                    copied.error().message, shell_word(name)));
        }
    }
    return report_user_change(answer, body.isMember("revoke"), terminal);
}

Result<int> delete_user(const std::string& name, bool keeps_acls, const ClusterChoice& choice,
                        Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    AdminCall call{.method = "DELETE", .path = "/v1/users", .query = {{"name", name}}};
    if (keeps_acls) {
        call.query["keep_acls"] = "true";
    }
    TRY(const auto answer, call_admin(choice, call));
    print_each_warning(terminal, answer["warnings"]);
    terminal.result()["user"] = name;
    terminal.result()["deleted"] = true;
    if (is_on_machines(folder) && is_plain_user_name(name)) {
        const auto copy = users_folder(folder) / name;
        std::error_code error;
        if (std::filesystem::remove_all(copy, error); error) {
            return std::unexpected(system_error(
                fmt::format("the user is deleted, but its files in {} could not be removed",
                            copy.string()),
                error.value()));
        }
    }
    return report_user_change(answer, true, terminal);
}

std::string users_page(const api::UserList& answer, const Terminal& terminal) {
    if (answer.users.empty()) {
        return "there are no users; create one with `ballast user create NAME`\n";
    }
    Table table({{"USER"}, {"CERTIFICATE EXPIRES"}, {"PASSWORD"}});
    for (const auto& user : answer.users) {
        table.add(
            {{user.name}, {or_dash(user.certificate_ends)}, {user.has_password ? "yes" : "-"}});
    }
    return table.render(terminal);
}

Result<int> run_user_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(auto answer, read_about_users(choice, folder, {.path = "/v1/users"}, list_users));
    Json::Value warnings;
    answer.removeMember("warnings", &warnings);
    const int code = print_or_report(answer, read.output(), users_page, terminal);
    for (const auto& warning : warnings) {
        print_warning(terminal, warning.asString());
    }
    return code;
}

Result<int> run_user_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const api::UserRequest request{read.argument(), true_if_given(read, "allow-less-security")};
    return issue_user_credentials("/v1/users", "created", api::write(request), read, choice,
                                  terminal);
}

Result<int> run_user_rotate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const api::UserRotation request{.name = read.argument(),
                                    .revoke = true_if_given(read, "revoke"),
                                    .certificate_only = true_if_given(read, "certificate-only")};
    return issue_user_credentials("/v1/users/rotate", "rotated", api::write(request), read, choice,
                                  terminal);
}

Result<int> run_user_delete(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    const bool keeps_acls = read.flag("keep-acls");
    const auto plan = [&] {
        return post_admin<api::PreviewAnswer>(choice, "/v1/plan/users/delete",
                                              api::UserDeletionPlanRequest{name, keeps_acls});
    };
    if (read.flag("dry-run")) {
        TRY(const auto answer, plan());
        return report_dry_run(answer.preview, terminal);
    }
    auto effects = guard::unconfirmed(
        effects_of(guard::UserChange{name, guard::UserChange::Kind::remove}), read_consent(read));
    if (!effects.empty()) {
        effects.front().message =
            fmt::format("This revokes the credentials of {}{}, and disconnects its clients.", name,
                        keeps_acls ? "" : ", removes its allow ACLs and quotas");
        // A missing preview must not keep anybody from ending access. The deletion reports errors.
        print_preview((terminal.can_ask() ? plan() : api::PreviewAnswer())
                          .value_or(api::PreviewAnswer())
                          .preview,
                      false, false, terminal);
        TRY_VOID(confirm_effects(effects, {}, "yes", terminal));
    }
    return delete_user(read.argument(), keeps_acls, choice, terminal);
}

Result<int> run_forget_revocations(const Reader& read, const ClusterChoice& choice,
                                   Terminal& terminal) {
    const api::ForgetRevocationsRequest request{
        std::chrono::floor<std::chrono::seconds>(read.duration("older-than")).count(),
        true_if_given(read, "allow-less-security")};
    TRY(const auto answer,
        post_admin<api::ForgottenRevocations>(choice, "/v1/users/forget-revocations", request));
    terminal.result()["forgotten"] = Json::Int64{answer.forgotten};
    terminal.write(fmt::format("forgot {}\n",
                               counted(static_cast<std::size_t>(answer.forgotten), "revocation")));
    return kExitDone;
}

ArgumentSpec one_user() {
    return {.value = value(ValueKind::text, "USER"),
            .help = "User name, as used in ACLs and quotas"};
}

CommandSpec user_list_spec() {
    return {.path = "user list",
            .run = run_user_list,
            .summary = "List the users that can authenticate",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast user list", "List all users and their credential types"}},
            .exit_codes = {{0, "the result was printed"}, {3, "no broker responded"}}};
}

CommandSpec user_create_spec() {
    return {
        .path = "user create",
        .run = run_user_create,
        .summary = "Create a user with SCRAM or mTLS credentials",
        .text =
            "The user gets the credentials that the listeners require: a certificate signed by the "
            "cluster's CA for mTLS, and a password for SCRAM. The coordinator stores them in "
            "files that only their owner can read. `ballast client-config` prints "
            "the client settings that use them.\nA user that Kafka already has keeps its password, "
            "whoever created it. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {{.name = "allow-less-security",
                     .value = flag(),
                     .help = "Create a deleted user again although its name is still a super user"},
                    result_output()},
        .examples = {{"ballast user create billing", "Create the user billing"}},
        .exit_codes = {{0, "the user was created"},
                       {1, "its files could not be copied to this host"},
                       {3, "no broker responded, or the coordinator is unreachable"},
                       {4,
                        "the user exists, the name is reserved or a deleted super user's, no "
                        "listener uses mTLS or SCRAM, or "
                        "`ballast secrets import` must run first"}}};
}

CommandSpec user_rotate_spec() {
    return {
        .path = "user rotate",
        .run = run_user_rotate,
        .summary = "Issue a new password and certificate for a user",
        .text =
            "The old password stops working immediately. Open connections keep working, and "
            "earlier certificates stay valid until they expire, unless you pass --revoke.\nThe "
            "command also works for a declared user, and for one that was created with another "
            "tool. If the command is interrupted, run it again.",
        .arguments = {one_user()},
        .options = {{.name = "revoke",
                     .value = flag(),
                     .help =
                         "Also revoke the earlier certificates, and close the user's connections"},
                    {.name = "certificate-only", .value = flag(), .help = "Keep the password"},
                    result_output()},
        .examples = {{"ballast user rotate billing", "Replace the credentials of billing"},
                     {"ballast user rotate billing --revoke",
                      "Replace credentials that have leaked"}},
        .exit_codes = {
            {0, "the credentials were replaced"},
            {1, "the user does not exist, or its files could not be copied to this host"},
            {3, "no broker responded, or the coordinator is unreachable"},
            {4,
             "the name is reserved, no listener uses mTLS or SCRAM, or `ballast secrets import` "
             "must run first; or the credentials are new, but a broker does not enforce --revoke "
             "yet"}}};
}

CommandSpec user_delete_spec() {
    return {.path = "user delete",
            .run = run_user_delete,
            .summary = "Delete a user and end its access",
            .text =
                "The command deletes the user's password, revokes all its certificates, closes its "
                "connections, and removes its allow ACLs and quotas. It waits until every running "
                "broker refuses the user. If the command is interrupted, run it again.",
            .arguments = {one_user()},
            .options = {{.name = "keep-acls",
                         .value = flag(),
                         .help = "Keep the ACLs and quotas, for a new user of the same name"},
                        dry_run(),
                        result_output()},
            .confirms = kDoNotAsk,
            .risks = {Risk::lockout},
            .examples = {{"ballast user delete billing", "Delete the user billing"}},
            .exit_codes = {
                {0, "the user was deleted, and every running broker refuses it"},
                {1, "the user does not exist, or its files on this host could not be removed"},
                {3, "no broker responded, or the coordinator is unreachable"},
                {4,
                 "it was not confirmed, the user is declared, or Kafka rejected it; or the user "
                 "was deleted, but a broker does not enforce that yet"}}};
}

CommandSpec forget_revocations_spec() {
    constexpr std::int64_t kTwentyYears = 630'720'000;
    return {.path = "user forget-revocations",
            .run = run_forget_revocations,
            .summary = "Make room in the list of revoked users",
            .text =
                "The list holds 5,000 names. The certificates of a forgotten revocation work "
                "again, unless they have expired or their CA has been replaced. Choose an age "
                "beyond their lifetime, or rotate the CA first. Deleted passwords stay deleted.",
            .options = {{.name = "older-than",
                         .value = duration("AGE", 1, kTwentyYears),
                         .help = "Forget the revocations of at least this age",
                         .required = true},
                        {.name = "allow-less-security",
                         .value = flag(),
                         .help = "Accept that their certificates may work again"},
                        result_output()},
            .examples = {{"ballast user forget-revocations --older-than 400d --allow-less-security",
                          "Make room if your CA's certificates last one year"}},
            .exit_codes = {{0, "the revocations were forgotten, or none is that old"},
                           {3, "the coordinator is unreachable"},
                           {4, "it was not confirmed, or the coordinator's clock is wrong"}}};
}

}  // namespace

std::vector<CommandSpec> user_rows() {
    return {user_list_spec(),   user_create_spec(),        user_rotate_spec(),
            user_delete_spec(), forget_revocations_spec(), client_config_spec()};
}

}  // namespace ballast::cli
