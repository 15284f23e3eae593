// What a socket's errors mean to a person.
#pragma once

#include <boost/system/error_code.hpp>
#include <string>

#include "common/base/result.hpp"

namespace ballast {

// unreachable, with code CONNECTION_REFUSED (nothing listens there), CONNECTION_CLOSED or
// UNREACHABLE; `where` like "127.10.2.1:9092".
Error transport_error(const boost::system::error_code& code, const std::string& where);

}  // namespace ballast
