#include "coordinator/cli/client/pod_command.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <memory>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/client/pod_files.hpp"
#include "coordinator/cli/node/lost_host.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/security/client_config_command.hpp"
#include "coordinator/cli/topics/java_launch.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

using KubectlWords = std::vector<std::string>;
using Stream = std::unique_ptr<FILE, decltype(&std::fclose)>;

Error no_kubectl(const Context& context, int number) {
    return {ErrorKind::not_found,
            fmt::format("cluster {} runs in Kubernetes, but kubectl cannot be started: {}",
                        context.name, std::generic_category().message(number)),
            {}};
}

int become_kubectl(const Context& context, KubectlWords words, Terminal& terminal) {
    const auto argv = to_argv(words);
    std::signal(SIGPIPE, SIG_DFL);
    ::execvp(argv.front(), argv.data());
    return report_error(terminal, no_kubectl(context, errno));
}

// `redirected` is kubectl's descriptor that `stream` stands in for. Returns its exit code.
Result<int> run_kubectl(const Context& context, KubectlWords words, FILE* stream, int redirected) {
    const auto argv = to_argv(words);
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, ::fileno(stream), redirected);
    pid_t pid = 0;
    const int failed = ::posix_spawnp(&pid, argv.front(), &actions, nullptr, argv.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    if (failed != 0) {
        return std::unexpected(no_kubectl(context, failed));
    }
    int status = 0;
    TEMP_FAILURE_RETRY(::waitpid(pid, &status, 0));
    return WIFEXITED(status) ? WEXITSTATUS(status) : kExitNo;
}

Result<Stream> open_stream(const std::string& file, const char* mode) {
    Stream stream(file.empty() ? std::tmpfile() : std::fopen(file.c_str(), mode), std::fclose);
    return stream ? Result<Stream>(std::move(stream))
                  : std::unexpected(system_error(
                        "cannot open " + (file.empty() ? "a temporary file" : file), errno));
}

// A shell script in the pod, with its arguments.
KubectlWords in_pod_shell(const Context& context, const char* script, const KubectlWords& arguments,
                          PodInput input) {
    auto words = kubectl_exec(context, input);
    words.insert(words.end(), {"sh", "-c", script, "sh"});
    words.insert(words.end(), arguments.begin(), arguments.end());
    return words;
}

// Its standard error is this process's.
Result<PodAnswer> ask_pod(const Context& context, KubectlWords words) {
    TRY(const auto output, open_stream("", ""));
    TRY(const int code, run_kubectl(context, std::move(words), output.get(), STDOUT_FILENO));
    TRY(const auto text, read_file(fmt::format("/proc/self/fd/{}", ::fileno(output.get()))));
    return PodAnswer{code, parse_json(text).value_or(Json::Value())};
}

Result<void> copy_from_pod(const Context& context, const std::string& remote,
                           const std::string& local) {
    const auto mask = ::umask(S_IRWXG | S_IRWXO);
    const auto file = open_stream(local, "wx");
    ::umask(mask);
    const auto code =
        file ? run_kubectl(context, in_pod_shell(context, R"(cat "$1")", {remote}, PodInput::none),
                           file->get(), STDOUT_FILENO)
             : std::unexpected(file.error());
    if (code == 0) {
        return {};
    }
    if (file) {
        ::unlink(local.c_str());
    }
    return code ? fail(ErrorKind::io, "the support bundle could not be copied from the pod")
                : std::unexpected(code.error());
}

Result<int> fetch_support_bundle(const Context& context, const Arguments& arguments,
                                 Terminal& terminal) {
    const auto given = arguments.options.find("output");
    auto local = given == arguments.options.end() ? std::string() : given->second.back();
    if (std::error_code absent; std::filesystem::exists(local, absent)) {
        return fail(ErrorKind::refused, local + " already exists; choose another --output");
    }
    const auto folder = "/tmp/ballast-" + random_hex(8);
    KubectlWords words{folder};
    words.insert(words.end(), arguments.positionals.begin(), arguments.positionals.end());
    constexpr const char* kCollect =
        R"(mkdir -m 700 "$1" && cd "$1" && shift && ballast support --output-format json "$@")";
    TRY(auto answer, ask_pod(context, in_pod_shell(context, kCollect, words, PodInput::none)));
    const auto name = answer.json["file"].asString();
    local = local.empty() ? name : local;
    const auto copied =
        answer.exit_code == 0 ? copy_from_pod(context, folder + "/" + name, local) : Result<void>();
    (void)ask_pod(context, in_pod_shell(context, R"(rm -rf "$1")", {folder}, PodInput::none));
    TRY_VOID(copied);
    if (answer.exit_code != 0) {
        return pass_on_failure(answer, terminal);
    }
    answer.json["file"] = local;
    add_to_result(answer.json, terminal);
    terminal.write(local + "\n");
    return kExitDone;
}

// The pod collects the files, and this process writes them.
Result<int> fetch_client_directory(const Context& context, const Reader& read, Terminal& terminal) {
    TRY(const auto ca, read_given_ca(read));
    KubectlWords words{ca};
    for (const auto* const option : {"listener", "mechanism"}) {
        if (const auto given = read.text(option)) {
            words.push_back(fmt::format("--{}={}", option, *given));
        }
    }
    if (!ca.empty()) {
        words.emplace_back("--ca=/dev/stdin");
    }
    words.insert(words.end(), read.all_arguments().begin(), read.all_arguments().end());
    constexpr const char* kCollect =
        R"(ca=$1 && shift && printf %s "$ca" | ballast client-config --to=- -o json "$@")";
    TRY(auto answer, ask_pod(context, in_pod_shell(context, kCollect, words, PodInput::none)));
    if (answer.exit_code != 0) {
        return pass_on_failure(answer, terminal);
    }
    return store_client_directory(read.text("to").value_or(""), std::move(answer.json), terminal);
}

// Reads kubectl's output, whose first line is "Forwarding from 127.0.0.1:PORT -> 8080".
void print_forwarded_link(FILE* forwarding, Json::Value link, OutputFormat format,
                          Terminal& terminal) {
    std::array<char, 256> line{};
    unsigned port = 0;
    while (std::fgets(line.data(), line.size(), forwarding) != nullptr) {
        if (port == 0 && std::sscanf(line.data(), "Forwarding from 127.0.0.1:%u", &port) == 1) {
            link["url"] = fmt::format("http://127.0.0.1:{}{}", port, link["path"].asString());
            print(
                link, format,
                [](const Json::Value& told, const Terminal&) {
                    return told["url"].asString() + "\n";
                },
                terminal);
            terminal.write_error("note: the dashboard is forwarded until you press Ctrl-C\n");
        }
    }
}

// This process becomes kubectl, so that any signal ends the forwarding. A child prints the link.
Result<int> forward_dashboard(const Context& context, const Reader& read, OutputFormat format,
                              Terminal& terminal) {
    KubectlWords ask{"dashboard", "-o", "json"};
    const bool pipes_token = read.flag("token-stdin");
    if (read.flag("read-records")) {
        ask.emplace_back("--read-records");
    }
    if (pipes_token) {
        ask.emplace_back("--token-stdin");
    }
    TRY(auto answer,
        ask_pod(context,
                kubectl_command(context, ask, pipes_token ? PodInput::piped : PodInput::none)));
    if (answer.exit_code != 0) {
        return pass_on_failure(answer, terminal);
    }
    std::array<int, 2> ends{};
    const pid_t child = ::pipe2(ends.data(), O_CLOEXEC) == 0 ? ::fork() : -1;
    if (child < 0) {
        return std::unexpected(system_error("cannot start the port forwarding", errno));
    }
    if (child == 0) {
        ::close(ends[1]);
        print_forwarded_link(::fdopen(ends[0], "r"), std::move(answer.json), format, terminal);
        ::_exit(0);
    }
    ::dup2(ends[1], STDOUT_FILENO);
    return become_kubectl(context, kubectl_port_forward(context), terminal);
}

Result<int> run_with_files(const Context& context, const PodFiles& files, PodInput input,
                           Terminal& terminal) {
    // In memory, because a file may hold credentials.
    const auto folder = "/dev/shm/ballast-" + random_hex(8);
    constexpr const char* kStore = R"(umask 077 && mkdir -p "$1" && cat >"$1/$2")";
    for (const auto& [name, local] : files.copies) {
        TRY(const auto stream, open_stream(local, "r"));
        TRY(const int code,
            run_kubectl(context, in_pod_shell(context, kStore, {folder, name}, PodInput::piped),
                        stream.get(), STDIN_FILENO));
        if (code != 0) {
            return fail(ErrorKind::io, local + " could not be copied into the coordinator's pod");
        }
    }
    constexpr const char* kRun =
        R"(cd "$1" && shift && trap 'rm -rf "$PWD"' EXIT && trap : HUP INT TERM && ballast "$@")";
    auto words = without_name(files.words, context.name);
    words.insert(words.begin(), folder);
    return become_kubectl(context, in_pod_shell(context, kRun, words, input), terminal);
}

}  // namespace

int pass_on_failure(const PodAnswer& answer, Terminal& terminal) {
    terminal.failure() = {.message = answer.json["error"]["message"].asString(),
                          .code = answer.json["error"]["code"].asString(),
                          .next = {}};
    return answer.exit_code;
}

std::optional<HelmRelease> release_of(const ClusterChoice& choice) {
    const auto folder = find_cluster(choice.name, choice.dir);
    return folder ? read_release(*folder).value_or(std::nullopt) : std::nullopt;
}

int run_in_pod(const Context& context, const Invocation& invocation,
               std::span<const std::string> words, Terminal& terminal) {
    const auto& arguments = invocation.arguments;
    const auto files = find_pod_files(arguments, words);
    const auto input = ::isatty(STDIN_FILENO) != 0 && terminal.is_tty() ? PodInput::terminal
                       : files.reads_input                              ? PodInput::piped
                                                                        : PodInput::none;
    const Kubectl kubectl = [&](KubectlWords call) { return ask_pod(context, std::move(call)); };
    Result<int> code;
    if (arguments.command->path == "support") {
        if (invocation.collects_result) {
            terminal.collect_result();
        }
        code = fetch_support_bundle(context, arguments, terminal);
    } else if (arguments.command->path == "client-config" &&
               Reader(arguments).text("to").value_or("-") != "-") {
        if (invocation.collects_result) {
            terminal.collect_result();
        }
        code = fetch_client_directory(context, Reader(arguments), terminal);
    } else if (arguments.command->path == "dashboard") {
        code = forward_dashboard(context, Reader(arguments), invocation.format, terminal);
    } else if (arguments.command->path == "node replace" && Reader(arguments).flag("lost-host")) {
        if (invocation.collects_result) {
            terminal.collect_result();
        }
        const Reader read(arguments);
        const auto waits =
            check_waits(read_waiting(read), "this command itself replaces a node on a lost host");
        code = waits ? replace_on_lost_host(context, read_lost_host(read), kubectl, terminal)
                     : std::unexpected(waits.error());
    } else if (arguments.command->path == "health") {
        code = run_kubectl(context, kubectl_command(context, words, input), stdout, STDOUT_FILENO);
        if (code == kExitNo) {  // kubectl also has this code for its own failures.
            explain_lost_coordinator(context, kubectl, terminal);
        }
    } else if (files.copies.empty()) {
        code = become_kubectl(context, kubectl_command(context, words, input), terminal);
    } else {
        code = run_with_files(context, files, input, terminal);
    }
    return code ? *code : report_error(terminal, code.error());
}

}  // namespace ballast::cli
