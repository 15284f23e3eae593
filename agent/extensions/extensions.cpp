#include "agent/extensions/extensions.hpp"

#include <string_view>
#include <utility>

#include "common/base/files.hpp"

namespace ballast::agent {

namespace embedded {
extern const std::string_view kClientPrincipalBuilder;
extern const std::string_view kClientGate;
extern const std::string_view kGatedPrincipalBuilder;
extern const std::string_view kPlainPasswordCheck;
extern const std::string_view kRevocation;
extern const std::string_view kRevocationList;
extern const std::string_view kRotatedPasswordCheck;
extern const std::string_view kScramCredentials;
extern const std::string_view kReloadingSslEngineFactory;
extern const std::string_view kShutdownWithoutQuorum;
extern const std::string_view kKafkaCorrections;
}  // namespace embedded

Result<void> write_extensions(const std::filesystem::path& folder) {
    const auto package = folder / "ballast";
    TRY_VOID(make_folders(package, kPrivateFolder));
    for (const auto& [name, content] :
         {std::pair{"ClientPrincipalBuilder.class", embedded::kClientPrincipalBuilder},
          std::pair{"ClientGate.class", embedded::kClientGate},
          std::pair{"GatedPrincipalBuilder.class", embedded::kGatedPrincipalBuilder},
          std::pair{"PlainPasswordCheck.class", embedded::kPlainPasswordCheck},
          std::pair{"Revocation.class", embedded::kRevocation},
          std::pair{"RevocationList.class", embedded::kRevocationList},
          std::pair{"RotatedPasswordCheck.class", embedded::kRotatedPasswordCheck},
          std::pair{"ScramCredentials.class", embedded::kScramCredentials},
          std::pair{"ReloadingSslEngineFactory.class", embedded::kReloadingSslEngineFactory}}) {
        TRY_VOID(write_file_durably(package / name, content, kPrivateFile));
    }
    return write_file_durably(folder / kKafkaCorrectionsJar, embedded::kKafkaCorrections,
                              kPrivateFile);
}

std::string_view shutdown_without_quorum_jar() {
    return embedded::kShutdownWithoutQuorum;
}

}  // namespace ballast::agent
