// Source: Kafka's ListTransactionsRequest.json and ListTransactionsResponse.json (KIP-664).
#include "common/kafka/list_transactions.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_list_transactions(std::span<const std::int64_t> producer_ids) {
    Writer body;
    body.compact_array(0);  // in any state
    body.compact_elements(producer_ids, [&](std::int64_t id) { body.int64(id); });
    return finish_request(body);
}

Result<std::vector<ListedTransaction>> decode_list_transactions(std::string_view body) {
    auto reader = begin_response(body);
    const auto error = reader.int16();
    reader.compact_elements(1,
                            [](Reader& unknown_state) { return unknown_state.compact_string(); });
    auto listed = read_structs(reader, 11, [](Reader& entry) {
        return ListedTransaction{.transactional_id = entry.compact_string(),
                                 .producer_id = entry.int64(),
                                 .state = entry.compact_string()};
    });
    TRY_VOID(finish_response(reader, "ListTransactions"));
    TRY_VOID(check_error(error, {}));
    return listed;
}

}  // namespace ballast::kafka
