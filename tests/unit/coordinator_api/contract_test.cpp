// The messages that are generated from the API's schemas.
#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::api {
namespace {

template <class Message>
std::string refusal_of(const char* text) {
    const auto message = read_request<Message>(parse_json(text).value());
    return message ? "" : message.error().message;
}

TEST(Messages, ARequestNamesTheMemberThatIsWrong) {
    EXPECT_EQ(refusal_of<TruncationRequest>(R"({"offsets":[{"partition":0,"offset":7}]})"), "");
    for (const auto& [text, named] : std::vector<std::pair<const char*, const char*>>{
             {R"({})", "offsets"},
             {R"({"offsets":{}})", "offsets"},
             {R"({"offsets":[{"partition":0}]})", "offset"},
             {R"({"offsets":[{"partition":-1,"offset":7}]})", "partition"},
             {R"({"offsets":[{"partition":1.5,"offset":7}]})", "partition"},
             {R"({"offsets":[{"partition":18446744073709551615,"offset":7}]})", "partition"},
             {R"({"offsets":[],"accept_loss":"true"})", "accept_loss"},
             {R"({"offsets":[],"acept_loss":true})", "acept_loss"}}) {
        EXPECT_THAT(refusal_of<TruncationRequest>(text), testing::HasSubstr(named)) << text;
    }
    EXPECT_NE(refusal_of<TruncationRequest>("[]"), "");
}

TEST(Messages, AnAnswerOfAnotherVersionMayLackMembersOrHaveMore) {
    const auto preview = read<Preview>(parse_json(R"({"object":"t","later":[1]})").value()).value();
    EXPECT_EQ(preview.object, "t");
    EXPECT_FALSE(preview.effects.is_set());
    EXPECT_FALSE(read<Preview>(parse_json(R"({"object":[]})").value()));
}

TEST(Messages, AnAbsentMemberHasItsDefaultAndIsNotSent) {
    const ReplaceNodeRequest request{.node = "kafka-1"};
    EXPECT_EQ(*request.progress_deadline_seconds, 900);
    EXPECT_EQ(to_json(write(request)), R"({"kind":"replace-node","node":"kafka-1"})");
}

}  // namespace
}  // namespace ballast::api
