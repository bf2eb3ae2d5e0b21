"""Copies a topic in transactions with librdkafka, and aborts every third. Exits on a fatal error."""

import itertools
import sys
import threading
import time
from concurrent.futures import Future, wait
from typing import Callable, TypeVar

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, Producer, TopicPartition, libversion

T = TypeVar("T")

# librdkafka 2.12 or later can wait forever for a coordinator that has left the metadata: its issue 5511.
HANG_S = 45 if libversion()[1] >= 0x020C0000 else None


def retry(operation: Callable[[], T]) -> T:
    while True:
        try:
            return operation()
        except KafkaException as failure:
            if not failure.args[0].retriable():
                raise


def committed(consumer: Consumer) -> list[TopicPartition]:
    """When the coordinator moves or is silent, librdkafka looks for the new one, but leaves the retry to its caller."""
    moving = (
        KafkaError.NOT_COORDINATOR,
        KafkaError.COORDINATOR_NOT_AVAILABLE,
        KafkaError.COORDINATOR_LOAD_IN_PROGRESS,
        KafkaError._TIMED_OUT,
        KafkaError._TIMED_OUT_QUEUE,
        KafkaError._TRANSPORT,
        KafkaError._WAIT_COORD,
    )
    while True:
        try:
            return consumer.committed(consumer.assignment())
        except KafkaException as failure:
            if failure.args[0].code() not in moving:
                raise
        time.sleep(0.1)


def send_offsets(producer: Producer, consumer: Consumer) -> bool:
    """Returns False if the call hangs. It then ignores its timeout, so it needs a thread."""
    positions, group = consumer.position(consumer.assignment()), consumer.consumer_group_metadata()
    sent: Future[bool] = Future()

    def send() -> None:
        try:
            producer.send_offsets_to_transaction(positions, group)
            sent.set_result(True)
        except KafkaException as failure:
            sent.set_exception(failure)

    threading.Thread(target=send, daemon=True).start()
    return bool(wait([sent], HANG_S).done) and sent.result()


def start_producer(bootstrap: str, target: str) -> Producer:
    # By default, a transactional producer waits for a silent machine as long as for its transaction.
    timeouts = {"transaction.timeout.ms": 300_000, "socket.timeout.ms": 30_000}
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": target + "-writer", **timeouts})
    retry(producer.init_transactions)
    return producer


def rewind(consumer: Consumer) -> None:
    for position in committed(consumer):
        if position.offset < 0:
            position.offset = OFFSET_BEGINNING
        consumer.seek(position)


def main(bootstrap: str, source: str, target: str, protocol: str) -> None:
    print("librdkafka", libversion()[0], file=sys.stderr)
    # Old versions reject the setting.
    chosen = {} if protocol == "classic" else {"group.protocol": protocol}
    consumer = Consumer({"bootstrap.servers": bootstrap, **chosen, "group.id": target, "enable.auto.commit": False, "auto.offset.reset": "earliest"})
    producer = start_producer(bootstrap, target)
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
            if not retry(lambda: send_offsets(producer, consumer)):
                print("send_offsets_to_transaction hangs: replacing the producer", file=sys.stderr)
                producer = start_producer(bootstrap, target)
                rewind(consumer)
                continue
            if next(numbers) % 3:
                retry(producer.commit_transaction)
                continue
            # An abort waits for the batches in flight, but does not retry them.
            producer.flush()
        except KafkaException as failure:
            if not failure.args[0].txn_requires_abort():
                raise
        retry(producer.abort_transaction)
        rewind(consumer)


main(*sys.argv[1:])
