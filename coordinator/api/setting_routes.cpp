#include "coordinator/api/setting_routes.hpp"

#include <fmt/format.h>

#include "common/document/owned_keys.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {
namespace {

using http::Request;

RowAnswer get_drift(ApiParts& parts, Request /*request*/) {
    CO_TRY(const auto present, co_await parts.document());
    std::vector<SettingDrift> found;
    if (parts.drift) {
        CO_TRY(found, co_await parts.drift(changed_settings({}, present)));
    }
    api::Drift out;
    for (const auto& drift : found) {
        out.settings.push_back(
            {.node = drift.node,
             .name = drift.name,
             .value = document::shown_value(drift.name, drift.value),
             .document =
                 drift.document.empty() ? "" : document::shown_value(drift.name, drift.document)});
    }
    co_return message_response(out);
}

const char* change_by(SettingClass result) {
    switch (result) {
        case SettingClass::live:
            return "live";
        case SettingClass::restart:
            return "restart";
        case SettingClass::refused:
            break;
    }
    return "refused";
}

RowAnswer get_setting(ApiParts& parts, Request request) {
    const auto& node = request.parameters["name"];
    const auto& name = request.parameters["setting"];
    CO_TRY(const auto found, parts.setting
                                 ? co_await parts.setting(node, name)
                                 : fail(ErrorKind::unreachable, "no broker is available"));
    const bool is_secret = found.is_secret || document::is_secret(name);
    api::Setting out{.node = node,
                     .name = name,
                     .is_secret = is_secret,
                     .source = found.source,
                     .changes = change_by(found.verdict.result),
                     .why = document::without_secret(found.verdict.why),
                     .explanation = found.explanation};
    if (found.value && !is_secret) {
        out.value = document::shown_value(name, *found.value);
    }
    const auto view = parts.view();
    if (const auto owned = document::find_owned_key(ballast::Role::kafka, name);
        owned && !(view && view->agentless)) {
        out.changes = "refused";
        out.why =
            fmt::format("Ballast manages this setting: {}; {}", owned->reason, owned->instead);
    }
    if (const auto document = co_await parts.document(); document && !is_secret) {
        const auto& config = document->kafka.config;
        if (const auto said = config.find(name); said != config.end()) {
            out.document = document::shown_value(name, said->second);
        }
    }
    co_return message_response(out);
}

}  // namespace

std::vector<ApiOperation> make_setting_rows(ApiParts& parts) {
    auto drift = document_row(parts, "GET", "/v1/drift", answering<get_drift>, "getDrift",
                              "Lists dynamic broker configuration that was set outside Ballast and "
                              "differs from the cluster configuration",
                              "Drift");
    auto setting = document_row(
        parts, "GET", "/v1/nodes/{name}/settings/{setting}", answering<get_setting>, "getSetting",
        "Returns the effective value of a setting on a running broker, and its source", "Setting");
    drift.refusals = setting.refusals = {409, 502, 503, 504};
    return {std::move(drift), std::move(setting)};
}

}  // namespace ballast::coordinator
