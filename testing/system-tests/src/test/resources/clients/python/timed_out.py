"""confluent-kafka aborts a transaction that has timed out, and continues.

Arguments: the address of a node, and a topic.
"""

import sys

from confluent_kafka import Consumer, Producer, TopicPartition

address, topic = sys.argv[1:]
client = {"bootstrap.servers": address}
producer = Producer({**client, "transactional.id": topic, "transaction.timeout.ms": 5000})
producer.init_transactions(60)
producer.begin_transaction()
producer.produce(topic, "aborted")
producer.flush(30)

# The record behind the transaction becomes visible at its timeout.
other = Producer(client)
other.produce(topic, "plain")
other.flush(30)
consumer = Consumer({**client, "group.id": topic})
consumer.assign([TopicPartition(topic, 0, 0)])
assert consumer.poll(30).value() == b"plain"
producer.abort_transaction(30)

producer.begin_transaction()
producer.produce(topic, "next")
producer.send_offsets_to_transaction([TopicPartition(topic, 0, 2)], consumer.consumer_group_metadata(), 30)
producer.commit_transaction(30)
assert consumer.poll(30).value() == b"next"
consumer.close()
