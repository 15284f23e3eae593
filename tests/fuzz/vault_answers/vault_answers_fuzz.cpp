// Whatever a server says in Vault's place: it is read or refused, in one short line of valid UTF-8.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "agent/secrets/vault_answers.hpp"
#include "common/base/utf8.hpp"

namespace {

template <class T>
void check(const ballast::Result<T>& read) {
    const auto is_line = [](std::string_view text) {
        return text.size() <= 300 && !text.contains('\n') && ballast::is_valid_utf8(text);
    };
    if (!read && !is_line(read.error().message)) {
        std::abort();
    }
}

}  // namespace

// The first byte says which status: those that the reader knows, and some others.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::agent;
    constexpr int kStatuses[] = {200, 307, 400, 403, 404, 429, 500, 503, 0, 204};
    if (size == 0) {
        return 0;
    }
    const std::string_view body(reinterpret_cast<const char*>(data) + 1, size - 1);
    const auto answer = read_vault_answer(kStatuses[data[0] % std::size(kStatuses)], body);
    check(answer);
    if (!answer) {
        (void)next_role_key({}, answer.error());
        return 0;
    }
    check(read_vault_login(*answer));
    check(read_vault_token(*answer));
    check(read_vault_mount(*answer));
    check(read_vault_issuers(*answer));
    VaultIssuer issuer;
    check(read_vault_issuer(*answer, issuer));
    check(read_vault_certificate(*answer, {}));
    for (const auto engine : {VaultEngine::kv1, VaultEngine::kv2}) {
        check(read_vault_secret(*answer, engine, {}));
        check(read_vault_secret(*answer, engine, {.field = "keytab"}));
    }
    return 0;
}
