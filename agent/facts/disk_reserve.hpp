// The reserve: a file on the node's volume that is given back when the disk is full, so that a
// broker can start and its administrator can act. Each other file system has one in a log
// directory.
#pragma once

#include <cstdint>
#include <filesystem>
#include <span>

#include "agent/recovery/start_facts.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {

// Bytes of the reserve that is there; 0: none.
std::int64_t reserve_bytes(const std::filesystem::path& volume);

// True where giving the reserve back helps one of the dirs: they share a file system.
bool reserve_helps(const std::filesystem::path& volume, std::span<const DirFacts> dirs);

// 1 % of the file system up to 256 MiB, but at least what two starts on a full disk take and
// kJournalRoom; really allocated. One that was cut is made whole again as soon as the full need
// stays free. None (0) where no dir of `facts` is on the volume's file system, where by `facts`
// less than four times needed_free_bytes would stay free, or where the file system cannot allocate
// ahead. After a crash at any step there is a whole reserve or none. VOLUME/state must exist.
// Errors: io.
Result<std::int64_t> make_reserve(const StartFacts& facts, const std::filesystem::path& volume,
                                  FileCalls& calls = system_files());

// Cuts the reserve to `keep` bytes, or deletes it, and what a broken-off make_reserve left; the
// bytes that this frees. Errors: io.
Result<std::int64_t> give_back_reserve(const std::filesystem::path& volume, std::int64_t keep = 0,
                                       FileCalls& calls = system_files());

// On a volume without any room: gives back as much as a journal takes. False: there is room, or no
// reserve.
bool make_room_for_journal(const std::filesystem::path& volume, FileCalls& calls = system_files());

// Sets reserve_holder and own_reserve_bytes. Only a directory with meta.properties can be a holder,
// because any other may be a missing mount.
void find_log_dir_reserves(const std::filesystem::path& volume, std::span<DirFacts> dirs);
// These do for the holders what the functions above do for the volume. Errors: io.
Result<void> make_log_dir_reserves(const StartFacts& facts, FileCalls& calls = system_files());
Result<std::int64_t> give_back_log_dir_reserve(const std::filesystem::path& holder,
                                               std::int64_t keep,
                                               FileCalls& calls = system_files());

}  // namespace ballast::agent
