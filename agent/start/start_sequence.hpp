// From "start it" to a command line, or to why not: facts, verdict, safe actions, files.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <map>
#include <string>

#include "agent/api/revocation_copy.hpp"
#include "agent/api/start_requests.hpp"
#include "agent/facts/registration_watch.hpp"
#include "agent/node/node.hpp"
#include "agent/node/preparation.hpp"
#include "agent/relay/peer_login.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

// Blocks on the disk. Errors: those of load_accepted().
Result<StartFacts> facts_of_machine(const PreparationInputs& inputs);
// What would hold the next start of the JVM that runs; nothing: it would start. Blocks on the disk.
std::optional<Finding> look_at_next_start(PreparationInputs inputs, pid_t jvm);

// Blocks on the disk. Errors: those of load_accepted() and PeerLogin.
Result<PeerLogin> login_for_brokers(const PreparationInputs& inputs);

struct StartSequence {
    PreparationInputs inputs;
    std::string coordinator;      // its address; empty: there is none to be asked
    bool asks_for_birth = false;  // by nodes.json
    // Whether the node has taken the restart of this id, by which a new document comes.
    std::function<bool(const std::string& command)> was_ordered;
    // From the document's store. Errors: refused, with the code that the node is HELD with.
    std::function<boost::asio::awaitable<Result<void>>()> bring_secrets;
    std::function<boost::asio::awaitable<void>()> reload_settings;
    std::string last_end_code;
    boost::asio::thread_pool& disk;
    const Clock& clock;
    RegistrationWatch& registrations;
    // False once its result counts no more: then it changes nothing.
    std::function<bool()> is_wanted;
    std::function<void(const std::string& code, const std::string& what)> tell_action;
    std::function<void()> cause_removed;  // what ended the last JVM is about to be put right
    StartRequests& requests;
    RevocationCopy& revocations;
};

// Never asks for more than it may: what cannot be found out within a second or two is unknown, and
// the conditions say what unknown means. Only a broker's rack is worth a longer wait.
boost::asio::awaitable<Preparation> run_start_sequence(StartSequence sequence);

}  // namespace ballast::agent
