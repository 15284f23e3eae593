// Limits the seeds of expensive randomized tests.
#pragma once

namespace ballast {

// The build with sanitizers is unoptimized and at least ten times slower, so it tries a tenth.
constexpr unsigned seed_count(unsigned all) {
#if __has_feature(address_sanitizer)
    return all / 10;
#else
    return all;
#endif
}

}  // namespace ballast
