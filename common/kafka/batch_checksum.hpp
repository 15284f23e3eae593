// The CRC-32C that protects a record batch.
#pragma once

#include <boost/crc.hpp>

namespace ballast::kafka {

using BatchChecksum = boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true>;

}  // namespace ballast::kafka
