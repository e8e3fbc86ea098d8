"""A correct kafka-python service without output. diagnosis/sorters.ts describes its input."""

import os
import sys
import threading
import time

from kafka import KafkaConsumer

consumer = KafkaConsumer(
    "parcels", bootstrap_servers=sys.argv[1], group_id="sorter", auto_offset_reset=os.environ["SORTER_START"]
)
input_reader = threading.Thread(target=sys.stdin.read, daemon=True)
input_reader.start()
while input_reader.is_alive():
    for parcels in consumer.poll(1000).values():
        for parcel in parcels:
            time.sleep(int(parcel.value) / 1000)
            print("sorter", parcel.key.decode(), flush=True)
consumer.close()
