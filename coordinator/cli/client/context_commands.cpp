// `ballast context ...`, and every other command for a cluster that is named by a context.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>

#include "coordinator/cli/client/contexts.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/install/machine_prepare.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

Result<Contexts> own_contexts() {
    TRY(const auto folders, user_folders());
    return Contexts(folders.data);
}

std::string render(const std::vector<Context>& contexts, OutputFormat format,
                   const Terminal& terminal) {
    Table table({{"NAME"}, {"RELEASE"}, {"NAMESPACE"}, {"KUBECTL CONTEXT"}});
    Answer::List list;
    for (const auto& [name, release, name_space, kubectl] : contexts) {
        table.add({{name}, {release}, {name_space}, {kubectl}});
        list.emplace_back(Answer::Members{{"name", name},
                                          {"release", release},
                                          {"namespace", name_space},
                                          {"kubectl_context", kubectl}});
    }
    const Answer answer = std::move(list);
    return format == OutputFormat::json   ? answer.json()
           : format == OutputFormat::yaml ? answer.yaml()
                                          : table.render(terminal);
}

int report_added(const std::string& name, const char* platform, Terminal& terminal) {
    terminal.result()["name"] = name;
    terminal.result()["platform"] = platform;
    terminal.write(fmt::format("context {0} was added; next: ballast health --name {0}\n", name));
    return 0;
}

// Of files of this machine, or of `ballast` itself.
template <class... Local>
bool is_one_of(const Command& command) {
    return (std::holds_alternative<Local>(command) || ...);
}

}  // namespace

int run_context_add(const ContextAddOptions& options, Terminal& terminal) {
    if (options.archive.empty() == !options.kubernetes) {
        return report_error(terminal,
                            {ErrorKind::invalid,
                             "specify where the cluster runs: either --kubernetes, or --archive "
                             "FILE with the operator bundle from `ballast nodes prepare`",
                             {}});
    }
    if (!options.archive.empty()) {
        const auto added = add_cluster_of(options.archive, options.name);
        if (!added) {
            return report_error(terminal, added.error());
        }
        return report_added(options.name, "hosts", terminal);
    }
    const auto contexts = own_contexts();
    const Context context{.name = options.name,
                          .release = options.release.empty() ? options.name : options.release,
                          .name_space = options.name_space,
                          .kubectl = options.kubectl};
    const auto added = contexts ? contexts->add(context) : std::unexpected(contexts.error());
    if (!added) {
        return report_error(terminal, added.error());
    }
    terminal.result()["release"] = context.release;
    terminal.result()["namespace"] = context.name_space;
    terminal.result()["kubectl_context"] = context.kubectl;
    return report_added(options.name, "kubernetes", terminal);
}

int run_context_list(const ContextListOptions& options, Terminal& terminal) {
    const auto contexts = own_contexts();
    const auto list = contexts ? contexts->list() : std::unexpected(contexts.error());
    if (!list) {
        return report_error(terminal, list.error());
    }
    terminal.write(render(*list, options.output, terminal));
    return 0;
}

int run_context_remove(const ContextRemoveOptions& options, Terminal& terminal) {
    const auto contexts = own_contexts();
    const auto removed =
        contexts ? contexts->remove(options.name) : std::unexpected(contexts.error());
    terminal.result()["name"] = options.name;
    terminal.result()["removed"] = removed.has_value();
    return removed ? 0 : report_error(terminal, removed.error());
}

std::optional<int> run_in_context(const Invocation& invocation, std::span<const std::string> words,
                                  Terminal& terminal) {
    const char* preset = std::getenv("BALLAST_CLUSTER");
    const std::string name = !invocation.name.empty() ? invocation.name
                             : preset == nullptr      ? ""
                                                      : preset;
    if (name.empty() || !invocation.dir.empty() ||
        is_one_of<ConfigValidateOptions, ConfigRenderOptions, ConfigImportOptions,
                  CompletionOptions, VersionOptions, ContextAddOptions, ContextListOptions,
                  ContextRemoveOptions>(invocation.command)) {
        return std::nullopt;
    }
    const auto contexts = own_contexts();
    const auto list = contexts ? contexts->list() : std::unexpected(contexts.error());
    if (!list) {
        return report_error(terminal, list.error());
    }
    const auto context = std::ranges::find(*list, name, &Context::name);
    if (context == list->end()) {
        return std::nullopt;
    }
    const bool person = ::isatty(STDIN_FILENO) != 0 && terminal.is_tty();
    auto command = kubectl_command(*context, words, person);
    std::vector<char*> argv;
    for (auto& word : command) {
        argv.push_back(word.data());
    }
    argv.push_back(nullptr);
    std::signal(SIGPIPE, SIG_DFL);
    ::execvp(argv.front(), argv.data());
    return report_error(
        terminal, {ErrorKind::not_found,
                   fmt::format("cluster {} runs in Kubernetes, but kubectl cannot be started: {}",
                               name, std::generic_category().message(errno)),
                   {}});
}

}  // namespace ballast::cli
