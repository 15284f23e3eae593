#include "common/kafka/raft_voters.hpp"

#include <gtest/gtest.h>

namespace ballast::kafka {
namespace {

using namespace std::string_literals;

RaftVoter voter_with_disk() {
    RaftVoter voter{.id = 101};
    voter.directory.bytes.fill('d');
    return voter;
}

TEST(RaftVoters, AddAControllerWithItsDiskAndWhereItListens) {
    const auto body = encode_add_raft_voter({.voter = voter_with_disk(),
                                             .host = "node-4.lan",
                                             .listeners = {{"CONTROLLER", 50000}},
                                             .timeout = std::chrono::seconds{5}});
    EXPECT_EQ(body,
              "\0"                // no cluster id
              "\0\0\x13\x88"      // 5000 ms
              "\0\0\0\x65"        // 101
              "dddddddddddddddd"  // its disk
              "\x02"              // one listener
              "\013CONTROLLER"
              "\013node-4.lan"
              "\xc3\x50"  // 50000, unsigned
              "\0\0"s);   // no tags, of the listener and of the request
}

TEST(RaftVoters, RemoveAControllerByItsDiskSoThatItsNewOneStays) {
    EXPECT_EQ(encode_remove_raft_voter(voter_with_disk()),
              "\0"
              "\0\0\0\x65"
              "dddddddddddddddd"
              "\0"s);
}

TEST(RaftVoters, TellWhyKafkaRefusesAChange) {
    EXPECT_TRUE(decode_raft_voter_change("\0\0\0\0\0\0\0\0"s));
    const auto refused = decode_raft_voter_change("\0\0\0\0\0\x7e\x09it votes\0"s);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_EQ(refused.error().code, "DUPLICATE_VOTER");
}

TEST(RaftVoters, DoNotTakeHalfAnAnswerForDone) {
    const auto whole = "\0\0\0\0\0\0\0\0"s;
    for (std::size_t size = 0; size < whole.size(); ++size) {
        const auto cut = decode_raft_voter_change(whole.substr(0, size));
        ASSERT_FALSE(cut) << size;
        EXPECT_EQ(cut.error().kind, ErrorKind::invalid) << size;
    }
}

}  // namespace
}  // namespace ballast::kafka
