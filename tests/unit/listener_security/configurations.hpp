// Cluster configurations for the tests of listener security.
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "agent/config/server_properties.hpp"
#include "common/base/properties.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::test::listener_security {

constexpr const char* kMtls = "tls: true, authentication: mtls";
constexpr const char* kOwnCa = "tls: {certificates: /etc/tls}\n";

// With one more listener, named "x".
inline std::string text(std::string_view listener, std::string_view config = {},
                        std::string_view rest = {}, std::string_view version = "3.9.2") {
    return fmt::format(
        "kafka:\n  version: {}\n  listeners: [{{name: x, port: 9100, type: internal, {}}}]\n"
        "  config: {{{}}}\n{}",
        version, listener, config, rest);
}

inline auto handed_in(const std::string& body, const document::Document* accepted = nullptr) {
    return document::read("apiVersion: ballast/v1\n" + body, "f", accepted);
}

inline auto properties_of(const document::Document& document) {
    return parse_properties(
        agent::render_server_properties(document, example_node(Role::kafka, 0), example_paths()));
}

}  // namespace ballast::test::listener_security
