"""Runs confluent-kafka consumers with and without common mistakes, each on its own thread.

An input line is either "start SERVERS MISTAKE IS_FAULTY PROTOCOL" or "stop SERVERS".
"""
import contextlib
import struct
import sys
import threading

from confluent_kafka import Consumer, KafkaException, TopicPartition


def consume(servers, mistake, is_faulty, protocol, stopped, stops_at_end):
    config = {
        "bootstrap.servers": servers,
        "client.id": "app",
        "group.id": "payment",
        "group.protocol": protocol,
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
    }
    if mistake == "poll-timeout":
        config.update({"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000})
        config["max.poll.interval.ms"] = 6000 if is_faulty else 60000
    consumer = Consumer(config)
    consumer.subscribe(["orders"])
    try:
        while not stopped.is_set():
            message = consumer.poll(0.5)
            if message is None or message.error():
                continue
            try:
                struct.unpack(">q", message.key())
            except struct.error:
                if is_faulty:
                    raise
            if mistake == "poll-timeout" and message.offset() == 0:
                stopped.wait(7.5)
            increment = 0 if is_faulty and mistake == "commit-off-by-one" else 1
            offset = TopicPartition(message.topic(), message.partition(), message.offset() + increment)
            if not (is_faulty and mistake == "never-commits"):
                # The commit of a member that has left the group fails. The next poll joins again.
                with contextlib.suppress(KafkaException):
                    consumer.commit(offsets=[offset], asynchronous=False)
            if stops_at_end and message.offset() == 5:
                # The fetch after the last message is sent in the background.
                consumer.poll(1)
                return
    finally:
        consumer.close()


def supervise(servers, mistake, is_faulty, protocol, stopped):
    """Restarts the consumer after it has ended, as a container runtime does."""
    stops_at_end = mistake == "never-commits"
    while not stopped.is_set():
        try:
            consume(servers, mistake, is_faulty, protocol, stopped, stops_at_end)
        except struct.error:
            stopped.wait(1)
        stops_at_end = False


stop_events = {}
for line in sys.stdin:
    command, servers, *rest = line.split()
    if command == "stop":
        stop_events.pop(servers).set()
        continue
    stop_events[servers] = threading.Event()
    arguments = (servers, rest[0], rest[1] == "true", rest[2], stop_events[servers])
    threading.Thread(target=supervise, args=arguments, daemon=True).start()
