// Brings a broker's certificates and keytabs from the document's store to the node, and follows
// them there. Everybody else reads files.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "agent/recovery/finding.hpp"
#include "agent/secrets/fetched_folder.hpp"
#include "agent/secrets/secret_store.hpp"
#include "agent/secrets/store_times.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// Event loop only.
class FetchedSecrets {
  public:
    using Document = std::function<Result<document::Document>()>;
    struct Parts {
        NodeIdentity identity;
        boost::asio::thread_pool& disk;
        const Clock& clock;
        Document document;  // that the node runs by; blocks
        decltype(&make_secret_store) make_store = make_secret_store;
    };
    explicit FetchedSecrets(Parts parts) : parts_(std::move(parts)) {}

    // What a start by `document` needs and is not there yet. Errors: refused with code
    // SECRETS_NOT_FETCHED.
    boost::asio::awaitable<Result<void>> bring(document::Document document);
    // The same, by the document that the node runs by.
    boost::asio::awaitable<Result<void>> bring();
    // Once: what is due.
    boost::asio::awaitable<void> look();
    // Again and again, as long as the event loop runs; looks while the broker serves.
    boost::asio::awaitable<void> follow(std::function<bool()> serves);

    // Where the store fails, and the secrets of before are in use.
    std::vector<Finding> warnings() const;

  private:
    struct Kept {
        std::optional<SteadyTime> asked;
        int failures = 0;
        std::string problem;
        SecretFiles files;  // whoever logs out may take the folder with him
    };
    Parts parts_;
    std::string store_settings_;
    std::shared_ptr<SecretStore> store_;
    std::map<std::filesystem::path, Kept> kept_;  // by the folder
    SteadyTime login_again_;

    std::shared_ptr<SecretStore> store_of(const document::Document& document);
    FetchedState state_of(const WantedSecret& wanted);
    Result<void> publish(const WantedSecret& wanted, const SecretFiles& files,
                         const VersionCheck& check) const;
    boost::asio::awaitable<void> keep_login();
    boost::asio::awaitable<Result<void>> fetch(std::shared_ptr<SecretStore> store,
                                               WantedSecret wanted);
};

}  // namespace ballast::agent
