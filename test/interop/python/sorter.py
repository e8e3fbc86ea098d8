"""A correct confluent-kafka service. diagnosis/sorters.ts describes its input and output."""

import os
import sys
import threading
import time

from confluent_kafka import Consumer, Producer

connection = {"bootstrap.servers": sys.argv[1]}
producer = Producer(connection) if os.environ["SORTER_LABELS"] == "true" else None
consumer = Consumer({**connection, "group.id": "sorter", "auto.offset.reset": os.environ["SORTER_START"]})
consumer.subscribe(["parcels"])
input_reader = threading.Thread(target=sys.stdin.read, daemon=True)
input_reader.start()
while input_reader.is_alive():
    parcel = consumer.poll(0.2)
    if parcel is None or parcel.error():
        continue
    time.sleep(int(parcel.value()) / 1000)
    if producer is not None:
        producer.produce("labels", parcel.key())
        producer.flush()
    print("sorter", parcel.key().decode(), flush=True)
consumer.close()
