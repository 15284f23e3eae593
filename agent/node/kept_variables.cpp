#include "agent/node/kept_variables.hpp"

#include <fmt/format.h>

#include "common/base/files.hpp"
#include "common/document/role_settings.hpp"
#include "common/jvm_options/blind_options.hpp"

namespace ballast::agent {

Result<Variables> with_kept_variables(const NodeFolder& folders, Role role, Variables environment) {
    auto kept = load_variables(folders.variables());
    if (!kept && kept.error().kind != ErrorKind::not_found) {
        return std::unexpected(std::move(kept).error());
    }
    const auto counts = merge_variables(role, environment, kept.value_or(Variables()));
    for (const auto name : jvm_variables(role)) {
        environment.erase(std::string(name));
    }
    environment.insert(counts.begin(), counts.end());
    return environment;
}

Result<void> keep_variables(const NodeFolder& folders, Role role, const Variables& environment) {
    TRY_VOID(update_file_durably(folders.variables(),
                                 to_json(merge_variables(role, environment, {})), 0600));
    return {};
}

std::optional<Finding> blind_warning(Role role, const Variables& environment,
                                     const document::Document& document) {
    const auto options =
        given_options(role, environment, document::settings_of(document, role).jvm.options);
    if (!options) {
        return std::nullopt;  // it holds the start
    }
    Finding warning{.code = "BLIND_OPTIONS", .reason = {}, .next_step = {}};
    for (const auto& blind : blind_options(*options)) {
        const auto* const more = warning.reason.empty() ? "" : "; ";
        warning.reason += more + describe(blind);
        warning.next_step += fmt::format("{}{}: {}", more, blind.option.source, remedy(blind));
    }
    return warning.reason.empty() ? std::nullopt : std::optional(std::move(warning));
}

}  // namespace ballast::agent
