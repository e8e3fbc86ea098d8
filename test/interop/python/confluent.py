"""confluent-kafka on librdkafka. Prints its results as name=value lines, which the test checks.

Arguments: action, bootstrap servers, topic, and more.
"""
import sys
import time

import confluent_kafka
from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic


def version(_):
    print(f"version={confluent_kafka.__version__} on librdkafka {confluent_kafka.libversion()[0]}")


def produce(bootstrap, topic, codec, count):
    failures = []
    settings = {"bootstrap.servers": bootstrap, "enable.idempotence": True, "compression.type": codec}
    producer = Producer(settings)
    for index in range(int(count)):
        producer.produce(
            topic,
            key=f"key{index % 10}",
            value=f"value{index}",
            headers={"index": str(index)},
            on_delivery=lambda error, _: failures.append(error) if error else None,
        )
        producer.poll(0)
    print(f"written={int(count) - producer.flush(30) - len(failures)}")


def member(bootstrap, topic, group, protocol="classic"):
    consumer = Consumer(
        {
            "bootstrap.servers": bootstrap,
            "group.id": group,
            "group.protocol": protocol,
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
        }
    )
    consumer.subscribe([topic])
    return consumer


def chunks(consumer, count):
    """Reads records until the count is reached or the time is up."""
    read, deadline = 0, time.time() + 90
    while read < int(count) and time.time() < deadline:
        messages = consumer.consume(100, 0.5)
        for message in messages:
            if message.error():
                raise RuntimeError(message.error())
        read += len(messages)
        if messages:
            yield messages


def consume(bootstrap, topic, group, count, protocol):
    consumer = member(bootstrap, topic, group, protocol)
    last, read, ordered = {}, 0, True
    for messages in chunks(consumer, count):
        for message in messages:
            value = int(message.value()[len("value") :])
            ordered &= value > last.get(message.key(), -1) and dict(message.headers())["index"] == str(value).encode()
            last[message.key()] = value
            read += 1
    consumer.commit(asynchronous=False)
    consumer.close()
    print(f"read={read}")
    print(f"ordered={str(ordered).lower()}")


def transform(bootstrap, source, target, group, count):
    """Copies each chunk in a transaction, and aborts every second one first. Then another producer fences it."""
    consumer = member(bootstrap, source, group)
    settings = {"bootstrap.servers": bootstrap, "transactional.id": group}
    producer = Producer(settings)
    producer.init_transactions()
    aborted = 0
    for number, messages in enumerate(chunks(consumer, count)):
        for commits in [False, True] if number % 2 == 0 else [True]:
            producer.begin_transaction()
            for message in messages:
                producer.produce(target, message.value(), message.key(), headers=message.headers())
            offsets = consumer.position(consumer.assignment())
            producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
            if commits:
                producer.commit_transaction()
            else:
                producer.abort_transaction()
                aborted += 1
    consumer.close()
    print(f"aborted={str(aborted > 0).lower()}")
    producer.begin_transaction()
    producer.produce(target, "value0", "late")
    Producer(settings).init_transactions()
    try:
        producer.commit_transaction()
        print("fenced=false")
    except KafkaException as error:
        print(f"fenced={str(error.args[0].fatal()).lower()}")


def admin(bootstrap, topic):
    client = AdminClient({"bootstrap.servers": bootstrap})
    print(f"nodes={len(client.describe_cluster().result().nodes)}")
    for future in client.create_topics([NewTopic(topic, 2, 3, config={"retention.ms": "60000"})]).values():
        future.result()
    resource = ConfigResource("topic", topic)
    print(f"retention={client.describe_configs([resource])[resource].result()['retention.ms'].value}")
    for future in client.create_partitions([NewPartitions(topic, 3)]).values():
        future.result()
    deadline = time.time() + 10
    while len(client.list_topics(topic).topics[topic].partitions) != 3 and time.time() < deadline:
        time.sleep(0.1)
    print(f"partitions={len(client.list_topics(topic).topics[topic].partitions)}")
    for future in client.delete_topics([topic]).values():
        future.result()
    print("deleted=True")


def groups(bootstrap, topic, group):
    client = AdminClient({"bootstrap.servers": bootstrap})
    listed = [one for one in client.list_consumer_groups().result().valid if one.group_id == group]
    print(f"listed={listed[0].state.name}")
    described = client.describe_consumer_groups([group])[group].result()
    print(f"described={described.state.name} {len(described.members)}")
    client.delete_consumer_groups([group])[group].result()
    print("deleted=True")


if __name__ == "__main__":
    actions = [version, produce, consume, transform, admin, groups]
    {action.__name__: action for action in actions}[sys.argv[1]](*sys.argv[2:])
