// Source: DescribeClientQuotasRequest.json, AlterClientQuotasRequest.json and their responses of
// Kafka 3.9.
#include "common/kafka/client_quotas.hpp"

#include <algorithm>
#include <utility>

#include "common/kafka/codec.hpp"
#include "common/kafka/outcomes.hpp"

namespace ballast::kafka {

namespace {

std::pair<std::string, std::optional<std::string>> read_part(Reader& reader) {
    auto type = reader.compact_string();
    auto name = reader.compact_nullable_string();
    return {std::move(type), std::move(name)};
}

QuotaEntity read_entity(Reader& reader) {
    const auto parts = read_structs(reader, 3, read_part);
    return {parts.begin(), parts.end()};
}

std::pair<std::string, double> read_value(Reader& reader) {
    auto name = reader.compact_string();
    const auto value = reader.float64();
    return {std::move(name), value};
}

ClientQuota read_quota(Reader& reader) {
    ClientQuota quota;
    quota.entity = read_entity(reader);
    const auto values = read_structs(reader, 10, read_value);
    quota.values = {values.begin(), values.end()};
    return quota;
}

}  // namespace

std::string encode_describe_client_quotas() {
    Writer body;
    body.compact_array(0);  // whatever their entity
    body.boolean(false);
    return finish_request(body);
}

Result<std::vector<ClientQuota>> decode_describe_client_quotas(std::string_view body) {
    auto reader = begin_response(body);
    const auto outcome = read_outcome(reader);
    auto quotas = read_structs(reader, 3, read_quota);
    TRY_VOID(finish_response(reader, "DescribeClientQuotas"));
    TRY_VOID(check_error(outcome.error, outcome.message));
    return quotas;
}

std::string encode_alter_client_quotas(std::span<const AlterClientQuotas> entries,
                                       bool validate_only) {
    Writer body;
    write_structs(body, entries, [&](const AlterClientQuotas& entry) {
        write_structs(body, entry.entity, [&](const auto& part) {
            body.compact_string(part.first);
            body.compact_nullable_string(part.second);
        });
        write_structs(body, entry.changes, [&](const QuotaChange& change) {
            body.compact_string(change.name);
            body.float64(change.value.value_or(0));
            body.boolean(!change.value);
        });
    });
    body.boolean(validate_only);
    return finish_request(body);
}

Result<std::map<QuotaEntity, Result<void>>> decode_quota_outcomes(std::string_view body) {
    TRY(const auto entries, decode_structs(body, "AlterClientQuotas", 5, [](Reader& one) {
            const auto outcome = read_outcome(one);
            return std::pair(read_entity(one), check_error(outcome.error, outcome.message));
        }));
    return std::map(entries.begin(), entries.end());
}

Result<void> decode_alter_client_quotas(std::string_view body) {
    TRY(const auto outcomes, decode_quota_outcomes(body));
    return first_refusal(outcomes);
}

}  // namespace ballast::kafka
