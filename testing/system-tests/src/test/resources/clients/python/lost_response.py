"""confluent-kafka loses the response to a stored batch, aborts, and sends other records in the next transaction.

Arguments: the address of a single node, a topic, and the values of that transaction, separated by spaces.
"""

import contextlib
import socket
import socketserver
import struct
import sys
import threading

from confluent_kafka import KafkaException, Producer

PRODUCE, METADATA, FIND_COORDINATOR = 0, 3, 10

address, topic, values = sys.argv[1:]
host, port = address.rsplit(":", 1)
armed, lost = threading.Event(), threading.Event()


def read_frame(stream):
    size = stream.read(4)
    return size + stream.read(int.from_bytes(size, "big"))


class Relay(socketserver.StreamRequestHandler):
    def handle(self):
        with socket.create_connection((host, int(port))) as node, contextlib.suppress(ConnectionError):
            responses = node.makefile("rb")
            while request := read_frame(self.rfile):
                node.sendall(request)
                response, api = read_frame(responses), int.from_bytes(request[4:6], "big")
                if api == PRODUCE and armed.is_set() and not lost.is_set():
                    # The client closes its side when it has noticed the loss.
                    self.request.shutdown(socket.SHUT_WR)
                    self.rfile.read()
                    lost.set()
                    return
                if api in (METADATA, FIND_COORDINATOR):
                    response = response.replace(struct.pack(">i", int(port)), struct.pack(">i", relay.server_address[1]))
                self.wfile.write(response)


def begin(records):
    producer.begin_transaction()
    for each in records.split():
        producer.produce(topic, each)


relay = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay)
relay.daemon_threads = True
threading.Thread(target=relay.serve_forever, daemon=True).start()

# The backoff lets the abort precede the retry.
producer = Producer({"bootstrap.servers": "%s:%d" % relay.server_address, "transactional.id": topic, "retry.backoff.ms": 1000})
producer.init_transactions(60)
begin("first")
producer.commit_transaction(60)

armed.set()
begin("aborted")
assert lost.wait(60)
producer.abort_transaction(60)

begin(values)
try:
    producer.commit_transaction(60)
except KafkaException as failure:
    if not failure.args[0].txn_requires_abort():
        raise
    print("repeating the transaction after", failure.args[0].name())
    producer.abort_transaction(60)
    begin(values)
    producer.commit_transaction(60)
