// Creates, rotates and deletes client users. A user has two parts: SCRAM credentials in Kafka, and
// files in users/NAME. A command that fails or is killed at any step can be run again.
#pragma once

#include <array>
#include <filesystem>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/outcomes.hpp"
#include "common/base/result.hpp"
#include "common/kafka/scram_users.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/credentials/client_config.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

inline std::filesystem::path users_folder(const ClusterFolder& folder) {
    return folder.root / "users";
}

// A new password is written here before Kafka gets it, and moved once Kafka has confirmed it.
constexpr const char* kUserPendingPassword = "password.pending";
constexpr std::size_t kGeneratedPasswordBytes = 24;

using document::is_plain_user_name;

// The files of a user, in the order in which they are written.
inline constexpr std::array kCredentialFiles{kUserPendingPassword, kUserPair, kUserKey,
                                             kUserPassword, kUserCertificate};
// Their contents, by file name.
using CredentialFiles = std::map<std::string, std::string>;
// Empty if the directory does not exist. Errors: io.
Result<CredentialFiles> read_credential_files(const std::filesystem::path& directory);
// Writes these files with mode 0600, then removes the other credential files, and the directory if
// that leaves it empty. Errors: io.
Result<void> write_credential_files(const std::filesystem::path& directory,
                                    const CredentialFiles& files,
                                    FileCalls& calls = system_files());

// What issues credentials: Kafka and the cluster's CA.
class CredentialIssuer {
  public:
    virtual ~CredentialIssuer() = default;
    // Empty where Kafka does not know the user.
    virtual Result<std::vector<kafka::ScramMechanism>> mechanisms(const std::string& user) = 0;
    // It chooses the salts.
    virtual Outcomes set_passwords(kafka::ScramMechanism mechanism,
                                   std::vector<kafka::ScramPassword> passwords) = 0;
    virtual Result<void> delete_passwords(const std::vector<std::string>& users,
                                          kafka::ScramMechanism mechanism) = 0;
    virtual Result<tls::Credentials> issue_certificate(const std::string& user) = 0;
    // Whether brokers refuse the certificate that is stored for the user.
    virtual bool is_certificate_revoked(const std::string& user) = 0;
    // Stores the users' files where they outlive the coordinator.
    virtual Result<void> save() = 0;
};

// What the cluster's listeners require of a user.
struct RequiredCredentials {
    bool certificate = false;
    std::vector<kafka::ScramMechanism> mechanisms;
};

// `authentication` leaves out all other types; empty: none is left out.
RequiredCredentials required_credentials(const document::Document& document,
                                         std::string_view authentication = {});

// What users/NAME contains.
struct UserFiles {
    bool folder = false;
    bool password = false;
    bool pending_password = false;
    bool certificate = false;        // at least one of its three files
    bool whole_certificate = false;  // all three, and they belong together
};

// Whether the name is that of Ballast's own principals, or of clients without a login.
bool is_reserved_user(const std::string& name);

using UserStep = std::function<Result<void>()>;

// What a deletion does besides removing the passwords and the files. Each step can be repeated.
struct RemovalSteps {
    bool exists_elsewhere = false;  // The user has rights, or may have another CA's certificate.
    UserStep revoke = [] { return Result<void>(); };
    UserStep remove_rights = [] { return Result<void>(); };
    bool keeps_rights = false;  // The advice after a failure repeats this.
};

// What one user is about to get.
struct Issuance {
    std::string user;
    std::vector<kafka::ScramMechanism> mechanisms;  // If there is none, the password stays.
    bool with_certificate = false;
    std::string password = {};  // If it is empty, one is generated.
};

// The caller makes sure that only one process changes users at a time. The methods that change a
// user return the text for standard output. Errors: invalid (the name), not_found, refused, io, and
// those of the issuer.
class UserAccounts {
  public:
    UserAccounts(std::filesystem::path users, RequiredCredentials required,
                 CredentialIssuer& issuer, FileCalls& calls = system_files());

    // Never replaces a password that Kafka has, except to finish an interrupted create.
    Result<std::string> create(const std::string& name);
    // `revoke` ends the earlier credentials. Without it, the text says what stays valid.
    Result<std::string> rotate(const std::string& name, const UserStep& revoke = {});
    Result<std::string> remove(const std::string& name, const RemovalSteps& steps = {});
    // The same for users that need not exist, with one call of each step and one save.
    Result<void> remove_all(const std::vector<std::string>& names, const RemovalSteps& steps);
    // Plans what is required. Kafka gets `password`, or else the one that is stored; only a user
    // that Kafka does not know gets a generated one.
    Result<Issuance> plan_completion(const std::string& name, std::string password);
    // Saves the files of all users together, and sends one request for each mechanism.
    Outcomes issue_all(std::vector<Issuance> users);
    // Returns the refusal that plan_completion() would get, or else the mechanisms that Kafka has.
    Result<std::vector<kafka::ScramMechanism>> check_completion(const std::string& name,
                                                                bool has_password);

    UserFiles files(const std::string& name) const;

  private:
    std::filesystem::path users_;
    RequiredCredentials required_;
    CredentialIssuer& issuer_;
    FileCalls& calls_;

    Result<std::vector<kafka::ScramMechanism>> check_and_look_up(const std::string& name);
    Issuance issuance_for(const std::string& name, std::vector<kafka::ScramMechanism> in_kafka,
                          bool with_certificate) const;
    Result<void> prepare(Issuance& issuance);
    Result<void> save_or_restore(const std::map<std::string, CredentialFiles>& before);
    Result<void> remove_files(const std::vector<std::string>& names);
    Result<void> write_certificate(const std::string& name);
    Result<std::string> pending_password(const std::string& name, const std::string& given);
};

}  // namespace ballast
