// Who belongs to an ensemble: what its servers keep in the znode /zookeeper/config. Pure.
// Source: org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer, 3.5-3.9.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::zookeeper {

constexpr const char* kMembership = "/zookeeper/config";

struct Member {
    int id = 0;
    std::string line;  // "server.1=10.0.0.1:2888:3888:participant;10.0.0.1:2181"
    bool votes = false;
};

struct Membership {
    std::vector<Member> members;  // by id
    std::int64_t version = 0;     // the zxid of the change that made it

    // Null: it does not belong to them.
    const Member* find(int id) const;
    int voters() const;
};

struct MemberStep {
    int id = 0;
    bool votes = true;  // afterwards; false: it leaves
    // Also where it is so already: the members get another version, and what somebody asked for
    // before and is still on its way is refused.
    bool confirms = false;

    bool operator==(const MemberStep&) const = default;
};

// One at a time, on the way to the servers 1 to `wanted`; empty: these are the members.
std::optional<MemberStep> next_member_step(const Membership& present, int wanted);

// False: it is so already. Errors: refused (code BAD_VERSION): who asks for it has looked at other
// members; 0: at none.
Result<bool> needs_change(const Membership& present, const MemberStep& step, std::int64_t seen);

// Errors of both: invalid (code BAD_FRAME).
Result<std::int64_t> parse_version(std::string_view text);  // "100000003"
Result<Membership> parse_membership(std::string_view config);

}  // namespace ballast::zookeeper
