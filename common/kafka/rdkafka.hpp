// librdkafka's handles with owners and its errors as ours. Only for .cpp files of this folder
// and for tests.
#pragma once

#include <librdkafka/rdkafka.h>

#include <array>
#include <initializer_list>
#include <memory>
#include <string>
#include <utility>

#include "common/base/result.hpp"
#include "common/kafka/producer.hpp"

namespace ballast::kafka {

template <auto Destroy>
struct Destroyer {
    template <class T>
    void operator()(T* handle) const {
        Destroy(handle);
    }
};
template <class T, auto Destroy>
using Handle = std::unique_ptr<T, Destroyer<Destroy>>;
using Client = Handle<rd_kafka_t, rd_kafka_destroy>;
using ClientConfig = Handle<rd_kafka_conf_t, rd_kafka_conf_destroy>;
using ClientTopic = Handle<rd_kafka_topic_t, rd_kafka_topic_destroy>;

using ErrorText = std::array<char, 512>;

// Kafka's name of the error: "REQUEST_TIMED_OUT"; of librdkafka's own without its underscore.
std::string error_code(rd_kafka_resp_err_t code);
// `text` is librdkafka's, or null; `what` was being done. The error's code is error_code().
std::unexpected<Error> kafka_error(rd_kafka_resp_err_t code, const char* text,
                                   const std::string& what);

// Settings that all clients share, these and those; an empty value leaves the default. Errors:
// invalid.
Result<ClientConfig> make_config(
    const std::string& bootstrap,
    std::initializer_list<std::pair<const char*, std::string>> settings,
    const ClientSettings& more = {});
// Errors: invalid.
Result<Client> open_client(rd_kafka_type_t type, ClientConfig config);

}  // namespace ballast::kafka
