#include "common/jvm_options/option_ports.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>

#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::string_view kJmx = "-Dcom.sun.management.jmxremote.";

// 0, too: "any port that is free".
std::optional<std::uint16_t> port_of(std::string_view text) {
    const auto number = parse_integer(trim(text));
    return number && *number >= 0 && *number <= 65'535
               ? std::optional(static_cast<std::uint16_t>(*number))
               : std::nullopt;
}

// Brackets of an IPv6 address gone; what names every address becomes empty.
std::string plain_address(std::string_view address) {
    if (address.starts_with('[') && address.ends_with(']')) {
        address = address.substr(1, address.size() - 2);
    }
    constexpr std::array<std::string_view, 4> kAll{"*", "0.0.0.0", "::", "0"};
    if (std::ranges::find(kAll, address) != kAll.end()) {
        return {};
    }
    return address == "localhost" ? "127.0.0.1" : std::string(address);
}

// The last of the JMX properties that the JVM reads win, each for itself.
struct JmxSettings {
    OptionPort server{.source = {}, .use = "JMX", .address = {}};
    std::uint16_t rmi_port = 0;

    void read(const GivenOption& option) {
        const auto text = std::string_view(option.word).substr(kJmx.size());
        const auto equals = text.find('=');
        const auto name = text.substr(0, equals);
        const auto value = equals == std::string_view::npos ? "" : text.substr(equals + 1);
        if (name == "port") {
            server.source = option.source;
            server.port = port_of(value).value_or(0);
        } else if (name == "rmi.port") {
            rmi_port = port_of(value).value_or(0);
        } else if (name == "host") {
            server.address = plain_address(value);
        }
    }
};

// jmx_exporter's Java agent: JAR=[HOST:]PORT:RULES.
std::optional<OptionPort> port_of_java_agent(const GivenOption& option, std::string_view text) {
    const auto equals = text.find('=');
    const auto jar = std::filesystem::path(text.substr(0, equals)).filename().string();
    if (equals == std::string_view::npos || !jar.contains("jmx_prometheus")) {
        return std::nullopt;
    }
    auto rest = text.substr(equals + 1);
    std::string address;
    if (!port_of(rest.substr(0, rest.find(':')))) {
        const auto end = rest.starts_with('[') ? rest.find("]:") + 1 : rest.find(':');
        if (end == 0 || end == std::string_view::npos) {
            return std::nullopt;
        }
        address = plain_address(rest.substr(0, end));
        rest.remove_prefix(end + 1);
    }
    const auto port = port_of(rest.substr(0, rest.find(':')));
    return port ? std::optional(OptionPort{option.source, jar, std::move(address), *port})
                : std::nullopt;
}

// transport=dt_socket,server=y,address=[HOST:]PORT; without a host it is the loopback address.
std::optional<OptionPort> port_of_debugger(const GivenOption& option, std::string_view text) {
    bool listens = false;
    std::string_view where;
    for (const auto setting : split(text, ',')) {
        if (setting.starts_with("address=")) {
            where = setting.substr(setting.find('=') + 1);
        }
        listens = listens || setting == "server=y";
    }
    const auto colon = where.rfind(':');
    const auto port = port_of(colon == std::string_view::npos ? where : where.substr(colon + 1));
    if (!listens || !port) {
        return std::nullopt;
    }
    return OptionPort{option.source, "the debugger",
                      colon == std::string_view::npos || colon == 0
                          ? "127.0.0.1"
                          : plain_address(where.substr(0, colon)),
                      *port};
}

struct Reader {
    std::string_view begin;
    std::optional<OptionPort> (*read)(const GivenOption&, std::string_view text);
};
constexpr std::array kReaders{
    Reader{"-javaagent:", port_of_java_agent},
    Reader{"-agentlib:jdwp=", port_of_debugger},
    Reader{"-Xrunjdwp:", port_of_debugger},
};

}  // namespace

std::vector<OptionPort> option_ports(std::span<const GivenOption> options,
                                     std::string_view jmx_port, const std::string& node_address) {
    std::vector<OptionPort> ports;
    JmxSettings jmx;
    if (const auto port = port_of(jmx_port); port && *port != 0) {
        jmx.server = {"JMX_PORT", "JMX", node_address, *port};
        jmx.rmi_port = *port;
    }
    for (const auto& option : options) {
        if (option.word.starts_with(kJmx)) {
            jmx.read(option);
        }
        for (const auto& reader : kReaders) {
            if (option.word.starts_with(reader.begin)) {
                if (auto port = reader.read(
                        option, std::string_view(option.word).substr(reader.begin.size()))) {
                    ports.push_back(*std::move(port));
                }
            }
        }
    }
    if (!jmx.server.source.empty()) {
        ports.push_back(jmx.server);
        if (jmx.rmi_port != jmx.server.port) {
            ports.push_back(jmx.server);
            ports.back().port = jmx.rmi_port;
        }
    }
    std::erase_if(ports, [](const OptionPort& port) { return port.port == 0; });
    return ports;
}

}  // namespace ballast
