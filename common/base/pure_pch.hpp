// Precompiled header of every target that does without Asio.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <expected>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <variant>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/precompiled_templates.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
