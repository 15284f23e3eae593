#include "coordinator/platform/kubernetes/sealed_state.hpp"

#include <algorithm>
#include <optional>

#include "common/base/base64.hpp"
#include "common/base/sealed_text.hpp"
#include "common/cluster/mark_keys.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/secrets.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

// Empty unless the text is a cluster configuration with a literal secret.
std::optional<std::string> masked_document(const std::string& text) {
    if (!text.starts_with("apiVersion: ballast/")) {
        return std::nullopt;
    }
    const auto whole = document::read_accepted(text, "");
    return whole && !document::literal_secrets(*whole).empty()
               ? std::optional(document::to_yaml(document::without_secrets(*whole)))
               : std::nullopt;
}

}  // namespace

net::awaitable<Result<std::string>> fetch_sealing_key(KubernetesApi api, std::string cluster) {
    CO_TRY(const auto secret, co_await api.find(kSecrets, cluster + "-nodes"));
    co_return first_password_file(
        from_base64(secret["data"][kReplicationPassword].asString()).value_or(""));
}

bool has_literal_secret(const Json::Value& value) {
    return value.isString() ? masked_document(value.asString()).has_value()
                            : std::any_of(value.begin(), value.end(), has_literal_secret);
}

net::awaitable<Result<Json::Value>> seal_mark(KubernetesApi api, std::string cluster,
                                              Json::Value data) {
    if (!data.isMember(file_name::kDocument)) {
        co_return data;
    }
    const auto text = data[file_name::kDocument].asString();
    data[kSealedDocument] = Json::Value();
    if (const auto masked = masked_document(text)) {
        CO_TRY(const auto key, co_await fetch_sealing_key(api, cluster));
        if (key.empty()) {
            co_return fail(ErrorKind::not_found, "the Secret " + cluster + "-nodes is missing");
        }
        data[file_name::kDocument] = *masked;
        data[kSealedDocument] = seal_text(text, key);
    }
    co_return data;
}

net::awaitable<Result<Json::Value>> unseal_mark(KubernetesApi api, std::string cluster,
                                                Json::Value data) {
    if (const auto sealed = data.get(kSealedDocument, "").asString(); !sealed.empty()) {
        CO_TRY(const auto key, co_await fetch_sealing_key(api, cluster));
        const auto text = unseal_text(sealed, key);
        // The readable key counts if somebody has changed only that one.
        if (text && masked_document(*text) == data[file_name::kDocument].asString()) {
            data[file_name::kDocument] = *text;
        }
    }
    co_return data;
}

}  // namespace ballast::coordinator
