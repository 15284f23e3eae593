#include "agent/api/drain_routes.hpp"

#include <json/value.h>
#include <algorithm>
#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

// The coordinator replaces a record that is missing or damaged.
DrainRoutes::DrainRoutes(const std::filesystem::path& directory, boost::asio::thread_pool& disk)
    : file_(directory / "drains.json"),
      disk_(disk),
      record_(parse(read_file(file_).value_or("")).value_or(Record{})) {}

std::vector<http::Route> DrainRoutes::routes() {
    return {{.method = "GET",
             .pattern = "/v1/drains",
             .handler = http::Handler([this](const http::Request&) { return get(); })},
            {.method = "POST",
             .pattern = "/v1/drains",
             .handler = http::Handler(
                 [this](http::Request request) { return post(std::move(request.body)); }),
             .body_limit = JsonLimits{}.bytes}};
}

void DrainRoutes::describe(agent_api::NodeReport& report) const {
    report.drains_digest = record_.digest;
    report.drained = std::ranges::count(record_.brokers, report.name) > 0;
}

Result<DrainRoutes::Record> DrainRoutes::parse(std::string text) {
    TRY(const auto root, parse_json(text));
    if (!root.isObject() || !root.isMember("brokers")) {
        return fail(ErrorKind::invalid, "/brokers: must list the drained brokers");
    }
    TRY(auto brokers, JsonView(root).strings("brokers"));
    auto digest = sha256_hex(text);
    return Record{
        .text = std::move(text), .digest = std::move(digest), .brokers = std::move(brokers)};
}

boost::asio::awaitable<http::Response> DrainRoutes::get() const {
    co_return http::Response{.content_type = "application/json", .body = record_.text};
}

boost::asio::awaitable<http::Response> DrainRoutes::post(std::string text) {
    auto stored =
        co_await run_blocking(disk_, [file = file_, text = std::move(text)]() -> Result<Record> {
            TRY(auto record, parse(text));
            TRY_VOID(write_file_durably(file, text, kPrivateFile));
            return record;
        });
    if (!stored) {
        co_return http::error_response(stored.error());
    }
    record_ = *std::move(stored);
    co_return http::json_response(Json::objectValue);
}

}  // namespace ballast::agent
