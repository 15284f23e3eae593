#include "coordinator/state/ca_export.hpp"

#include <filesystem>
#include <string>
#include <system_error>

#include "common/base/files.hpp"

namespace ballast {
namespace {

// It is a copy of the CA certificates at the time of the export. A rotation changes them.
std::filesystem::path exported_ca_file(const ClusterFolder& folder) {
    return folder.coordinator().run() / "exported-ca.crt";
}

}  // namespace

Result<void> record_ca_export(const ClusterFolder& folder) {
    TRY(const auto certificates, read_file(folder.ca_certificate()));
    TRY_VOID(make_folders(folder.coordinator().run(), kPrivateFolder));
    return write_file_durably(exported_ca_file(folder), certificates, kPrivateFile);
}

bool has_unexported_ca(const ClusterFolder& folder) {
    return is_present(folder.ca_key()) && read_file(exported_ca_file(folder)).value_or("") !=
                                              read_file(folder.ca_certificate()).value_or("");
}

}  // namespace ballast
