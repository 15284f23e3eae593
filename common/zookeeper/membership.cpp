#include "common/zookeeper/membership.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/parse_number.hpp"
#include "common/base/text.hpp"

namespace ballast::zookeeper {
namespace {

constexpr std::string_view kServer = "server.";
constexpr std::string_view kVersion = "version=";

Result<Member> parse_member(std::string_view line) {
    const auto id = line.substr(kServer.size(), line.find('=') - kServer.size());
    Member member{.id = parse_number<int>(id).value_or(-1),
                  .line = std::string(line),
                  .votes = !line.contains(":observer")};
    if (!line.contains('=') || member.id < 0) {
        return fail(ErrorKind::invalid, "invalid ensemble member: " + member.line, "BAD_FRAME");
    }
    return member;
}

}  // namespace

const Member* Membership::find(int id) const {
    const auto found = std::ranges::find(members, id, &Member::id);
    return found == members.end() ? nullptr : &*found;
}

int Membership::voters() const {
    return static_cast<int>(std::ranges::count_if(members, &Member::votes));
}

std::optional<MemberStep> next_member_step(const Membership& present, int wanted) {
    const auto votes = [&](int id) {
        const auto* const member = present.find(id);
        return member != nullptr && member->votes;
    };
    for (int id = 1; id <= wanted; ++id) {
        if (!votes(id)) {
            return MemberStep{.id = id, .votes = true};
        }
    }
    const int last = present.members.back().id;
    return last > wanted ? std::optional(MemberStep{.id = last, .votes = false}) : std::nullopt;
}

Result<bool> needs_change(const Membership& present, const MemberStep& step, std::int64_t seen) {
    const auto* const member = present.find(step.id);
    const bool is_so = step.votes ? member != nullptr && member->votes : member == nullptr;
    if (is_so && !step.confirms) {
        return false;
    }
    return seen == 0 || seen == present.version
               ? Result<bool>(true)
               : fail(ErrorKind::refused, "the ensemble membership has changed since it was read",
                      "BAD_VERSION");
}

Result<std::int64_t> parse_version(std::string_view text) {
    const auto version = parse_number<std::int64_t>(text, 16);
    return version ? Result<std::int64_t>(*version)
                   : fail(ErrorKind::invalid,
                          fmt::format("'{}' is not a valid ensemble configuration version", text),
                          "BAD_FRAME");
}

Result<Membership> parse_membership(std::string_view config) {
    Membership membership;
    for (const auto part : split(config, '\n')) {
        const auto line = trim(part);
        if (line.starts_with(kServer)) {
            TRY(auto member, parse_member(line));
            membership.members.push_back(std::move(member));
        } else if (line.starts_with(kVersion)) {
            TRY(membership.version, parse_version(line.substr(kVersion.size())));
        }
    }
    std::ranges::sort(membership.members, {}, &Member::id);
    if (membership.members.empty()) {
        return fail(ErrorKind::invalid, "the ensemble configuration has no members", "BAD_FRAME");
    }
    return membership;
}

}  // namespace ballast::zookeeper
