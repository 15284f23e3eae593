#include "coordinator/cli/status/top_clients.hpp"

#include <gtest/gtest.h>

#include "tests/unit/cli/page_fixture.hpp"

namespace ballast::cli {
namespace {

class TopClientsPage : public test::PageFixture {};

TEST_F(TopClientsPage, HasOnlyTheRequestedName) {
    EXPECT_EQ(top_clients_page(json(R"({"by":"user","total":3,"clients":[
        {"user":"shop","bytes_in":50331648,"bytes_out":0,"request_percent":212.04,
         "throttle_ms":410,"throttled_by":"producer_byte_rate"}]})"),
                               terminal_),
              "USER        IN  OUT  REQUEST-TIME  THROTTLED\n"
              "shop  48 MiB/s    0        212.0%  410 ms by producer_byte_rate\n"
              "and 2 more with less traffic\n");
}

TEST_F(TopClientsPage, AddsTheOtherNameWhereTheBrokersKnowOnlyThat) {
    EXPECT_EQ(top_clients_page(json(R"({"by":"user","total":1,"clients":[
        {"user":null,"client_id":"report","bytes_in":0,"bytes_out":null}]})"),
                               terminal_),
              "USER  CLIENT-ID  IN  OUT  REQUEST-TIME  THROTTLED\n"
              "-     report      0    -             -  -\n");
}

}  // namespace
}  // namespace ballast::cli
