#include "tests/integration/metrics/exposition.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"

namespace ballast::test {
namespace {

// "NAME rest of the line".
std::pair<std::string, std::string> cut_name(std::string_view text) {
    const auto space = std::min(text.find(' '), text.size());
    return {std::string(text.substr(0, space)),
            std::string(text.substr(std::min(space + 1, text.size())))};
}

void compare_samples(const ExposedFamily& before, const ExposedFamily& ours,
                     const ExposedFamily& after, std::vector<std::string>& out) {
    for (const auto& [sample, value] : before.samples) {
        const auto later = after.samples.find(sample);
        if (later == after.samples.end()) {
            continue;
        }
        const auto here = ours.samples.find(sample);
        if (here == ours.samples.end()) {
            out.push_back(fmt::format("sample only there: {} {}", sample, value));
        } else if (value == later->second && here->second != value) {
            out.push_back(fmt::format("value of {}: {}, there {}", sample, here->second, value));
        }
    }
    for (const auto& [sample, value] : ours.samples) {
        if (!before.samples.contains(sample) && !after.samples.contains(sample)) {
            out.push_back(fmt::format("sample only here: {} {}", sample, value));
        }
    }
}

}  // namespace

Exposition parse_exposition(std::string_view text) {
    Exposition families;
    ExposedFamily* family = nullptr;
    for (const auto line : split(text, '\n')) {
        const bool help = line.starts_with("# HELP ");
        if (help || line.starts_with("# TYPE ")) {
            auto [name, words] = cut_name(line.substr(7));
            family = &families[name];
            (help ? family->help : family->type) = std::move(words);
        } else if (const auto space = line.rfind(' '); space != line.npos && family != nullptr) {
            family->samples.emplace(line.substr(0, space), line.substr(space + 1));
        }
    }
    return families;
}

std::vector<std::string> differences(const Exposition& before, const Exposition& ours,
                                     const Exposition& after) {
    std::vector<std::string> out;
    for (const auto& [name, family] : before) {
        const auto later = after.find(name);
        if (later == after.end()) {
            continue;
        }
        const auto here = ours.find(name);
        if (here == ours.end()) {
            out.push_back("family only there: " + name);
            continue;
        }
        const auto& our = here->second;
        if (our.type != family.type && our.type != later->second.type) {
            out.push_back(fmt::format("type of {}: {}, there {}", name, our.type, family.type));
        }
        if (our.help != family.help && our.help != later->second.help) {
            out.push_back(fmt::format("help of {}: {}, there {}", name, our.help, family.help));
        }
        compare_samples(family, our, later->second, out);
    }
    for (const auto& [name, family] : ours) {
        if (!before.contains(name) && !after.contains(name)) {
            out.push_back("family only here: " + name);
        }
    }
    return out;
}

}  // namespace ballast::test
