#include "coordinator/platform/local/local_nodes.hpp"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/files.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/log_directory.hpp"
#include "coordinator/platform/local/new_nodes.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/removed_nodes.hpp"
#include "coordinator/state/replication_choice.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::coordinator {
namespace {

class LocalNodes final : public NodePlatform {
  public:
    explicit LocalNodes(ClusterFolder folder) : folder_(std::move(folder)) {}

    Result<Instances> observe() override {
        reap_exited();
        Instances instances;
        TRY(const auto nodes, read_nodes(folder_));
        for (const auto& node : nodes) {
            instances.present.insert(node.name);
            if (runs(node.name)) {
                instances.running.insert(node.name);
            }
        }
        return instances;
    }

    Result<void> check_members(const MemberChange& change) override {
        if (!change.hosts.empty()) {
            return fail(ErrorKind::refused,
                        "hosts cannot be chosen, because this cluster runs on one host");
        }
        if (const auto authority = load_authority(folder_); !authority) {
            return fail(ErrorKind::refused,
                        fmt::format("the CA cannot be read ({}); restore it with `ballast restore "
                                    "FILE --only pki`",
                                    authority.error().message));
        }
        TRY(const auto present, read_cluster_document(folder_));
        TRY(const auto members, lay_out_members(folder_, change));
        TRY_VOID(check_no_data_in_the_way(present, change.document));
        return check_room(folder_, present, change.document, members);
    }

    // The configuration comes first, so that `ballast up` completes a change that was interrupted.
    Result<void> set_members(const MemberChange& change) override {
        TRY(const auto lock, keep_up_and_down_out());
        TRY(const auto record, read_record(folder_));
        TRY(const auto present, read_cluster_document(folder_));
        TRY_VOID(clear_the_way(present, change.document));
        TRY(const auto members, lay_out_members(folder_, change));
        TRY_VOID(load_authority(folder_));
        TRY_VOID(change_document(folder_, change.document, change.note));
        TRY_VOID(ensure_certificates(folder_, record.name, members, clock_.wall(), system_files(),
                                     "localhost", names_for_clients(change.document, members)));
        for (const auto& node : members) {
            if (!read_identity(folder_.node(node.name))) {
                TRY_VOID(create_node(node, present));
            }
        }
        // Running brokers keep their way of authenticating to each other, and new nodes adopt it.
        TRY_VOID(choose_replication(folder_, true));
        TRY_VOID(
            write_coordinator(folder_, record.name, coordinator_address(record.block), members));
        return {};
    }

    Result<void> ensure_node(const std::string& name) override {
        TRY(const auto lock, keep_up_and_down_out());
        if (runs(name)) {
            return {};
        }
        const auto node = folder_.node(name);
        const auto agent = programs_ / "ballast-agent";
        const ToolCommand accept{
            {agent, "accept", "--node-dir", node.root, "--document", folder_.document()}};
        TRY(const auto accepted, processes_.run({accept}, [] { return false; }).front());
        if (accepted.status != 0) {
            return fail(ErrorKind::refused, fmt::format("it rejected the cluster configuration: {}",
                                                        trim(accepted.output)));
        }
        TRY(const auto init, processes_.start_detached({programs_ / "ballast-init", "--node-dir",
                                                        node.root, "--agent", agent},
                                                       node.init_log()));
        {
            const std::scoped_lock guard(mutex_);
            children_.push_back(init);
            stop_asked_.erase(name);
        }
        return await_init(node);
    }

    Result<void> stop_node(const std::string& name) override {
        const auto node = folder_.node(name);
        const auto init = processes_.find_init(node);
        if (init.state == InitFact::State::starting || !is_stop_due(name)) {
            return {};
        }
        if (init.state == InitFact::State::none) {
            const auto jvm = processes_.find_jvm(node);
            return jvm ? terminate(jvm->process) : Result<void>();
        }
        const auto asked = ask_to_shut_down(node);
        return asked || asked.error().kind == ErrorKind::refused ? asked : terminate(init.process);
    }

    Result<void> remove_node(const std::string& name, bool purge) override {
        TRY(const auto lock, keep_up_and_down_out());
        if (runs(name)) {
            return stop_node(name);
        }
        return has_directory(name) ? put_aside(folder_, name, purge) : Result<void>();
    }

    Result<void> confirm_started(const std::vector<std::string>& names) override {
        TRY(const auto lock, keep_up_and_down_out());
        for (const auto& name : names) {
            TRY(auto node, read_identity(folder_.node(name)));
            if (std::exchange(node.birth, false)) {
                TRY_VOID(write_node(folder_, node));
            }
        }
        return {};
    }

    Result<void> accept_loss(const std::string& name) override {
        return write_file_durably(folder_.node(name).accepted_loss(), "");
    }

  private:
    ClusterFolder folder_;
    std::filesystem::path programs_ = program_folder();
    SystemClock clock_;
    SystemProcesses processes_;
    std::mutex mutex_;  // for the next two
    std::vector<ProcessIdentity> children_;
    std::map<std::string, SteadyTime> stop_asked_;

    Result<FileLock> keep_up_and_down_out() const {
        auto lock = FileLock::take(folder_.lock());
        if (!lock && lock.error().kind == ErrorKind::refused) {
            return fail(ErrorKind::refused,
                        "`ballast up` or `ballast down` is running for this cluster",
                        kPlatformBusy);
        }
        return lock;
    }

    bool runs(const std::string& name) {
        const auto node = folder_.node(name);
        return processes_.find_init(node).state != InitFact::State::none ||
               processes_.find_jvm(node);
    }

    bool has_directory(const std::string& name) const {
        return is_present(folder_.node(name).root);
    }

    void reap_exited() {
        const std::scoped_lock guard(mutex_);
        std::erase_if(children_,
                      [&](const ProcessIdentity& init) { return processes_.ended(init); });
    }

    Result<void> check_no_data_in_the_way(const document::Document& present,
                                          const document::Document& wanted) const {
        for (const auto& name : nodes_only_in(wanted, present, Role::kafka)) {
            if (const auto held = partitions_on(folder_.node(name), wanted);
                has_directory(name) && !held.empty()) {
                return fail(
                    ErrorKind::refused,
                    fmt::format("{} already exists and has {}, such as {}; to make that broker a "
                                "member again, run `ballast coordinator adopt {}`, or move the "
                                "directory away if other brokers have this data",
                                folder_.node(name).root.string(), counted(held.size(), "partition"),
                                held.front(), name),
                    "NODE_HAS_DATA");
            }
        }
        return {};
    }

    // A leaving broker must be down, and a new node must not inherit the data of a former one.
    Result<void> clear_the_way(const document::Document& present,
                               const document::Document& wanted) {
        TRY_VOID(check_no_data_in_the_way(present, wanted));
        auto must_be_down = nodes_only_in(present, wanted, Role::kafka);
        std::vector<std::string> left_over;
        for (const auto role : kAllRoles) {
            std::ranges::copy_if(nodes_only_in(wanted, present, role),
                                 std::back_inserter(left_over),
                                 [&](const std::string& name) { return has_directory(name); });
        }
        must_be_down.insert(must_be_down.end(), left_over.begin(), left_over.end());
        for (const auto& name : must_be_down) {
            if (runs(name)) {
                return fail(ErrorKind::refused, name + " is still running", kPlatformBusy);
            }
        }
        for (const auto& name : left_over) {
            TRY_VOID(put_aside(folder_, name, false));
        }
        return {};
    }

    // node.json comes last, because it marks the directory as complete.
    Result<void> create_node(const NodeIdentity& node, const document::Document& present) {
        if (const auto variables = inherited_variables(folder_, present, node.role);
            !variables.empty()) {
            TRY_VOID(write_file_durably(folder_.node(node.name).variables(), to_json(variables),
                                        kPrivateFile));
        }
        return write_node(folder_, node);
    }

    // `ballast down` finds a node by the lock of its ballast-init.
    Result<void> await_init(const NodeFolder& node) {
        constexpr int kPauseMilliseconds = 10;
        const auto deadline = clock_.steady() + std::chrono::seconds{5};
        while (processes_.find_init(node).state == InitFact::State::none) {
            if (clock_.steady() >= deadline) {
                return fail(ErrorKind::io,
                            "its ballast-init did not start; see " + node.init_log().string());
            }
            ::poll(nullptr, 0, kPauseMilliseconds);
        }
        return {};
    }

    // An agent that restarts during a shutdown forgets it, so the request is repeated.
    bool is_stop_due(const std::string& name) {
        const std::scoped_lock guard(mutex_);
        const auto now = clock_.steady();
        const auto [asked, is_first] = stop_asked_.try_emplace(name, now);
        if (!is_first && now - asked->second < std::chrono::seconds{5}) {
            return false;
        }
        asked->second = now;
        return true;
    }

    Result<void> ask_to_shut_down(const NodeFolder& node) const {
        TRY(const auto identity, read_identity(node));
        // This is the command of `ballast down`, which is not fenced by a coordinator's epoch.
        TRY(const auto context, tls::client_context({.ca = folder_.ca_certificate(),
                                                     .certificate = folder_.operator_certificate(),
                                                     .key = folder_.operator_key()}));
        const auto agents = [&](const NodeIdentity& asked) {
            return agent_api::make_http_agent({asked.address, asked.ports.control}, context);
        };
        const auto command =
            agent_api::make_command(agent_api::Verb::shutdown, "it is removed from the cluster");
        TRY_VOID(agent_api::give_orders(agents, {{identity, command}}).front());
        return {};
    }

    Result<void> terminate(const ProcessIdentity& process) {
        const auto sent = processes_.terminate(process);
        return !sent && sent.error().kind == ErrorKind::not_found ? Result<void>() : sent;
    }
};

}  // namespace

std::unique_ptr<NodePlatform> make_local_nodes(ClusterFolder folder) {
    return std::make_unique<LocalNodes>(std::move(folder));
}

}  // namespace ballast::coordinator
