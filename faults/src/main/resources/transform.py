"""Copies a topic in transactions with librdkafka, and aborts every third. Exits on a fatal error."""

import itertools
import sys
import time
from typing import Callable

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, Producer, TopicPartition, libversion


def retry(operation: Callable[[], None]) -> None:
    while True:
        try:
            return operation()
        except KafkaException as failure:
            if not failure.args[0].retriable():
                raise


def committed(consumer: Consumer) -> list[TopicPartition]:
    """When the coordinator moves, librdkafka looks for the new one, but leaves the retry to its caller."""
    moving = (KafkaError.NOT_COORDINATOR, KafkaError.COORDINATOR_NOT_AVAILABLE, KafkaError.COORDINATOR_LOAD_IN_PROGRESS)
    while True:
        try:
            return consumer.committed(consumer.assignment())
        except KafkaException as failure:
            if failure.args[0].code() not in moving:
                raise
        time.sleep(0.1)


def abort(producer: Producer, consumer: Consumer) -> None:
    retry(producer.abort_transaction)
    for position in committed(consumer):
        if position.offset < 0:
            position.offset = OFFSET_BEGINNING
        consumer.seek(position)


def main(bootstrap: str, source: str, target: str, protocol: str) -> None:
    print("librdkafka", libversion()[0], file=sys.stderr)
    common = {"bootstrap.servers": bootstrap}
    # Old versions reject the setting.
    chosen = {} if protocol == "classic" else {"group.protocol": protocol}
    consumer = Consumer({**common, **chosen, "group.id": target, "enable.auto.commit": False, "auto.offset.reset": "earliest"})
    producer = Producer({**common, "transactional.id": target + "-writer", "transaction.timeout.ms": 300_000})
    retry(producer.init_transactions)
    consumer.subscribe([source])
    numbers = itertools.count(1)
    while True:
        records = [each for each in consumer.consume(500, 0.2) if not each.error()]
        if not records:
            continue
        producer.begin_transaction()
        try:
            for record in records:
                producer.produce(target, record.value())
            positions = consumer.position(consumer.assignment())
            retry(lambda: producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata()))
            if next(numbers) % 3:
                retry(producer.commit_transaction)
                continue
        except KafkaException as failure:
            if not failure.args[0].txn_requires_abort():
                raise
        abort(producer, consumer)


main(*sys.argv[1:])
