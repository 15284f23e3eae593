// What the command line asked of `up`. An option that was not given is empty.
#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>

#include "coordinator/guard/effect.hpp"

namespace ballast::cli {

struct UpOptions {
    std::filesystem::path file;  // the document; empty: the cluster's own, else the defaults
    std::optional<std::string> name;
    std::optional<std::string> kafka;  // a version, or its beginning: "4"
    std::optional<int> brokers;
    std::optional<int> zookeepers;
    std::optional<int> controllers;
    std::optional<std::string> listen;  // where other machines reach this one
    std::filesystem::path dir;          // empty: the default folder of the name
    std::filesystem::path kafka_home;   // empty: see find_kafka_home()
    std::filesystem::path java_home;    // empty: see find_java()
    bool archive = true;                // make class-data archives where they are missing
    std::chrono::milliseconds timeout = std::chrono::minutes(10);
    int against = 0;  // the revision that a change is based on; 0: see the file's first line
    guard::Consent confirmed = {};
    bool allow_downgrade = false;
    std::optional<std::string> security = {};  // "strict" or "open"
};

}  // namespace ballast::cli
