"""Calls every public method of confluent-kafka's registry client: registry.py GATEWAY"""

import sys
from collections.abc import Callable
from typing import Any

from confluent_kafka.schema_registry import (
    ConfigCompatibilityLevel,
    Metadata,
    MetadataProperties,
    Schema,
    SchemaReference,
    SchemaRegistryClient,
    SchemaRegistryError,
    ServerConfig,
)
from confluent_kafka.schema_registry.common.schema_registry_client import AssociationCreateOrUpdateRequest

SETTINGS = {"url": sys.argv[1]}
uncalled = {name for name in dir(SchemaRegistryClient) if not name.startswith("_")}


class Uncached:
    """Gives each call a new client, so that it reaches the registry."""

    def __getattr__(self, name: str) -> Any:
        uncalled.discard(name)
        return getattr(SchemaRegistryClient(SETTINGS), name)


def is_not_found(call: Callable[[], object]) -> bool:
    try:
        call()
    except SchemaRegistryError as error:
        return error.http_status_code == 404
    return False


client = Uncached()
money = Schema('{"type":"fixed","name":"Money","size":8}', metadata=Metadata(None, MetadataProperties({"owner": "pay"}), None))
order = Schema('{"type":"array","items":"Money"}', references=[SchemaReference("Money", "py-money", 1)])

first = client.register_schema_full_response("py-money", money)
order_id = client.register_schema("py-order", order)
assert client.get_schema(order_id, "py-order", reference_format="qualified").references == order.references
assert client.get_schema_by_guid(first.guid).schema_str == money.schema_str
assert "PROTOBUF" in client.get_schema_types()
assert client.get_subjects_by_schema_id(order_id) == ["py-order"]
assert client.get_schema_versions(order_id)[0].version == 1
assert client.lookup_schema("py-money", money).schema_id == first.schema_id
assert "py-money" in client.get_subjects()
assert client.get_subjects("py-o") == ["py-order"]
assert client.get_versions("py-order") == [1]
assert client.get_latest_version("py-order").schema_id == order_id
assert client.get_latest_with_metadata("py-money", {"owner": "pay"}).version == 1
assert client.get_version("py-order", 1).schema_id == order_id
assert client.get_referenced_by("py-money") == [order_id]
assert client.get_contexts() == ["."]
assert client.test_compatibility("py-order", order)
assert not client.test_compatibility_all_versions("py-order", money)

client.set_compatibility("py-order", "full")
assert client.get_compatibility("py-order") == "FULL"
client.set_config("py-order", ServerConfig(compatibility=ConfigCompatibilityLevel.NONE))
assert client.get_config("py-order").compatibility_level == ConfigCompatibilityLevel.NONE
assert client.delete_config("py-order").compatibility_level == ConfigCompatibilityLevel.NONE
assert client.update_mode("py-order", "READONLY") == client.get_mode("py-order") == "READONLY"
assert client.register_schema("py-order", order) == order_id
assert client.delete_mode("py-order") == "READONLY"
assert client.update_global_mode("READWRITE") == client.get_global_mode()

assert client.delete_version("py-order", 1) == 1
assert client.get_subjects("py-", deleted_only=True) == ["py-order"]
assert client.delete_version("py-order", 1, permanent=True) == 1
assert client.delete_subject("py-money") == client.delete_subject("py-money", permanent=True) == [1]

# Serializers take 404 to mean that the registry has no associations.
assert is_not_found(lambda: client.get_associations_by_resource_name("orders", "-", "topic", ["value"]))
assert is_not_found(lambda: client.create_association(AssociationCreateOrUpdateRequest(resource_name="orders")))
assert is_not_found(lambda: client.delete_associations("orders"))

assert client.new_client(SETTINGS).config() == client.config()
client.clear_latest_caches()
client.clear_caches()
assert not uncalled, uncalled
print("all methods called")
