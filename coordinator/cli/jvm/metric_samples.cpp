#include "coordinator/cli/jvm/metric_samples.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/output/answer.hpp"

namespace ballast::cli {
namespace {

std::unexpected<Error> bad(std::string_view line) {
    return fail(
        ErrorKind::invalid,
        fmt::format("'{}' is not a valid line in the Prometheus text format", line.substr(0, 200)));
}

// "NAME REST" behind "# HELP " or "# TYPE ".
std::pair<std::string, std::string> name_and_rest(std::string_view text) {
    const auto blank = std::min(text.find(' '), text.size());
    return {std::string(text.substr(0, blank)),
            std::string(text.substr(std::min(blank + 1, text.size())))};
}

// A label's value from behind its opening quote; `text` then begins behind the closing one.
bool take_quoted(std::string_view& text, std::string& out) {
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '"') {
            text.remove_prefix(i + 1);
            return true;
        }
        if (text[i] == '\\' && ++i < text.size()) {
            out += text[i] == 'n' ? '\n' : text[i];
        } else if (i < text.size()) {
            out += text[i];
        }
    }
    return false;
}

Json::Value number_or_text(const std::string& value) {
    char* end = nullptr;
    const double number = std::strtod(value.c_str(), &end);
    return *end == '\0' && !value.empty() && std::isfinite(number) ? Json::Value(number)
                                                                   : Json::Value(value);
}

Json::Value sample_answer(const std::string& family, const MetricFamily& about,
                          const MetricSample& sample) {
    // What add_samples() took can be taken apart.
    const auto parts = take_apart(sample.line).value_or(SampleParts{.name = family});
    Json::Value labels(Json::objectValue);
    for (const auto& [name, value] : parts.labels) {
        labels[name] = value;
    }
    return json_object({{"node", sample.node},
                        {"name", parts.name},
                        {"type", about.type},
                        {"help", about.help},
                        {"labels", std::move(labels)},
                        {"value", number_or_text(parts.value)}});
}

}  // namespace

Result<SampleParts> take_apart(std::string_view line) {
    SampleParts parts;
    const auto end = line.find_first_of("{ ");
    if (end == 0 || end == std::string_view::npos) {
        return bad(line);
    }
    parts.name = line.substr(0, end);
    auto rest = line.substr(end);
    if (rest.starts_with('{')) {
        rest.remove_prefix(1);
        while (!rest.starts_with('}')) {
            const auto equals = rest.find("=\"");
            if (equals == 0 || equals == std::string_view::npos) {
                return bad(line);
            }
            auto& [name, value] = parts.labels.emplace_back(rest.substr(0, equals), "");
            rest.remove_prefix(equals + 2);
            if (!take_quoted(rest, value)) {
                return bad(line);
            }
            if (rest.starts_with(',')) {
                rest.remove_prefix(1);
            }
        }
        rest.remove_prefix(1);
    }
    rest = trim(rest);
    parts.value = rest.substr(0, rest.find(' '));  // a time may follow
    return parts.value.empty() ? bad(line) : Result<SampleParts>(std::move(parts));
}

Result<void> add_samples(MetricFamilies& families, const std::string& node, std::string_view text,
                         const LinePattern& pattern) {
    std::string name;
    MetricFamily head;
    for (const auto line : split(text, '\n')) {
        if (line.starts_with("# HELP ") || line.starts_with("# TYPE ")) {
            auto [of, rest] = name_and_rest(line.substr(7));
            if (of != name) {
                name = std::move(of);
                head = {};
            }
            (line.starts_with("# HELP ") ? head.help : head.type) = std::move(rest);
        } else if (!line.empty() && !line.starts_with('#')) {
            TRY(const auto parts, take_apart(line));
            if (name.empty() || !parts.name.starts_with(name)) {  // nothing was said of it
                name = parts.name;
                head = {};
            }
            if (pattern.found_in(line)) {
                auto& family = families.try_emplace(name, head).first->second;
                family.samples.push_back({.node = node, .line = std::string(line)});
            }
        }
    }
    return {};
}

std::string render_samples(const MetricFamilies& families, bool several, OutputFormat format,
                           const Terminal& terminal) {
    if (format != OutputFormat::text) {
        Json::Value list(Json::arrayValue);
        for (const auto& [name, family] : families) {
            for (const auto& sample : family.samples) {
                list.append(sample_answer(name, family, sample));
            }
        }
        return structured_text(json_object({{"samples", std::move(list)}}), format);
    }
    std::size_t width = 0;
    for (const auto& [name, family] : families) {
        for (const auto& sample : family.samples) {
            width = std::max(width, sample.node.size());
        }
    }
    std::string out;
    const auto comment = [&](std::string_view kind, const std::string& name,
                             const std::string& text) {
        if (!text.empty()) {
            out += terminal.paint(Colour::dim,
                                  printable(fmt::format("# {} {} {}", kind, name, text))) +
                   '\n';
        }
    };
    for (const auto& [name, family] : families) {
        comment("HELP", name, family.help);
        comment("TYPE", name, family.type);
        for (const auto& sample : family.samples) {
            out += several ? fmt::format("{:<{}}  ", sample.node, width) : "";
            out += printable(sample.line) + '\n';
        }
    }
    return out;
}

}  // namespace ballast::cli
