#include "agent/extensions/extensions.hpp"

#include <string_view>

#include "common/files.hpp"

namespace ballast::agent {

namespace embedded {
extern const std::string_view kClientPrincipalBuilder;
extern const std::string_view kReloadingSslEngineFactory;
}  // namespace embedded

Result<void> write_extensions(const std::filesystem::path& folder) {
    const auto package = folder / "ballast";
    TRY_VOID(make_folders(package, kPrivateFolder));
    TRY_VOID(write_file_durably(package / "ClientPrincipalBuilder.class",
                                embedded::kClientPrincipalBuilder, kPrivateFile));
    return write_file_durably(package / "ReloadingSslEngineFactory.class",
                              embedded::kReloadingSslEngineFactory, kPrivateFile);
}

}  // namespace ballast::agent
