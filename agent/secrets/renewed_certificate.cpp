#include "agent/secrets/renewed_certificate.hpp"

#include <openssl/crypto.h>

#include <filesystem>
#include <system_error>

#include "common/base/files.hpp"
#include "common/tls/server_pair.hpp"

namespace ballast::agent {

Result<bool> take_renewed_certificate(const tls::Files& own, const std::string& certificate,
                                      WallTime now) {
    if (read_file(own.certificate) == certificate) {
        return false;
    }
    auto offered = own;
    offered.certificate += ".offered";
    TRY_VOID(write_file_durably(offered.certificate, certificate, kPrivateFile));
    auto checked = tls::read_server_pair(offered, now);
    std::error_code ignored;
    std::filesystem::remove(offered.certificate, ignored);
    if (!checked) {
        return std::unexpected(checked.error());
    }
    OPENSSL_cleanse(checked->pair.data(), checked->pair.size());
    TRY_VOID(write_file_durably(own.certificate, certificate, kPrivateFile));
    return true;
}

}  // namespace ballast::agent
