// Source: DescribeAclsRequest.json, CreateAclsRequest.json, DeleteAclsRequest.json and their
// responses of Kafka 3.9; the words are those of org.apache.kafka.common.acl and .resource.
#include "common/kafka/acls.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "common/kafka/codec.hpp"
#include "common/kafka/outcomes.hpp"

namespace ballast::kafka {

namespace {

constexpr std::int16_t kSecurityDisabled = 54;
constexpr std::int8_t kAny = 1;

// By their codes; what only filters have is empty.
constexpr std::array<std::string_view, 8> kResources{
    "", "", "TOPIC", "GROUP", "CLUSTER", "TRANSACTIONAL_ID", "DELEGATION_TOKEN", "USER"};
constexpr std::array<std::string_view, 5> kPatterns{"", "", "", "LITERAL", "PREFIXED"};
constexpr std::array<std::string_view, 16> kOperations{"",
                                                       "",
                                                       "ALL",
                                                       "READ",
                                                       "WRITE",
                                                       "CREATE",
                                                       "DELETE",
                                                       "ALTER",
                                                       "DESCRIBE",
                                                       "CLUSTER_ACTION",
                                                       "DESCRIBE_CONFIGS",
                                                       "ALTER_CONFIGS",
                                                       "IDEMPOTENT_WRITE",
                                                       "CREATE_TOKENS",
                                                       "DESCRIBE_TOKENS",
                                                       "TWO_PHASE_COMMIT"};
constexpr std::array<std::string_view, 4> kPermissions{"", "", "DENY", "ALLOW"};
constexpr std::array<std::span<const std::string_view>, 4> kWords{kResources, kPatterns,
                                                                  kOperations, kPermissions};

std::span<const std::string_view> words_of(AclPart part) {
    return kWords.at(static_cast<std::size_t>(part));
}

std::string encode_all(const std::vector<Acl>& acls) {
    Writer body;
    write_structs(body, acls, [&](const Acl& acl) {
        body.int8(acl.resource);
        body.compact_string(acl.name);
        body.int8(acl.pattern);
        body.compact_string(acl.principal);
        body.compact_string(acl.host);
        body.int8(acl.operation);
        body.int8(acl.permission);
    });
    return finish_request(body);
}

std::vector<Acl> acls_of_resource(Reader& reader) {
    Acl of_all;
    of_all.resource = reader.int8();
    of_all.name = reader.compact_string();
    of_all.pattern = reader.int8();
    return read_structs(reader, 5, [&](Reader& one) {
        auto acl = of_all;
        acl.principal = one.compact_string();
        acl.host = one.compact_string();
        acl.operation = one.int8();
        acl.permission = one.int8();
        return acl;
    });
}

}  // namespace

std::string_view acl_word(AclPart part, std::int8_t code) {
    const auto words = words_of(part);
    return code >= 0 && static_cast<std::size_t>(code) < words.size()
               ? words[static_cast<std::size_t>(code)]
               : std::string_view();
}

std::optional<std::int8_t> acl_code(AclPart part, std::string_view word) {
    const auto words = words_of(part);
    const auto found = std::ranges::find(words, word);
    return word.empty() || found == words.end()
               ? std::nullopt
               : std::optional(static_cast<std::int8_t>(found - words.begin()));
}

std::string encode_describe_acls() {
    Writer body;
    body.int8(kAny);
    body.compact_nullable_string(std::nullopt);
    body.int8(kAny);
    body.compact_nullable_string(std::nullopt);
    body.compact_nullable_string(std::nullopt);
    body.int8(kAny);
    body.int8(kAny);
    return finish_request(body);
}

Result<std::optional<std::vector<Acl>>> decode_describe_acls(std::string_view body) {
    auto reader = begin_response(body);
    const auto outcome = read_outcome(reader);
    const auto resources = read_structs(reader, 4, acls_of_resource);
    TRY_VOID(finish_response(reader, "DescribeAcls"));
    if (outcome.error == kSecurityDisabled) {
        return std::nullopt;
    }
    TRY_VOID(check_error(outcome.error, outcome.message));
    std::vector<Acl> all;
    for (const auto& acls : resources) {
        all.insert(all.end(), acls.begin(), acls.end());
    }
    return all;
}

std::string encode_create_acls(const std::vector<Acl>& acls) {
    return encode_all(acls);
}

Result<void> decode_create_acls(std::string_view body) {
    return decode_outcomes(body, "CreateAcls", 4, read_outcome);
}

// Each is a filter that fits but itself.
std::string encode_delete_acls(const std::vector<Acl>& acls) {
    return encode_all(acls);
}

Result<void> decode_delete_acls(std::string_view body) {
    return decode_outcomes(body, "DeleteAcls", 5, [](Reader& one) {
        auto outcome = read_outcome(one);
        const auto deleted = read_structs(one, 11, [](Reader& match) {
            auto what = read_outcome(match);
            match.int8();
            match.compact_string();
            match.int8();
            match.compact_string();
            match.compact_string();
            match.int8();
            match.int8();
            return what;
        });
        const auto failed =
            std::ranges::find_if(deleted, [](const Outcome& what) { return what.error != 0; });
        return outcome.error == 0 && failed != deleted.end() ? *failed : outcome;
    });
}

}  // namespace ballast::kafka
