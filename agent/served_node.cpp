// What an agent keeps on its volume while its node serves.
#include <boost/asio/post.hpp>
#include <utility>

#include "agent/agent.hpp"
#include "agent/facts/disk_reserve.hpp"
#include "agent/node/metadata_volume.hpp"
#include "agent/node/next_document.hpp"
#include "agent/node/preparation.hpp"
#include "agent/start/start_sequence.hpp"
#include "common/base/files.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kBirthAgain{10};  // after the disk refused it
constexpr std::chrono::minutes kReserveAgain{10};

Result<std::int64_t> keep_reserve(const PreparationInputs& inputs) {
    TRY(const auto facts, facts_of_machine(inputs));
    auto on_volume = make_reserve(facts, inputs.folders.volume());
    TRY_VOID(make_log_dir_reserves(facts));
    return on_volume;
}

}  // namespace

// An agent that takes the node for one that never served has no guard for its records.
void Agent::keep_birth() {
    net::post(disk_, [this, inputs = preparation()] {
        const auto kept =
            write_file_durably(inputs.folders.identity(), to_json(inputs.identity), 0600);
        if (kept) {
            return;
        }
        log(kept.error().message);
        net::post(loop_, [this] { after(kBirthAgain, [this] { keep_birth(); }); });
    });
}

// Writes of node.json keep their order, and each has all that was known before it.
net::awaitable<Result<void>> Agent::take_peers(Peers peers) {
    CO_TRY(auto identity, with_peers(in_.identity, peers));
    auto before = std::exchange(in_.identity, std::move(identity));
    const auto kept =
        co_await run_blocking(disk_, [file = in_.folders.identity(), text = to_json(in_.identity)] {
            return write_file_durably(file, text, kPrivateFile);
        });
    if (!kept) {
        in_.identity.zookeepers = std::move(before.zookeepers);
        in_.identity.quorum = std::move(before.quorum);
    }
    node_.set_zookeepers(in_.identity.zookeepers);
    watch_.set_identity(in_.identity);
    co_return kept;
}

// A server that served is a member of a born ensemble: from now on it never initialises again. And
// a node that served has room enough to keep some back for the day when it has not.
void Agent::on_served() {
    api_.start_requests.settings.reset();
    const bool was_empty = std::exchange(in_.identity.never_served, false);
    if (std::exchange(in_.identity.birth, false) || was_empty) {
        keep_birth();
    }
    net::post(disk_, [inputs = preparation()] {
        std::error_code ignored;  // it is not there, as a rule
        std::filesystem::remove(inputs.folders.accepted_loss(), ignored);
        keep_taken_document(inputs.folders);
        // A directory that was formatted for this start can now name its quorum recovery.
        if (const auto volume = MetadataVolume::of(inputs.folders, inputs.identity)) {
            (void)volume->follow(volume->known_recovery());
        }
    });
    renew_reserve(node_.incarnation());
}

// As long as this JVM runs: a reserve that a full disk took is made anew once there is room.
void Agent::renew_reserve(const std::string& incarnation) {
    if (node_.incarnation() != incarnation) {
        return;
    }
    net::post(probes_, [this, inputs = preparation()] {
        if (const auto reserve = keep_reserve(inputs); !reserve) {
            log(reserve.error().message);
        }
    });
    after(kReserveAgain, [this, incarnation] { renew_reserve(incarnation); });
}

}  // namespace ballast::agent
