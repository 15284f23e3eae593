#include "common/base/sealed_text.hpp"

#include <gmock/gmock.h>

namespace ballast {
namespace {

TEST(SealedText, OpensOnlyUnchangedAndWithItsSecret) {
    const auto sealed = seal_text("hunter2", "key\n");
    EXPECT_TRUE(is_sealed_text(sealed));
    EXPECT_NE(sealed, seal_text("hunter2", "key"));
    EXPECT_EQ(unseal_text(sealed, "key"), "hunter2");
    EXPECT_EQ(unseal_text(sealed, "other"), std::nullopt);
    for (std::size_t size = 0; size + 4 <= sealed.size(); ++size) {
        EXPECT_EQ(unseal_text(sealed.substr(0, size), "key"), std::nullopt) << size;
    }
}

}  // namespace
}  // namespace ballast
