// Finds the SCRAM credentials that KRaft nodes have lost, and writes them again. The metadata log
// says what is true: a password is written only if Kafka's present credential belongs to it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/stored_scram.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

struct NodeCredentials {
    std::string node;
    kafka::StoredScram stored;
    // What a broker accepts now, which can be less than its disk has.
    std::optional<std::set<kafka::ScramKey>> served = {};
};

// The cluster, for one look. Its calls block.
class ScramAccess {
  public:
    virtual ~ScramAccess() = default;
    // Returns the nodes that answer. The leader of the quorum comes last, is read last, and is the
    // only one whose history is read.
    virtual Result<std::vector<NodeCredentials>> read_nodes(bool with_history) = 0;
    // The result has every change that was committed before the call.
    virtual Result<kafka::StoredScram> read_leader() = 0;
    virtual std::vector<std::string> users_with_password() = 0;
    virtual Result<std::string> password_of(const std::string& user) = 0;
    // Keeps Ballast's commands from changing users until the look ends.
    virtual Result<void> lock() = 0;
    virtual Result<void> write(const kafka::ScramKey& key, const std::string& password,
                               const std::string& salt) = 0;
    virtual Result<void> remove(const kafka::ScramKey& key) = 0;
};

struct UserLook {
    std::vector<Notice> notices;
    std::vector<std::string> events;
    std::size_t compared_nodes = 0;
    bool is_unfinished = false;  // Another look should follow within seconds.
};

// A loss counts once two looks in a row have seen it, because a broker applies its log a moment
// after it has written it.
class UserRepair {
  public:
    // Errors: those of `access`, except for failed writes.
    Result<UserLook> look(ScramAccess& access);

    struct Loss {
        kafka::ScramRecord record;
        std::set<std::string> nodes = {};
        int repairs = 0;  // so far, without success
    };
    using Losses = std::map<kafka::ScramKey, Loss>;

  private:
    Losses losses_;  // of the last look
    bool has_read_history_ = false;

    Result<std::vector<NodeCredentials>> read(ScramAccess& access,
                                              const std::vector<std::string>& users);
};

}  // namespace ballast::coordinator
