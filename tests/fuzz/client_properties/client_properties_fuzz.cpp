// A client.properties file, and the answers of a foreign broker that only `doctor` and `attach`
// read.
#include <cstddef>
#include <cstdint>

#include "common/base/properties.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "common/kafka/offset_fetch.hpp"
#include "common/kafka/produce.hpp"
#include "common/kafka_client/client_properties.hpp"
#include "common/kafka_client/client_tls.hpp"
#include "common/kafka_client/scram.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::kafka;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    static_cast<void>(ClientProperties::parse(text, "file", {}));
    const auto value = ballast::escape_value(text);
    static_cast<void>(ClientProperties::parse(
        "security.protocol=SASL_SSL\nsasl.jaas.config=" + value, "file", {}));
    if (const auto pem =
            ClientProperties::parse("ssl.truststore.certificates=" + value, "file", {});
        pem && text.contains("-----")) {
        static_cast<void>(make_client_tls(*pem, TlsPeer::broker));
    }
    static_cast<void>(answer_scram_challenge({.nonce = "a"}, text));
    static_cast<void>(decode_any_describe_quorum(0, text));
    static_cast<void>(decode_any_describe_quorum(1, text));
    static_cast<void>(decode_offset_fetch_v7("group", text));
    static_cast<void>(decode_produce(text));
    return 0;
}
