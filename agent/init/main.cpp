// ballast-init: keeps one node's JVM and its agent. See supervisor.hpp.
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <charconv>
#include <map>

#include "agent/init/process.hpp"
#include "agent/init/supervisor.hpp"
#include "build_version.hpp"

namespace {

using namespace ballast::init;

constexpr const char* kUsage =
    "Usage: ballast-init --node-dir DIR --agent PATH [OPTION MS]...\n\n"
    "Supervises the JVM of one node and the agent that manages it.\n\n"
    "  --node-dir DIR      the node's directory (node.json, run/, volume/)\n"
    "  --agent PATH        the ballast-agent to start\n"
    "  --stop-patience MS  time for the agent to respond to a stop (10000)\n"
    "  --agent-patience MS time for a new agent to start before the old one is restored (10000)\n"
    "  --agent-delay MS    maximum delay before an agent that exited is restarted (10000)\n"
    "  --version           print the version\n\n"
    "Exit codes: 0 clean shutdown, 1 the directory is unusable, 2 usage error,\n"
    "4 another ballast-init is using the directory.\n";

// Whole or not at all, since `ballast` reads it at any moment.
bool write_identity(const std::string& path) {
    const auto self = identify(getpid());
    const auto boot = read_small_file("/proc/sys/kernel/random/boot_id");  // a UUID, a line end
    const auto temporary = path + ".tmp";
    const Fd file(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    return file &&
           dprintf(file.get(), "{\"pid\":%u,\"start_ticks\":%lu,\"boot_id\":\"%.36s\"}\n", self.pid,
                   self.start_ticks, boot.c_str()) > 0 &&
           rename(temporary.c_str(), path.c_str()) == 0;
}

int run(const Options& options) {
    umask(077);                  // keys, data and logs are nobody else's, whoever starts us
    const rlimit no_core{0, 0};  // for the agent and the JVM too: a core file would hold secrets
    setrlimit(RLIMIT_CORE, &no_core);
    // Whatever our parent left open must not reach the agent or the JVM.
    close_range(3, ~0U, CLOSE_RANGE_CLOEXEC);
    const auto folder = options.node_dir + "/run";
    mkdir(folder.c_str(), 0700);
    // Held for our whole life and given back by the kernel: two inits never share a node.
    const Fd lock(::open((folder + "/init.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    if (!lock) {
        report("cannot use " + folder + ": " + strerror(errno));
        return 1;
    }
    if (flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
        report("another ballast-init is using " + options.node_dir + ": " +
               read_small_file(folder + "/init.json"));
        return 4;
    }
    const auto identity = folder + "/init.json";
    if (!write_identity(identity)) {
        report("cannot write " + identity + ": " + strerror(errno));
        return 1;
    }
    keep_node(options);
    unlink(identity.c_str());
    return 0;
}

bool take_number(const std::string& text, std::uint64_t& number) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size();
}

}  // namespace

int main(int argc, char** argv) {
    Options options;
    const std::map<std::string, std::string*> texts{{"--node-dir", &options.node_dir},
                                                    {"--agent", &options.agent}};
    const std::map<std::string, std::uint64_t*> numbers{
        {"--stop-patience", &options.stop_patience_ms},
        {"--agent-patience", &options.agent_patience_ms},
        {"--agent-delay", &options.agent_delay_ms}};
    for (int i = 1; i < argc; i += 2) {
        const std::string word = argv[i];
        const std::string value = i + 1 < argc ? argv[i + 1] : "";
        if (word == "--help" || word == "-h" || word == "--version") {
            fputs(word == "--version" ? "ballast-init " BALLAST_BUILD "\n" : kUsage, stdout);
            return 0;
        }
        if (texts.contains(word) && i + 1 < argc) {
            *texts.at(word) = value;
        } else if (!numbers.contains(word) || !take_number(value, *numbers.at(word))) {
            fprintf(stderr, "ballast-init: invalid argument '%s'\n%s", word.c_str(), kUsage);
            return 2;
        }
    }
    if (options.node_dir.empty() || options.agent.empty()) {
        fputs(kUsage, stderr);
        return 2;
    }
    return run(options);
}
