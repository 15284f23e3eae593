#include "common/web_config/password_hash.hpp"

#include <crypt.h>
#include <openssl/crypto.h>

#include <memory>

#include "common/base/alphanumeric.hpp"
#include "common/base/text.hpp"

namespace ballast::web {

std::optional<std::string> to_crypt(std::string_view hash) {
    constexpr std::size_t kRest = 56;  // from the cost on
    if (hash.size() < kRest || !hash.starts_with("$2")) {
        return std::nullopt;
    }
    const auto version = hash.substr(2, hash.size() - kRest - 2);
    const auto rest = hash.substr(hash.size() - kRest);
    if (version.empty() || version.size() > 2 || version.back() != '$' || !is_digit(rest[0]) ||
        !is_digit(rest[1]) || rest[2] != '$') {
        return std::nullopt;
    }
    const int cost = (rest[0] - '0') * 10 + (rest[1] - '0');
    const bool clean = is_alphanumeric_or(rest.substr(3), "./");
    if (!clean || cost < 4 || cost > kMostCost) {
        return std::nullopt;
    }
    return "$2b$" + std::string(rest);
}

bool matches(const std::string& password, const std::string& hash) {
    if (password.contains('\0')) {
        return false;
    }
    constexpr std::size_t kSalt = 29;  // whose last bits may differ: they have no effect
    const auto data = std::make_unique<crypt_data>();
    const char* made = crypt_r(password.c_str(), hash.c_str(), data.get());
    const bool same = made != nullptr && hash.size() > kSalt &&
                      std::string_view(made).size() == hash.size() &&
                      CRYPTO_memcmp(made + kSalt, hash.data() + kSalt, hash.size() - kSalt) == 0;
    OPENSSL_cleanse(data.get(), sizeof(crypt_data));
    return same;
}

}  // namespace ballast::web
