// `ballast down`: stops a cluster the clean way, and with --purge deletes what Ballast made of it.
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>

#include "common/base/display_width.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupts.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/up/next_up.hpp"
#include "coordinator/cli/up/purge.hpp"
#include "coordinator/cli/up/stopper.hpp"
#include "coordinator/host/client/clean_stop.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/state/cluster_id.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// A broker that is just starting may finish that first: a TERM then costs a recovery.
constexpr auto kPatience = std::chrono::seconds(30);

struct DownOptions {
    std::string name;
    std::filesystem::path dir;
    bool purge = false;
    bool yes = false;  // do not ask for the cluster's name before a purge
    std::chrono::milliseconds timeout = std::chrono::minutes(10);
};

// Of a cluster whose certificates are gone: its nodes are stopped by signal.
class NoAgent final : public agent_api::Agent {
  public:
    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest /*request*/,
                                                    std::chrono::milliseconds /*limit*/) override {
        co_return fail(ErrorKind::unreachable, "the cluster has no certificates");
    }
};

class Down {
  public:
    Down(const DownOptions& options, Terminal& terminal, ClusterFolder folder, ClusterRecord record)
        : options_(options),
          terminal_(terminal),
          folder_(std::move(folder)),
          record_(std::move(record)) {}

    Result<int> run();

  private:
    DownOptions options_;
    Terminal& terminal_;
    ClusterFolder folder_;
    ClusterRecord record_;
    SystemClock clock_;
    SystemProcesses processes_;
    boost::asio::io_context io_{1};

    bool confirm(const PurgeList& list);
    int stop(std::vector<StopTarget> targets);
    int tell(const StopResult& result, SteadyTime begin);
    Result<int> purge_all();
    void warn_of_next_up(const std::vector<StopTarget>& targets);
    void warn_of_lost_quorum(const std::vector<StopTarget>& targets);
    void warn_of_unclean(const std::vector<std::string>& stopped);
};

bool Down::confirm(const PurgeList& list) {
    if (options_.yes) {
        return true;
    }
    terminal_.write_error(
        fmt::format("This permanently deletes cluster {} and all of its data:\n", record_.name));
    for (const auto& path : list.doomed) {
        if (path.parent_path() == folder_.nodes() || path.parent_path() == folder_.root ||
            !path.string().starts_with(folder_.root.string())) {
            terminal_.write_error("  " + path.string() + "\n");
        }
    }
    return confirm_effects(guard::irreversible_effects("This cannot be undone."), {}, record_.name,
                           terminal_)
        .has_value();
}

int Down::stop(std::vector<StopTarget> targets) {
    const auto agents = agents_of(folder_).value_or(
        [](const NodeIdentity&) { return std::make_unique<NoAgent>(); });
    Interrupts interrupts;
    const auto begin = clock_.steady();
    StopInput input{.agents = agents,
                    .processes = processes_,
                    .clock = clock_,
                    .terminal = terminal_,
                    .reason = fmt::format("`ballast down` by user {}", ::getuid()),
                    .deadline = begin + options_.timeout,
                    .patience = begin + kPatience,
                    .hurry = [] { return false; },
                    .leave = [&] { return interrupts.count() > 0; }};
    StopResult result;
    boost::asio::co_spawn(io_, stop_nodes(std::move(input), std::move(targets)),
                          [&](const std::exception_ptr& thrown, StopResult finished) {
                              if (thrown) {
                                  std::rethrow_exception(thrown);
                              }
                              result = std::move(finished);
                          });
    io_.run();
    return tell(result, begin);
}

int Down::tell(const StopResult& result, SteadyTime begin) {
    warn_of_unclean(result.stopped);
    for (const auto& node : result.stopped) {
        terminal_.result()["stopped"].append(node);
    }
    int code = kExitDone;
    for (const auto& failure : result.failures) {
        auto& entry = terminal_.result()["failed"].append(Json::objectValue);
        entry["name"] = failure.node;
        entry["message"] = failure.message;
        print_problem(terminal_, failure.node + ": " + failure.message);
        code = std::max(code, exit_code_of({failure.kind, {}, {}}));
    }
    if (result.broken_off) {
        print_problem(terminal_,
                      "interrupted: nodes that were already asked to stop will finish stopping; "
                      "run the command again to stop the others");
        return kExitNo;
    }
    if (code == kExitDone) {
        terminal_.write(fmt::format("{} is down (took {})\n", record_.name,
                                    seconds_text(clock_.steady() - begin)));
    }
    return code;
}

// Before the first node is asked to stop: who reads it can still break off.
void Down::warn_of_next_up(const std::vector<StopTarget>& targets) {
    std::vector<NodeIdentity> running;
    std::ranges::transform(targets, std::back_inserter(running), &StopTarget::identity);
    for (const auto& obstacle : obstacles_to_next_up(folder_, record_, running)) {
        print_warning(terminal_, "the next `ballast up` is expected to fail: " + obstacle);
    }
}

// A controller that was down before this command is not started for it: someone may be working on
// its disk.
void Down::warn_of_lost_quorum(const std::vector<StopTarget>& targets) {
    const NodeIdentity* broker = nullptr;
    std::size_t voting = 0;
    for (const auto& [node, folder] : targets) {
        if (node.has_left_zookeeper() && processes_.find_jvm(folder)) {
            voting += node.quorum.has_controller(node.id) ? 1U : 0U;
            broker = node.role == Role::kafka ? &node : broker;
        }
    }
    if (broker != nullptr && 2 * voting <= broker->quorum.controllers.size()) {
        print_warning(
            terminal_,
            fmt::format("only {} of {} controllers are running, and without a quorum "
                        "Kafka delays each broker's shutdown by five minutes. To avoid "
                        "that, run `ballast node start` for the controllers before `down`",
                        voting, broker->quorum.controllers.size()));
    }
}

void Down::warn_of_unclean(const std::vector<std::string>& stopped) {
    for (const auto& name : stopped) {
        if (name.starts_with(to_string(Role::controller))) {
            continue;  // it writes no such marker
        }
        // Relative storage.dirs; a folder that a broker used and closed well has the marker.
        std::error_code error;
        for (const auto& entry :
             std::filesystem::directory_iterator(folder_.node(name).volume(), error)) {
            if (std::filesystem::exists(entry.path() / file_name::kMetaProperties, error) &&
                !std::filesystem::exists(entry.path() / ".kafka_cleanshutdown", error)) {
                print_warning(
                    terminal_,
                    fmt::format("{} did not shut down cleanly ({} has no .kafka_cleanshutdown): it "
                                "will run log recovery at its next start",
                                name, entry.path().string()));
            }
        }
    }
}

Result<int> Down::purge_all() {
    (void)keep_cluster_id(folder_);  // a broker may have finished its first start meanwhile
    TRY(const auto folders, user_folders());
    TRY(const auto list, list_purge(folder_, record_));  // again: the stop has changed the folders
    AddressClaims claims;
    ClusterIndex index(folders.data);
    TRY_VOID(purge(folder_, record_, list, claims, index));
    for (const auto& [path, reason] : list.strangers) {
        auto& entry = terminal_.result()["not_deleted"].append(Json::objectValue);
        entry["path"] = path.string();
        entry["reason"] = reason;
        terminal_.write_error(
            fmt::format("not deleted: {}: {}\n", printable(path.string()), reason));
    }
    terminal_.result()["purged"] = true;
    terminal_.write(fmt::format("{} was deleted\n", record_.name));
    return kExitDone;
}

Result<int> Down::run() {
    terminal_.result()["name"] = record_.name;
    terminal_.result()["purged"] = false;
    for (const auto* member : {"stopped", "failed", "not_deleted"}) {
        terminal_.result()[member] = Json::arrayValue;
    }
    auto lock = FileLock::take(folder_.lock());
    if (!lock) {
        return std::unexpected(
            in_context(std::move(lock).error(),
                       "another `up` or `down`, or an operation of the coordinator, "
                       "is changing this cluster; try again in a moment"));
    }
    // Before anything is deleted; where no broker has served there is no id and nothing of it.
    (void)keep_cluster_id(folder_);
    TRY(const auto nodes, read_nodes(folder_));
    TRY(const auto list, options_.purge ? list_purge(folder_, record_) : PurgeList{});
    if (options_.purge && !confirm(list)) {
        return fail(ErrorKind::refused,
                    "the purge was not confirmed, so nothing was changed: type "
                    "the cluster name when prompted, or pass --yes in a script");
    }
    std::vector<StopTarget> targets;
    for (const auto& node : nodes) {
        const auto folder = folder_.node(node.name);
        if (processes_.find_init(folder).state != InitFact::State::none ||
            processes_.find_jvm(folder)) {
            targets.push_back({node, folder});
        }
    }
    if (!options_.purge) {
        warn_of_next_up(targets);
    }
    warn_of_lost_quorum(targets);
    const bool was_up = !targets.empty();
    if (!was_up) {
        terminal_.write(fmt::format("no node of {} is running\n", record_.name));
    } else if (const int code = stop(std::move(targets)); code != kExitDone) {
        return code;
    }
    // The last, so that it sees to the end.
    TRY_VOID(stop_init(folder_.coordinator(), "the coordinator", processes_, clock_,
                       clock_.steady() + options_.timeout));
    if (options_.purge) {
        return purge_all();
    }
    if (was_up) {
        if (const auto kept = keep_clean_stop(folder_, clock_.wall()); !kept) {
            print_warning(terminal_, kept.error().message);  // `status` then finds nodes missing
        }
    }
    return kExitDone;
}

Result<int> take_down(const DownOptions& options, Terminal& terminal) {
    TRY(const auto folder, find_cluster(options.name, options.dir));
    TRY_VOID(check_is_local(folder, options.purge ? LocalCommand::purge : LocalCommand::down));
    TRY(auto record, read_record(folder));
    return Down(options, terminal, folder, std::move(record)).run();
}

int run_down(const Reader& read, const ClusterChoice& /*choice*/, Terminal& terminal) {
    const DownOptions options{.name = read.text("name").value_or(""),
                              .dir = read.text("dir").value_or(""),
                              .purge = read.flag("purge"),
                              .yes = read.flag("yes"),
                              .timeout = read.duration("timeout")};
    ::umask(077);
    const auto code = take_down(options, terminal);
    return code ? *code : print_error(terminal, code.error());
}

CommandSpec down_spec() {
    return {.path = "down",
            .run = run_down,
            .summary = "Stop a cluster, and optionally delete it",
            .text =
                "Stops the brokers first, each with a controlled shutdown, and then the KRaft "
                "controllers or ZooKeeper servers. The data is kept for the next `ballast up`. "
                "With --purge, everything that Ballast created for the cluster is deleted.",
            .options = {{.name = "purge",
                         .value = flag(),
                         .help = "Delete the cluster's data and keys, after you confirm"},
                        timeout("10m", "How long to wait for the nodes to stop"),
                        result_output()},
            .confirms = "Do not ask for confirmation of --purge",
            .examples = {{"ballast down", "Stop the cluster and keep its data"},
                         {"ballast down --name demo --purge --yes",
                          "Stop and delete the cluster without a prompt"}},
            .exit_codes = {{0, "all nodes are down"},
                           {1, "a node did not stop cleanly, or the cluster does not exist"},
                           {4, "refused: the deletion was not confirmed"},
                           {5, "not all nodes stopped in time"}}};
}

}  // namespace

std::vector<CommandSpec> down_rows() {
    return {down_spec()};
}

}  // namespace ballast::cli
