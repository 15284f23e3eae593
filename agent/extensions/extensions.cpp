#include "agent/extensions/extensions.hpp"

#include <string_view>

#include "common/base/files.hpp"

namespace ballast::agent {

namespace embedded {
extern const std::string_view kClientPrincipalBuilder;
extern const std::string_view kReloadingSslEngineFactory;
extern const std::string_view kShutdownWithoutQuorum;
}  // namespace embedded

Result<void> write_extensions(const std::filesystem::path& folder) {
    const auto package = folder / "ballast";
    TRY_VOID(make_folders(package, kPrivateFolder));
    TRY_VOID(write_file_durably(package / "ClientPrincipalBuilder.class",
                                embedded::kClientPrincipalBuilder, kPrivateFile));
    return write_file_durably(package / "ReloadingSslEngineFactory.class",
                              embedded::kReloadingSslEngineFactory, kPrivateFile);
}

std::string_view shutdown_without_quorum_jar() {
    return embedded::kShutdownWithoutQuorum;
}

}  // namespace ballast::agent
