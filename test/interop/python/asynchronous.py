"""aiokafka, a client for asyncio. Prints its results as name=value lines, which the test checks.

Arguments: action, bootstrap servers, topic, and more.
"""
import asyncio
import sys
import time

import aiokafka
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.errors import KafkaError


async def version(_):
    print(f"version={aiokafka.__version__}")


async def produce(bootstrap, topic, codec, count):
    settings = {"compression_type": None if codec == "none" else codec, "enable_idempotence": True}
    async with AIOKafkaProducer(bootstrap_servers=bootstrap, linger_ms=5, **settings) as producer:
        sent = [await send(producer, topic, f"key{index % 10}", index) for index in range(int(count))]
        await asyncio.gather(*sent)
    print(f"written={len(sent)}")


async def send(producer, topic, key, index):
    headers = [("index", str(index).encode())]
    return await producer.send(topic, f"value{index}".encode(), key.encode(), headers=headers)


def member(bootstrap, topic, group):
    return AIOKafkaConsumer(
        topic,
        bootstrap_servers=bootstrap,
        group_id=group,
        auto_offset_reset="earliest",
        enable_auto_commit=False,
        isolation_level="read_committed",
    )


async def chunks(consumer, count):
    """Reads records until the count is reached or the time is up."""
    read, deadline = 0, time.time() + 90
    while read < int(count) and time.time() < deadline:
        messages = [one for some in (await consumer.getmany(timeout_ms=500, max_records=100)).values() for one in some]
        read += len(messages)
        if messages:
            yield messages


async def consume(bootstrap, topic, group, count, _):
    last, read, ordered = {}, 0, True
    async with member(bootstrap, topic, group) as consumer:
        async for messages in chunks(consumer, count):
            for message in messages:
                value = int(message.value[len("value") :])
                ordered &= value > last.get(message.key, -1) and dict(message.headers)["index"] == str(value).encode()
                last[message.key] = value
                read += 1
        await consumer.commit()
    print(f"read={read}")
    print(f"ordered={str(ordered).lower()}")


async def transform(bootstrap, source, target, group, count):
    """Copies each chunk in a transaction, and aborts every second one first. Then another producer fences it."""
    settings = {"bootstrap_servers": bootstrap, "transactional_id": group}
    aborted, number = 0, 0
    async with AIOKafkaProducer(**settings) as producer:
        async with member(bootstrap, source, group) as consumer:
            async for messages in chunks(consumer, count):
                for commits in [False, True] if number % 2 == 0 else [True]:
                    await producer.begin_transaction()
                    for message in messages:
                        await producer.send(target, message.value, message.key, headers=list(message.headers))
                    offsets = {one: await consumer.position(one) for one in consumer.assignment()}
                    await producer.send_offsets_to_transaction(offsets, group)
                    if commits:
                        await producer.commit_transaction()
                    else:
                        await producer.abort_transaction()
                        aborted += 1
                number += 1
    print(f"aborted={str(aborted > 0).lower()}")
    old = AIOKafkaProducer(**settings)
    await old.start()
    await old.begin_transaction()
    await send(old, target, "late", 0)
    async with AIOKafkaProducer(**settings):
        try:
            await old.commit_transaction()
            print("fenced=false")
        except KafkaError:
            print("fenced=true")


async def admin(bootstrap, topic):
    client = AIOKafkaAdminClient(bootstrap_servers=bootstrap)
    await client.start()
    await client.create_topics([NewTopic(name=topic, num_partitions=2, replication_factor=3)])
    print(f"listed={topic in await client.list_topics()}")
    await client.delete_topics([topic])
    print("deleted=True")
    await client.close()


if __name__ == "__main__":
    actions = [version, produce, consume, transform, admin]
    asyncio.run({action.__name__: action for action in actions}[sys.argv[1]](*sys.argv[2:]))
