#include "common/base/advice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/text.hpp"

namespace ballast {
namespace {

// The other members that have no flag of the same name. risk.hpp has those of the risks.
constexpr auto kOtherFlags = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"accept_fewer_replicas", "--yes"},
     {"accept_metadata_changes", "--yes"},
     {"topics", "--topic"}});

std::string message_with_names(const Error& error, std::string (*name_of)(std::string_view)) {
    if (error.advice.empty()) {
        return error.message;
    }
    // Blockers follow a message on lines of their own.
    auto text = error.message + (error.message.contains('\n') ? "\n" : "; ");
    for (const auto part : split(error.advice, '{')) {
        const auto end = part.find('}');
        text += end == std::string_view::npos
                    ? std::string(part)
                    : name_of(part.substr(0, end)).append(part.substr(end + 1));
    }
    return text;
}

}  // namespace

Error with_advice(Error error, std::string advice) {
    error.advice = std::move(advice);
    return error;
}

Error lifted_by(Error error, std::string_view member) {
    return with_advice(std::move(error), fmt::format("to go ahead anyway, use {{{}}}", member));
}

Error lifted_by(Error error, Risk risk) {
    return lifted_by(std::move(error), row_of(risk).member);
}

std::string flag_for(Risk risk) {
    return fmt::format("--{}", row_of(risk).flag);
}

std::string advised_member(const Error& error) {
    const auto parts = split(error.advice, '{');
    return parts.size() < 2 ? "" : std::string(parts[1].substr(0, parts[1].find('}')));
}

std::string flag_for(std::string_view member) {
    if (const auto risk = risk_of_member(member); risk != Risk::none) {
        return flag_for(risk);
    }
    for (const auto& [name, flag] : kOtherFlags) {
        if (name == member) {
            return std::string(flag);
        }
    }
    auto flag = fmt::format("--{}", member);
    std::ranges::replace(flag, '_', '-');
    return flag;
}

std::string message_with_flags(const Error& error) {
    return message_with_names(error, flag_for);
}

std::string message_with_members(const Error& error) {
    return message_with_names(error,
                              [](std::string_view member) { return fmt::format("/{}", member); });
}

}  // namespace ballast
