#include "agent/probe_port.hpp"

#include <memory>
#include <utility>

#include "agent/api/routes.hpp"

namespace ballast::agent {

ProbePort::ProbePort(boost::asio::any_io_executor executor, std::vector<http::Route> routes,
                     std::function<void(const std::string&)> log)
    : server_(executor, std::make_shared<http::Router>(std::move(routes)), {}, open_port_options()),
      again_(executor),
      log_(std::move(log)) {}

void ProbePort::listen(const std::string& address, std::uint16_t port) {
    constexpr std::chrono::seconds kAgain{5};
    const auto opened = server_.listen(address, port);
    const auto why = opened ? std::string() : opened.error().message;
    if (std::exchange(why_closed_, why) != why) {
        log_(opened ? "the probe port is open now" : "cannot open the probe port: " + why);
    }
    if (opened) {
        return;
    }
    again_.expires_after(kAgain);
    again_.async_wait([this, address, port](boost::system::error_code error) {
        if (!error) {
            listen(address, port);
        }
    });
}

}  // namespace ballast::agent
