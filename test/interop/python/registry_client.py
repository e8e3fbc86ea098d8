"""Runs the serializers of confluent-kafka. registryClients.test.ts describes the input and output."""
import json
import sys
from pathlib import Path

from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf.json_format import MessageToDict, ParseDict

mode, url, folder = sys.argv[1:]
sys.path.insert(0, folder)
from order_pb2 import Order

registry = SchemaRegistryClient({"url": url})
messages = {"protobuf": Order, "nested": Order.Copy}


def write(form, topic, text):
    value = json.loads(text)
    context = SerializationContext(topic, MessageField.VALUE, [])
    if form in messages:
        serializer = ProtobufSerializer(messages[form], registry)
        value = ParseDict(value, messages[form]())
    elif form == "json":
        serializer = JSONSerializer(Path(folder, "order.json").read_text(), registry)
    else:
        conf = {"schema.id.serializer": header_schema_id_serializer} if form == "header" else {}
        serializer = AvroSerializer(registry, Path(folder, "order.avsc").read_text(), conf=conf)
    body = serializer(value, context)
    return " ".join([body.hex(), *(header.hex() for _, header in context.headers)])


def read(form, topic, text):
    body, *headers = map(bytes.fromhex, text.split(" "))
    context = SerializationContext(topic, MessageField.VALUE, [("__value_schema_id", each) for each in headers])
    if form in messages:
        return json.dumps(MessageToDict(ProtobufDeserializer(messages[form], {}, registry)(body, context)))
    if form == "json":
        return json.dumps(JSONDeserializer(None, schema_registry_client=registry)(body, context))
    return json.dumps(AvroDeserializer(registry)(body, context))


for line in sys.stdin.buffer.read().decode().splitlines():
    print((write if mode == "write" else read)(*line.split("\t")))
