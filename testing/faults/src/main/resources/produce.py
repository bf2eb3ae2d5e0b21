"""An idempotent librdkafka producer. Exits with status 1 after a fatal error, or if a record was not delivered.

Each input line is `NUMBER PARTITION START`. Its delivery report repeats the line, with the outcome and the offset.
"""

import functools
import sys
import threading
from typing import Optional

from confluent_kafka import KafkaError, Message, Producer


def report(failed: threading.Event, line: str, error: Optional[KafkaError], message: Message) -> None:
    if error:
        failed.set()
        print(line, error, file=sys.stderr)
    offset = message.offset()
    print(line, "UNKNOWN" if error else "OK", -1 if error or offset is None else offset, flush=True)


def serve_reports(producer: Producer, stopped: threading.Event) -> None:
    while not stopped.is_set():
        producer.poll(0.2)


def main(bootstrap: str, topic: str) -> None:
    # By default, it would wait twice as long as the Java producer for a machine that has vanished.
    producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True, "socket.timeout.ms": 30_000, "debug": "eos,topic"})
    failed = threading.Event()
    stopped = threading.Event()
    reports = threading.Thread(target=serve_reports, args=(producer, stopped), daemon=True)
    reports.start()
    for line in sys.stdin:
        number, partition, _ = line.split()
        producer.produce(topic, f"librdkafka:{number}", partition=int(partition), on_delivery=functools.partial(report, failed, line.strip()))
    stopped.set()
    reports.join()
    if producer.flush(60) or failed.is_set():
        sys.exit("some records were not delivered")


main(*sys.argv[1:])
