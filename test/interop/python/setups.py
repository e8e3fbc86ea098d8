"""Connects with each given file, which must define `config`, and prints the topics."""
import sys

from confluent_kafka.admin import AdminClient

for file in sys.argv[1:]:
    names = {}
    with open(file, encoding="utf-8") as text:
        exec(text.read(), names)
    print("topics=" + ",".join(AdminClient(names["config"]).list_topics(timeout=30).topics))
