"""kafka-python, a pure Python client. Prints its results as name=value lines, which the test checks.

Arguments: action, bootstrap servers, topic, and more.
"""
import sys

import kafka
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer
from kafka.admin import NewTopic
from kafka.errors import KafkaError
from kafka.structs import OffsetAndMetadata


def version(_):
    print(f"version={kafka.__version__}")


def produce(bootstrap, topic, codec, count):
    producer = KafkaProducer(
        bootstrap_servers=bootstrap.split(","),
        compression_type=None if codec == "none" else codec,
        acks="all",
        enable_idempotence=True,
    )
    sent = [
        producer.send(
            topic,
            key=f"key{index % 10}".encode(),
            value=f"value{index}".encode(),
            headers=[("index", str(index).encode())],
        )
        for index in range(int(count))
    ]
    for future in sent:
        future.get(30)
    producer.close()
    print(f"written={len(sent)}")


def member(bootstrap, topic, group):
    return KafkaConsumer(
        topic,
        bootstrap_servers=bootstrap.split(","),
        group_id=group,
        auto_offset_reset="earliest",
        enable_auto_commit=False,
        isolation_level="read_committed",
    )


def chunks(consumer, count):
    """Reads records until the count is reached or the consumer times out."""
    read, silent = 0, 0
    while read < int(count) and silent < 40:
        messages = [one for some in consumer.poll(500, max_records=100).values() for one in some]
        silent = 0 if messages else silent + 1
        read += len(messages)
        if messages:
            yield messages


def consume(bootstrap, topic, group, count, _):
    consumer = member(bootstrap, topic, group)
    last, read, ordered = {}, 0, True
    for messages in chunks(consumer, count):
        for message in messages:
            value = int(message.value[len("value") :])
            ordered &= value > last.get(message.key, -1) and dict(message.headers)["index"] == str(value).encode()
            last[message.key] = value
            read += 1
    consumer.commit()
    consumer.close()
    print(f"read={read}")
    print(f"ordered={str(ordered).lower()}")


def transform(bootstrap, source, target, group, count):
    """Copies each chunk in a transaction, and aborts every second one first. Then another producer fences it."""
    consumer = member(bootstrap, source, group)
    settings = {"bootstrap_servers": bootstrap.split(","), "transactional_id": group}
    producer = KafkaProducer(**settings)
    producer.init_transactions()
    aborted = 0
    for number, messages in enumerate(chunks(consumer, count)):
        for commits in [False, True] if number % 2 == 0 else [True]:
            producer.begin_transaction()
            for message in messages:
                producer.send(target, message.value, message.key, message.headers)
            offsets = {one: OffsetAndMetadata(consumer.position(one), "", -1) for one in consumer.assignment()}
            producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
            if commits:
                producer.commit_transaction()
            else:
                producer.abort_transaction()
                aborted += 1
    consumer.close()
    print(f"aborted={str(aborted > 0).lower()}")
    producer.begin_transaction()
    producer.send(target, b"value0", b"late")
    KafkaProducer(**settings).init_transactions()
    try:
        producer.commit_transaction()
        print("fenced=false")
    except KafkaError:
        print("fenced=true")


def admin(bootstrap, topic):
    client = KafkaAdminClient(bootstrap_servers=bootstrap.split(","))
    client.create_topics([NewTopic(name=topic, num_partitions=2, replication_factor=3)])
    print(f"listed={topic in client.list_topics()}")
    client.delete_topics([topic])
    print("deleted=True")
    client.close()


if __name__ == "__main__":
    actions = [version, produce, consume, transform, admin]
    {action.__name__: action for action in actions}[sys.argv[1]](*sys.argv[2:])
