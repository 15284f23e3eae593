// HashiCorp Vault and OpenBao.
#pragma once

#include <optional>
#include <string>

#include "agent/secrets/secret_store.hpp"
#include "agent/secrets/store_times.hpp"
#include "agent/secrets/vault_answers.hpp"
#include "common/http/kept_client.hpp"

namespace ballast::agent {

class VaultStore final : public SecretStore {
  public:
    VaultStore(document::Vault settings, std::string node, boost::asio::thread_pool& disk,
               const Clock& clock);
    ~VaultStore() override;

    boost::asio::awaitable<Result<SecretFiles>> fetch(WantedSecret wanted) override;
    boost::asio::awaitable<Result<void>> keep_login() override;
    std::optional<WallTime> token_expires_soon() const override;

  private:
    document::Vault settings_;
    std::string node_;
    boost::asio::thread_pool& disk_;
    const Clock& clock_;
    std::string token_;
    std::optional<LoginLife> login_;
    // Of a token from a file.
    WallTime token_first_seen_;
    std::optional<WallTime> token_final_expiry_;  // once it is known that no renewal extends it

    template <class T>
    using Awaitable = boost::asio::awaitable<Result<T>>;
    Awaitable<std::unique_ptr<http::KeptClient>> connect();
    Awaitable<Json::Value> ask(http::KeptClient& client, std::string method, std::string path,
                               Json::Value body = {});
    Awaitable<void> log_in(http::KeptClient& client);
    // Renewed or new, where it is time for that.
    Awaitable<void> ready_login(http::KeptClient& client);
    Awaitable<SecretFiles> read(http::KeptClient& client, const WantedSecret& wanted);
    Awaitable<std::vector<std::string>> issuers(http::KeptClient& client, const std::string& mount);
    Awaitable<SecretFiles> certificate(http::KeptClient& client, const WantedSecret& wanted);
    void take(VaultToken token);
};

}  // namespace ballast::agent
