// The coordinator of commit d967b7d8 (0.2.0) wrote the ConfigMap in pooled/, in a real Kubernetes.
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"

namespace ballast::coordinator {
namespace {

TEST(StoredPool, KeepsItsBrokerAndItsText) {
    const auto stored = parse_json(read_file(BALLAST_POOLED "/demo-born.json").value()).value();
    const auto mark = read_birth_mark(stored).value();
    EXPECT_EQ(pods_of(mark, Role::kafka), 2);
    EXPECT_EQ(pods_of(mark, {Role::kafka, "old"}), 1);
    EXPECT_EQ(mark.files.document.kafka.pools.at(0).first_id, 10);
    EXPECT_EQ(mark.claims.size(), 4U);
    for (const auto* const key : {"cluster.yaml", "nodes.json"}) {
        EXPECT_EQ(to_data(mark.files)[key].asString(), stored["data"][key].asString());
    }
}

}  // namespace
}  // namespace ballast::coordinator
