#include "common/base/program_checksum.hpp"

#include <openssl/evp.h>

#include <array>
#include <fstream>
#include <memory>

#include "common/base/bytes.hpp"

namespace ballast {

// The file is read in pieces, because it can be larger than all other memory of an agent.
std::string program_checksum(const std::filesystem::path& file) {
    const std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)> context(EVP_MD_CTX_new(),
                                                                     EVP_MD_CTX_free);
    std::ifstream input(file, std::ios::binary);
    bool is_sound = context && EVP_DigestInit_ex(context.get(), EVP_sha256(), nullptr) == 1;
    std::string piece(std::size_t{1} << 16U, '\0');
    while (is_sound && input) {
        input.read(piece.data(), std::ssize(piece));
        is_sound = EVP_DigestUpdate(context.get(), piece.data(),
                                    static_cast<std::size_t>(input.gcount())) == 1;
    }
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned length = 0;
    if (!is_sound || !input.eof() ||
        EVP_DigestFinal_ex(context.get(), digest.data(), &length) != 1) {
        return {};
    }
    return to_hex(std::string(digest.begin(), digest.begin() + length));
}

const std::string& own_checksum() {
    static const auto kChecksum = program_checksum("/proc/self/exe");
    return kChecksum;
}

}  // namespace ballast
