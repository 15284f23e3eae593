// Precompiled header of all tests.
#pragma once
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

#include "common/io_pch.hpp"
