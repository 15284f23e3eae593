#include "common/jvm_options/given_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/cluster/role_keys.hpp"
#include "common/jvm_options/shell_words.hpp"

namespace ballast {
namespace {

// Numbers and paths.
constexpr std::array<std::string_view, 3> kNoOptions{"JMX_PORT", "ZK_SERVER_HEAP",
                                                     "LD_LIBRARY_PATH"};

}  // namespace

Result<std::vector<GivenOption>> given_options(Role role, const Variables& variables,
                                               const std::vector<std::string>& of_document) {
    std::vector<GivenOption> options;
    for (const auto name : jvm_variables(role)) {
        const auto at = variables.find(std::string(name));
        if (at == variables.end() || std::ranges::find(kNoOptions, name) != kNoOptions.end()) {
            continue;
        }
        const auto words = split_words(at->second);
        if (!words) {
            return std::unexpected(in_context(words.error(), at->first));
        }
        for (const auto& word : *words) {
            options.push_back({at->first, word});
        }
    }
    const auto key = fmt::format("{}.jvm.options", kRoleSections[role]);
    for (const auto& word : of_document) {
        options.push_back({key, word});
    }
    return options;
}

}  // namespace ballast
