"""confluent-kafka with transactions, driven by lines: see TransactionalClient."""

import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

servers, transactional_id = sys.argv[1], sys.argv[2]
producer = Producer({"bootstrap.servers": servers, "transactional.id": transactional_id})
producer.init_transactions(30)


def begin(topic, value):
    producer.begin_transaction()
    producer.produce(topic, value=value)
    producer.flush()
    return "open"


def commit():
    try:
        producer.commit_transaction(30)
        return "committed"
    except KafkaException as refused:
        return "fenced" if refused.args[0].fatal() else f"refused {refused}"


def abort():
    producer.abort_transaction(30)
    return "aborted"


def copy(source, group, target, count):
    consumer = Consumer(
        {
            "bootstrap.servers": servers,
            "group.id": group,
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
            "isolation.level": "read_committed",
        }
    )
    consumer.assign([TopicPartition(source, 0, 0)])
    producer.begin_transaction()
    copied = 0
    while copied < int(count):
        record = consumer.poll(1)
        if record is not None and not record.error():
            producer.produce(target, value=record.value())
            copied += 1
    positions = consumer.position(consumer.assignment())
    producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata(), 30)
    producer.commit_transaction(30)
    consumer.close()
    return "copied"


print("ready", flush=True)
for line in iter(sys.stdin.readline, ""):
    command, *arguments = line.split()
    tasks = {"begin": begin, "commit": commit, "abort": abort, "copy": copy}
    print(tasks[command](*arguments), flush=True)
