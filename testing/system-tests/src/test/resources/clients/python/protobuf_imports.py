"""Serializes a message with an import as one user, and deserializes it as another.

protobuf_imports.py GATEWAY TOPIC PRODUCER:PASSWORD CONSUMER:PASSWORD
"""

import sys

from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.longrunning.operations_proto_pb2 import Operation

gateway, topic, producer, consumer = sys.argv[1:]
context = SerializationContext(topic, MessageField.VALUE)
sent = Operation(name="refund", error={"code": 5})


def client(user: str) -> SchemaRegistryClient:
    return SchemaRegistryClient({"url": gateway, "basic.auth.user.info": user})


first, restarted = (ProtobufSerializer(Operation, client(producer))(sent, context) for _ in range(2))
assert first == restarted
assert ProtobufDeserializer(Operation, schema_registry_client=client(consumer))(first, context) == sent
print("exchanged")
