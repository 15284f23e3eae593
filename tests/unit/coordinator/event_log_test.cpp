#include "coordinator/event_log.hpp"

#include <gtest/gtest.h>
#include <json/value.h>
#include <stdlib.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"

namespace ballast::coordinator {
namespace {

TEST(EventLog, KeepsEachEventInALineAndOneOlderFile) {
    std::string pattern = "/tmp/ballast-event-log-XXXXXX";
    const std::filesystem::path folder = ::mkdtemp(pattern.data());
    const EventLog log(folder / "log", 150);
    const auto now = *parse_rfc3339("2026-01-31T09:00:00Z");
    for (const auto* event : {"one", "two\nlines", "three"}) {
        log.add(now, event);
    }
    const auto older = read_file(folder / "log/events.log.1");
    const auto newer = read_file(folder / "log/events.log");
    ASSERT_TRUE(older && newer);
    const auto lines = *older + *newer;
    EXPECT_EQ(std::ranges::count(lines, '\n'), 3);
    const auto entry = parse_json(newer->substr(0, newer->find('\n')));
    ASSERT_TRUE(entry);
    EXPECT_EQ((*entry)["ts"], "2026-01-31T09:00:00.000Z");
    EXPECT_EQ((*entry)["fields"]["kind"], "cluster");
    EXPECT_EQ((*entry)["message"], "three");
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace ballast::coordinator
