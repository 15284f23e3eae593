// `ballast edit`: the cluster's document in the user's own editor.
#include <fmt/format.h>
#include <json/json.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include "common/base/files.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/client/pod_command.hpp"
#include "coordinator/cli/config/apply_command.hpp"
#include "coordinator/cli/config/declaration_apply.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/java_launch.hpp"
#include "coordinator/plan/changes/revision_text.hpp"

namespace ballast::cli {
namespace {

namespace fs = std::filesystem;

std::string editor() {
    for (const auto* name : {"VISUAL", "EDITOR"}) {
        const char* const value = std::getenv(name);
        if (value != nullptr && *value != '\0') {
            return value;
        }
    }
    return "editor";  // Debian's choice of the machine
}

// A new file that only its owner reads: documents may hold secrets.
Result<fs::path> new_file(const std::string& text) {
    std::error_code error;
    constexpr int kSuffix = 5;
    auto name = (fs::temp_directory_path(error) / "ballast-edit-XXXXXX.yaml").string();
    const int fd = error ? -1 : ::mkstemps(name.data(), kSuffix);
    if (fd < 0) {
        return std::unexpected(system_error("cannot create a temporary file to edit", errno));
    }
    ::close(fd);
    TRY_VOID(write_file_durably(name, text, kPrivateFile));
    return fs::path(name);
}

// The variable may hold options, so a shell splits it, as for git.
Result<void> run_editor(const fs::path& file) {
    const auto command = editor();
    std::vector<std::string> words{"sh", "-c", command + " \"$1\"", "sh", file.string()};
    const auto argv = to_argv(words);
    pid_t pid = 0;
    const int failed = ::posix_spawnp(&pid, "sh", nullptr, nullptr, argv.data(), environ);
    if (failed != 0) {
        return std::unexpected(system_error("cannot run a shell for the editor", failed));
    }
    int status = 0;
    TEMP_FAILURE_RETRY(::waitpid(pid, &status, 0));
    if (status != 0) {
        return fail(ErrorKind::io,
                    fmt::format("the editor `{}` exited with an error, so nothing was changed; set "
                                "VISUAL or EDITOR to choose another editor",
                                command));
    }
    return {};
}

// The text to edit, and its path.
struct Draft {
    fs::path file;
    std::string text;
};

Result<Draft> make_draft(const ClusterChoice& choice) {
    if (release_of(choice)) {
        return fail(ErrorKind::refused,
                    "in Kubernetes, the cluster configuration comes from the chart's values: edit "
                    "them and run `helm upgrade` with -f",
                    "KEPT_BY_CHART");
    }
    TRY(const auto answer, get<api::ClusterDocument>(choice, "/v1/document"));
    TRY(const auto coordinator, coordinator_of(choice));
    TRY(const auto declared, present_declarations(coordinator));
    Draft draft{.file = {},
                .text = revision_text(static_cast<int>(*answer.number),
                                      fmt::format("{}{}\n# Your changes are applied when you save "
                                                  "and exit. Leave the file unchanged to cancel.",
                                                  kNamesDeclarations, digest_of(declared)),
                                      answer.text + document::to_yaml(declared))};
    TRY(draft.file, new_file(draft.text));
    return draft;
}

Result<int> run_edit(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    start_operation_result(false, terminal);
    terminal.result()["changes"] = Json::arrayValue;
    TRY(const auto draft, make_draft(choice));
    const auto& file = draft.file;
    std::error_code ignored;
    const auto edited = run_editor(file);
    const auto text = edited ? read_file(file) : std::unexpected(edited.error());
    if (!text) {
        fs::remove(file, ignored);
        return report_error(terminal, text.error());
    }
    int code = kExitDone;
    if (*text == draft.text) {
        terminal.write("nothing was changed\n");
    } else {
        // The time in the editor does not count toward --timeout.
        code = run_apply({.file = file, .is_edited_copy = true}, read, choice, terminal);
    }
    if (code == kExitDone) {
        fs::remove(file, ignored);
    } else {
        terminal.result()["saved_file"] = file.string();
        terminal.write_error(fmt::format(
            "your edits were saved; to apply them, run `ballast apply {}`\n", file.string()));
    }
    return code;
}

CommandSpec edit_spec() {
    CommandSpec command{
        .path = "edit",
        .run = run_edit,
        .summary = "Edit the cluster configuration and apply it",
        .text =
            "Opens the current configuration in $VISUAL, $EDITOR or `editor`, and applies the "
            "saved file like `ballast apply`. If that fails, your edits are kept in a file and "
            "its path is printed.",
        .options = {result_output()},
        .operation = OperationSpec{.restarts = true, .unavailable_help = kApplyUnavailableHelp},
        .examples = {{"ballast edit --wait", "Edit, apply, and follow the progress"}},
        .exit_codes = {
            {0, "the operation has started, or nothing was changed; with --wait, it is done"},
            {1,
             "the configuration is invalid, or its Kafka version is not installed; with "
             "--wait, the operation was paused, halted or cancelled"},
            {3, kNoCoordinator},
            {4, "the change was refused or not confirmed; the reasons are printed"},
            {5, kOperationTimedOut}}};
    return with_consents(std::move(command));
}

}  // namespace

std::vector<CommandSpec> edit_rows() {
    return {edit_spec()};
}

}  // namespace ballast::cli
