// `ballast agent upgrade` as the agent sees it: the next binary is staged, init starts it, and what
// came of it is marked in the journal, by this agent or the next.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <filesystem>
#include <functional>
#include <string>

#include "agent/journal_keeper.hpp"
#include "agent/node/node.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

// Event loop only; outlives what it began.
class AgentUpgrade {
  public:
    struct Parts {
        Node& node;
        JournalKeeper& journal;
        boost::asio::thread_pool& disk;
        NodeFolder folders;
        std::function<void(const std::string& binary)> replace;
    };

    explicit AgentUpgrade(Parts parts);

    boost::asio::awaitable<void> begin(Command command);
    // Init refused an order, maybe ours.
    void on_refused(const std::string& why);
    // Of the upgrade that an agent before this one began: it came true if this is the binary.
    // `failure`: why init gave it up; empty: it did not say.
    void finish(const std::string& failure);

  private:
    Parts parts_;
    bool is_ordered_ = false;
};

}  // namespace ballast::agent
