#include "coordinator/store/sqlite_journal.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/value.h>
#include <sqlite3.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/json.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/journal/operation_json.hpp"

namespace ballast::coordinator {
namespace {

struct Close {
    void operator()(sqlite3* database) const { sqlite3_close_v2(database); }
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
};
using Database = std::unique_ptr<sqlite3, Close>;
using Statement = std::unique_ptr<sqlite3_stmt, Close>;

constexpr int kSchema = 1;

class SqliteJournal final : public OperationJournal {
  public:
    explicit SqliteJournal(std::filesystem::path file) : file_(std::move(file)) {}

    Result<void> open() {
        sqlite3* database = nullptr;
        const int code = sqlite3_open_v2(file_.c_str(), &database,
                                         SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, nullptr);
        database_.reset(database);
        if (code != SQLITE_OK) {
            return error(code);
        }
        // The lock is taken with the first transaction and kept: two coordinators on one journal
        // would each think that they are the only one.
        TRY_VOID(run("PRAGMA locking_mode=EXCLUSIVE"));
        TRY_VOID(run("PRAGMA journal_mode=WAL"));
        TRY_VOID(run("PRAGMA synchronous=FULL"));
        TRY_VOID(run("BEGIN EXCLUSIVE"));
        TRY_VOID(check_pages());
        TRY(const int schema, read_schema());
        // A coordinator starts on a full disk, too: nothing is written that is there already.
        if (schema < kSchema) {
            TRY_VOID(make_tables());
        }
        return run("COMMIT");
    }

    Result<KeptOperations> load() override {
        KeptOperations kept;
        TRY(const auto epoch, prepare("SELECT value FROM coordinator WHERE name = 'epoch'"));
        TRY(const bool known, step(epoch));
        if (known) {
            kept.epoch = static_cast<std::uint64_t>(sqlite3_column_int64(epoch.get(), 0));
        }
        TRY(const auto rows, prepare("SELECT number, document FROM operations ORDER BY number"));
        while (true) {
            TRY(const bool more, step(rows));
            if (!more) {
                return kept;
            }
            const auto* const text =
                reinterpret_cast<const char*>(sqlite3_column_text(rows.get(), 1));
            const auto size = static_cast<std::size_t>(sqlite3_column_bytes(rows.get(), 1));
            auto operation = read_operation({text, size});
            if (!operation) {
                return fail(
                    ErrorKind::invalid,
                    fmt::format("{}: operation {}: {}", file_.string(),
                                sqlite3_column_int64(rows.get(), 0), operation.error().message),
                    "JOURNAL_DAMAGED");
            }
            note_whether_kept(*operation);
            kept.operations.push_back(*std::move(operation));
        }
    }

    Result<void> save(const Operation& operation) override {
        const auto number = static_cast<std::int64_t>(operation.number);
        // As many as the book has. First: what was written must not be called a failure.
        TRY(const auto forget,
            prepare(fmt::format("DELETE FROM operations WHERE number <= ?1 AND number NOT IN ({})",
                                fmt::join(must_stay_, ","))));
        sqlite3_bind_int64(forget.get(), 1,
                           number - static_cast<std::int64_t>(OperationBook::kMost));
        TRY_VOID(step(forget));
        TRY(const auto write, prepare("INSERT INTO operations VALUES (?1, ?2) "
                                      "ON CONFLICT(number) DO UPDATE SET document = ?2"));
        const auto document = to_json(to_json_value(operation));
        sqlite3_bind_int64(write.get(), 1, number);
        sqlite3_bind_text(write.get(), 2, document.data(), static_cast<int>(document.size()),
                          SQLITE_STATIC);
        TRY_VOID(step(write));
        note_whether_kept(operation);
        return {};
    }

    Result<void> save_epoch(std::uint64_t epoch) override {
        TRY(const auto write, prepare("INSERT INTO coordinator VALUES ('epoch', ?1) "
                                      "ON CONFLICT(name) DO UPDATE SET value = ?1"));
        sqlite3_bind_int64(write.get(), 1, static_cast<std::int64_t>(epoch));
        TRY_VOID(step(write));
        return {};
    }

  private:
    std::filesystem::path file_;
    Database database_;
    std::set<std::uint64_t> must_stay_;  // the numbers of operations

    void note_whether_kept(const Operation& operation) {
        if (must_be_kept(operation)) {
            must_stay_.insert(operation.number);
        } else {
            must_stay_.erase(operation.number);
        }
    }

    std::unexpected<Error> error(int code) const {
        const auto words =
            fmt::format("{}: {}", file_.string(),
                        database_ ? sqlite3_errmsg(database_.get()) : sqlite3_errstr(code));
        switch (code & 0xFF) {
            case SQLITE_BUSY:
            case SQLITE_LOCKED:
                return fail(ErrorKind::refused,
                            file_.string() + ": another coordinator of this cluster is running",
                            "JOURNAL_IN_USE");
            case SQLITE_CORRUPT:
            case SQLITE_NOTADB:
                return fail(ErrorKind::invalid, words, "JOURNAL_DAMAGED");
            default:
                return fail(ErrorKind::io, words);
        }
    }

    Result<Statement> prepare(std::string_view sql) const {
        sqlite3_stmt* statement = nullptr;
        const int code = sqlite3_prepare_v2(database_.get(), sql.data(),
                                            static_cast<int>(sql.size()), &statement, nullptr);
        if (code != SQLITE_OK) {
            return error(code);
        }
        return Statement(statement);
    }

    // True: there is a row.
    Result<bool> step(const Statement& statement) const {
        const int code = sqlite3_step(statement.get());
        if (code != SQLITE_ROW && code != SQLITE_DONE) {
            return error(code);
        }
        return code == SQLITE_ROW;
    }

    Result<void> run(const std::string& sql) const {
        TRY(const auto statement, prepare(sql));
        TRY_VOID(step(statement));
        return {};
    }

    // Damage that only a later write would meet, too.
    Result<void> check_pages() const {
        TRY(const auto check, prepare("PRAGMA quick_check(1)"));
        TRY_VOID(step(check));
        const auto* const answer =
            reinterpret_cast<const char*>(sqlite3_column_text(check.get(), 0));
        if (answer == nullptr || std::string_view(answer) != "ok") {
            return fail(ErrorKind::invalid,
                        fmt::format("{}: {}", file_.string(), answer == nullptr ? "" : answer),
                        "JOURNAL_DAMAGED");
        }
        return {};
    }

    Result<void> make_tables() const {
        TRY_VOID(
            run("CREATE TABLE operations "
                "(number INTEGER PRIMARY KEY, document TEXT NOT NULL) STRICT"));
        TRY_VOID(
            run("CREATE TABLE coordinator "
                "(name TEXT PRIMARY KEY, value INTEGER NOT NULL) STRICT"));
        return run(fmt::format("PRAGMA user_version={}", kSchema));
    }

    // 0: there is none yet. A newer Ballast's journal is not ours to change.
    Result<int> read_schema() const {
        TRY(const auto version, prepare("PRAGMA user_version"));
        TRY_VOID(step(version));
        const int found = sqlite3_column_int(version.get(), 0);
        if (found > kSchema) {
            return fail(ErrorKind::refused,
                        fmt::format("{}: written by a newer version of Ballast (schema {}, this "
                                    "one knows {})",
                                    file_.string(), found, kSchema),
                        "JOURNAL_TOO_NEW");
        }
        return found;
    }
};

}  // namespace

Result<std::unique_ptr<OperationJournal>> open_journal(const std::filesystem::path& file) {
    auto journal = std::make_unique<SqliteJournal>(file);
    TRY_VOID(journal->open());
    return journal;
}

}  // namespace ballast::coordinator
