#include "coordinator/upkeep/state_keeper.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/agent_api/at_once.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

class StateKeeper {
  public:
    explicit StateKeeper(StateKeeperParts parts) : parts_(std::move(parts)) {}

    net::awaitable<void> look() {
        co_await follow_placement();
        if (!check_not_replaced(view())) {
            co_return;
        }
        const auto compared = co_await compare();
        auto& doubt = parts_.upkeep.views.own().doubt;
        if (!compared && compared.error().code != "NOT_KNOWN" &&
            (!doubt || doubt->message != compared.error().message)) {
            parts_.upkeep.tell(compared.error().message);
        }
        doubt = compared ? std::nullopt : std::optional(compared.error());
        if (compared) {
            co_await publish();
        }
    }

  private:
    StateKeeperParts parts_;
    std::string stored_text_;  // cluster.yaml, from which the next two were read
    OwnHistory own_;
    DesiredState state_;
    bool has_checked_operations_ = false;
    bool has_asked_all_ = false;
    NodeStates nodes_;  // those that may be ahead
    std::map<std::string, SteadyTime> retry_at_;

    const ClusterView& view() const { return parts_.upkeep.views.view(); }

    // The file keeps this coordinator fenced even if it later reaches no node that knows better.
    net::awaitable<void> follow_placement() {
        const auto seen = find_successor(view());
        const auto stored = co_await run_blocking(parts_.upkeep.disk, [&] {
            auto present = load_placement(parts_.folder.root);
            return seen.number > present.number && store_placement(parts_.folder.root, seen)
                       ? seen
                       : present;
        });
        auto& own = parts_.upkeep.views.own();
        if (stored.number > own.placement && stored.address == parts_.address) {
            parts_.restart("it has a new placement on this host");
        } else if (stored.number > own.placement &&
                   std::exchange(own.successor, stored) != stored) {
            parts_.upkeep.tell(replaced_by(stored.address).message);
        }
    }

    // Blocks. While somebody changes the files, the previous state stays.
    Result<void> read_own_state() {
        const auto& folder = parts_.folder;
        TRY(auto text, read_file(folder.document()));
        auto members = read_file(folder.root / file_name::kNodes).value_or("");
        if (text == stored_text_ && members == state_.members) {
            return {};
        }
        const auto lock = FileLock::take(folder.state_lock());
        if (!lock && lock.error().kind == ErrorKind::refused) {
            return stored_text_.empty() ? std::unexpected(state_not_compared()) : Result<void>();
        }
        TRY_VOID(keep_revision(folder, {}));  // A host bundle changes the file without a revision.
        TRY(const auto revisions, read_revisions(folder));
        TRY(auto current, read_cluster_document(folder));
        state_ = {.generation = revisions.back().number,
                  .configuration = document::to_yaml(current),
                  .members = read_file(folder.root / file_name::kNodes).value_or("")};
        own_ = own_history(std::move(current), revisions);
        stored_text_ = std::move(text);
        has_checked_operations_ = false;
        return {};
    }

    net::awaitable<Result<void>> refresh_own_state() {
        // An operation that starts or advances during the read is judged at the next look.
        const auto before = unfinished();
        CO_TRY_VOID(co_await run_blocking(parts_.upkeep.disk, [this] { return read_own_state(); }));
        if (has_checked_operations_ || before != unfinished()) {
            co_return Result<void>{};
        }
        for (const auto& [id, step] : before) {
            if (is_based_on_older_state(*parts_.operations.book().find(id), own_.document)) {
                CO_TRY_VOID(co_await parts_.operations.change(id, [this](Operation& operation) {
                    cancel_as_outdated(operation, parts_.upkeep.clock.wall());
                }));
            }
        }
        has_checked_operations_ = true;
        auto& own = parts_.upkeep.views.own();
        own.generation = own_.generation;
        own.revision = document::revision(own_.document);
        co_return Result<void>{};
    }

    std::map<std::string, int> unfinished() const {
        std::map<std::string, int> steps;
        for (const auto& operation : parts_.operations.book().all()) {
            if (!is_over(operation.state)) {
                steps[operation.id] = operation.work.document.step;
            }
        }
        return steps;
    }

    // Fetches the states of the newest generation, unless they are the own one or older.
    net::awaitable<Result<void>> read_nodes_ahead() {
        int newest = 0;
        for (const auto& node : view().nodes) {
            newest = std::max(newest, node.generation.value_or(0));
        }
        std::erase_if(nodes_, [&](const auto& entry) {
            return entry.second.state.generation != newest ||
                   (newest > 0 && newest < own_.generation);
        });
        std::vector<std::string> names;
        for (const auto& node : view().nodes) {
            const bool may_be_ahead =
                newest == 0 || newest > own_.generation ||
                (newest == own_.generation && node.desired_revision != view().own.revision);
            if (may_be_ahead && node.generation == newest && is_fresh(view(), node.heard) &&
                !nodes_.contains(node.name)) {
                names.push_back(node.name);
            }
        }
        for (const auto& name : names) {
            auto state = co_await agent_api::ask_desired_state(*parts_.upkeep.views.agent(name),
                                                               agent_api::kAnswerLimit);
            if (!state && newest > 0) {
                co_return std::unexpected(state_not_compared());
            }
            add_node_state(nodes_, name, std::move(state));
        }
        co_return Result<void>{};
    }

    net::awaitable<Result<void>> compare() {
        CO_TRY_VOID(co_await refresh_own_state());
        has_asked_all_ =
            has_asked_all_ || std::ranges::all_of(view().nodes, [](const NodeView& node) {
                return node.heard || !node.silence.empty();
            });
        if (!has_asked_all_ || !has_checked_operations_) {
            co_return std::unexpected(state_not_compared());
        }
        CO_TRY_VOID(co_await read_nodes_ahead());
        own_.incomplete = incomplete_revisions(parts_.operations.book());
        CO_TRY(const auto* const newer, find_newer_state(own_, nodes_));
        if (newer == nullptr) {
            co_return Result<void>{};
        }
        const auto adopted = co_await run_blocking(parts_.upkeep.disk, [&] {
            return adopt_state(parts_.folder, *newer, parts_.upkeep.clock.wall());
        });
        if (!adopted) {
            co_return fail(ErrorKind::refused,
                           "the nodes have a newer desired state, which cannot be adopted: " +
                               adopted.error().message,
                           kStateConflict);
        }
        const auto differences = join(document::differences(own_.document, newer->document), "; ");
        parts_.upkeep.tell(fmt::format(
            "adopted revision {} from the nodes in place of revision {}{}", newer->state.generation,
            own_.generation, differences.empty() ? "" : ": " + differences));
        stored_text_.clear();
        co_return std::unexpected(state_not_compared());
    }

    net::awaitable<void> publish() {
        constexpr std::chrono::seconds kAfterRefusal{30};
        const auto lags = [&](const NodeView& node) {
            return node.generation.value_or(state_.generation) < state_.generation &&
                   is_fresh(view(), node.heard) && view().now >= retry_at_[node.name];
        };
        auto names = to_vector_if(
            view().nodes, [&](const auto& node) { return lags(node); }, &NodeView::name);
        // A crash or a bundle's installation can leave the two files different for a while.
        if (names.empty() ||
            (!state_.members.empty() && !matching_members(own_.document, {state_.members}))) {
            co_return;
        }
        for (const auto& name : names) {
            if (!co_await agent_api::tell_desired_state(*parts_.upkeep.views.agent(name), state_,
                                                        agent_api::kAnswerLimit)) {
                retry_at_[name] = view().now + kAfterRefusal;
            }
        }
    }
};

}  // namespace

Error state_not_compared() {
    return {ErrorKind::refused,
            "the coordinator is comparing its desired state with that of the nodes", "NOT_KNOWN"};
}

net::awaitable<void> keep_state(StateKeeperParts parts) {
    StateKeeper keeper(std::move(parts));
    for (;;) {
        co_await keeper.look();
        co_await async_pause(std::chrono::milliseconds{200});
    }
}

}  // namespace ballast::coordinator
