"""An upgrade from the previous minor version of Kafka."""

from checks import judges, numbers
from strict_cluster import eventually


@judges("upgrade", "upgrade revert", "upgrade finalize")
def there_and_back(older):
    def levels():
        return eventually(older.kafka.metadata_version)

    older.topic("upgraded", numbers(10))
    first = levels()
    older.ballast("upgrade --to 4.4.0 --allow-unavailable --wait")
    newest = levels()["supported"]
    assert newest > first["supported"] and levels()["finalized"] == first["finalized"]
    older.ballast("upgrade revert --allow-unavailable --wait")
    assert levels() == first
    older.ballast("upgrade --to 4.4.0 --allow-unavailable --wait")
    older.ballast("upgrade finalize --yes")
    eventually(lambda: levels() == {"supported": newest, "finalized": newest}, 10)
    assert older.read("upgraded") == numbers(10)
