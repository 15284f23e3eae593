#include "common/base/advice.hpp"

#include <gtest/gtest.h>

namespace ballast {
namespace {

TEST(Advice, NamesWhatItsReaderHas) {
    const auto error = with_advice({ErrorKind::refused, "the group '{x}' is odd", {}},
                                   "use {allow_internal} or {accept_less_security}");
    EXPECT_EQ(message_with_flags(error),
              "the group '{x}' is odd; use --allow-internal or --allow-less-security");
    EXPECT_EQ(message_with_members(error),
              "the group '{x}' is odd; use /allow_internal or /accept_less_security");
    EXPECT_EQ(advised_member(error), "allow_internal");
}

TEST(Advice, IsOptional) {
    const Error error{ErrorKind::refused, "no", {}};
    EXPECT_EQ(message_with_flags(error), "no");
    EXPECT_EQ(advised_member(error), "");
    EXPECT_EQ(advised_member(lifted_by(error, "accept_loss")), "accept_loss");
}

}  // namespace
}  // namespace ballast
