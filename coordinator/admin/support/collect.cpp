#include "coordinator/admin/support/collect.hpp"

#include <fmt/format.h>
#include <sys/utsname.h>

#include <algorithm>
#include <deque>

#include "common/agent_api/at_once.hpp"
#include "common/base/build_info.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/support/rotated_files.hpp"
#include "coordinator/admin/support/thread_dump.hpp"

namespace ballast {
namespace {

constexpr std::size_t kMostSecrets = 1000;

// Regular files of a folder whose names begin so, by name.
std::vector<std::filesystem::path> files_in(const std::filesystem::path& folder,
                                            std::string_view prefix) {
    std::vector<std::filesystem::path> out;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        std::error_code ignored;
        if (entry.is_regular_file(ignored) && !entry.is_symlink(ignored) &&
            entry.path().filename().string().starts_with(prefix)) {
            out.push_back(entry.path());
        }
    }
    std::ranges::sort(out);
    return out;
}

TextKind kind_of(const std::filesystem::path& file) {
    const auto extension = file.extension();
    return extension == ".yaml"   ? TextKind::yaml
           : extension == ".json" ? TextKind::json
                                  : TextKind::properties;
}

void add_state(const SupportSources& in, Bundle& bundle, bool& answers) {
    const auto report =
        agent_api::ask_all(in.agents, {in.node}, {.target = "/v1/node"}, agent_api::kAnswerLimit)
            .front();
    answers = report.has_value();
    if (report) {
        bundle.add(file_name::kNode, TextKind::json, *report);
    } else {
        bundle.missing(file_name::kNode, "the agent is unreachable: " + report.error().message);
    }
}

void add_logs(const SupportSources& in, bool agent_answers, Bundle& bundle) {
    const auto folder = in.folder.log();
    const std::string role(to_string(in.node.role));
    for (const std::string& name : {std::string(file_name::kEvents), role + ".log"}) {
        const auto files = rotated_files(folder, name);
        auto* const source = name == file_name::kEvents ? in.events : &in.log;
        if (files.empty() && agent_answers && source != nullptr) {
            add_remote_log(*source, in.node, "log/" + name, in.entries, bundle);
        } else if (files.empty()) {
            bundle.missing("log/" + name, "there is no such file in " + folder.string());
        }
        for (const auto& file : files) {
            bundle.add_file("log/" + file.filename().string(), TextKind::log, file);
        }
    }
    for (const char* prefix : {"gc.log", "hs_err"}) {
        const auto files = files_in(folder, prefix);
        if (files.empty()) {
            bundle.missing(fmt::format("log/{}*", prefix), std::string_view(prefix) == "hs_err"
                                                               ? "there are no JVM crash reports"
                                                               : "there is no such file");
        }
        for (const auto& file : files) {
            bundle.add_file("log/" + file.filename().string(), TextKind::log, file);
        }
    }
    for (const char* name : {"init.log", "agent.log"}) {
        bundle.add_file(fmt::format("run/{}", name), TextKind::log, in.folder.run() / name);
    }
}

void add_configuration(const SupportSources& in, Bundle& bundle) {
    const auto rendered = files_in(in.folder.config(), "");
    if (rendered.empty()) {
        bundle.missing("config/", "the node was never started on this host");
    }
    for (const auto& file : rendered) {
        bundle.add_file("config/" + file.filename().string(), kind_of(file), file);
    }
    bundle.add_file("state/accepted.yaml", TextKind::yaml, in.folder.accepted());
    bundle.add_file("state/journal.json", TextKind::json, in.folder.journal());
    bundle.add_file("identity.json", TextKind::json, in.folder.identity());
    bundle.add_file(file_name::kEnvironment, TextKind::json, in.folder.variables());
    bundle.add_file("run/init.json", TextKind::json, in.folder.init_identity());
}

void add_versions(const SupportSources& in, Bundle& bundle) {
    utsname kernel{};
    ::uname(&kernel);
    std::string text =
        fmt::format("ballast {}\n{} {} {}\n\nKafka in {}:\n", version_and_commit(), kernel.sysname,
                    kernel.release, kernel.machine, in.node.kafka_home.string());
    for (const char* prefix : {"kafka", "zookeeper"}) {
        for (const auto& file : files_in(in.node.kafka_home / "libs", prefix)) {
            text += fmt::format("  {}\n", file.filename().string());
        }
    }
    for (const auto& file :
         {in.node.java_home / "release", std::filesystem::path("/etc/os-release"),
          std::filesystem::path("/proc/meminfo"), std::filesystem::path("/proc/loadavg")}) {
        const auto content = read_file(file);
        text += fmt::format("\n{}:\n{}", file.string(),
                            content ? *content : content.error().message + '\n');
    }
    bundle.add("versions.txt", TextKind::log, text, "of the host that collected this bundle");
}

void add_process(const std::string& name, pid_t pid, Bundle& bundle) {
    for (const char* file : {"status", "limits", "io"}) {
        bundle.add_file(fmt::format("process/{}/{}", name, file), TextKind::log,
                        fmt::format("/proc/{}/{}", pid, file));
    }
}

// init's children are its agent and the JVM.
void add_processes(const SupportSources& in, Bundle& bundle) {
    const InitFact init = in.processes.find_init(in.folder);
    if (init.state != InitFact::State::alive) {
        bundle.missing("process/ballast-init", "the process is not running on this host");
        if (const auto jvm = in.processes.find_jvm(in.folder)) {
            add_process("java", jvm->process.pid, bundle);
        }
        return;
    }
    const pid_t pid = init.process.pid;
    add_process("ballast-init", pid, bundle);
    const auto children = read_file(fmt::format("/proc/{0}/task/{0}/children", pid));
    if (!children) {
        bundle.missing("process/", children.error().message);
        return;
    }
    for (const std::string_view word : split(*children, ' ')) {
        const auto child = parse_integer(trim(word));
        const auto name = child ? read_file(fmt::format("/proc/{}/comm", *child))
                                : fail(ErrorKind::not_found, "");
        if (name) {
            add_process(std::string(trim(*name)), static_cast<pid_t>(*child), bundle);
        }
    }
}

}  // namespace

void add_remote_log(LogSource& source, const NodeIdentity& node, const std::string& name,
                    int entries, Bundle& bundle) {
    std::deque<std::string> newest;
    std::size_t size = 0;
    const auto keep = [&](std::string_view line) {
        size += newest.emplace_back(line).size() + 1;
        for (; size > bundle.tail(); newest.pop_front()) {
            size -= newest.front().size() + 1;
        }
        return true;
    };
    if (const auto read = source.read(node, {.tail = entries}, keep, {}); !read) {
        bundle.missing(name, read.error().message);
        return;
    }
    std::string text;
    text.reserve(size);
    for (; !newest.empty(); newest.pop_front()) {
        text.append(newest.front()).push_back('\n');
    }
    bundle.add(name, TextKind::log, text,
               fmt::format("read over the network, at most {} entries and {} MiB", entries,
                           bundle.tail() >> 20U));
}

bool collect_support(const SupportSources& sources, Bundle& bundle) {
    bool answers = false;
    add_state(sources, bundle, answers);
    if (answers) {
        const auto dump = take_thread_dump(
            {sources.agents, sources.log, sources.clock, sources.pause}, sources.node);
        if (dump) {
            bundle.add("threads.txt", TextKind::log, *dump);
        } else {
            bundle.missing("threads.txt", dump.error().message);
        }
    } else {
        bundle.missing("threads.txt", "a thread dump needs the agent, which is unreachable");
    }
    add_processes(sources, bundle);
    add_versions(sources, bundle);
    add_configuration(sources, bundle);
    add_logs(sources, answers, bundle);
    return answers;
}

std::vector<std::string> read_secrets(const std::filesystem::path& folder) {
    std::vector<std::string> secrets;
    std::error_code error;  // a broker that is stopped may have none
    for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error)) {
        const auto content = read_file(at->path());
        if (!content || at->path().extension() == ".class") {  // agent/extensions: no secrets
            continue;
        }
        for (const std::string_view line : split(*content, '\n')) {
            const std::size_t equals = line.find('=');
            const std::string_view value =
                trim(equals == std::string_view::npos ? line : line.substr(equals + 1));
            if (!value.empty() && secrets.size() < kMostSecrets) {
                secrets.emplace_back(value);
            }
        }
    }
    return secrets;
}

}  // namespace ballast
