/** Interprets the serializer classes in the configuration of Java clients. */

/** Formats by class name, without the package and the suffix. Other classes have an unknown format. */
const formatsByClass: readonly (readonly [RegExp, string])[] = [
  [/^Long$/, 'long'],
  [/^Integer$/, 'integer'],
  [/^Short$/, 'short'],
  [/^Double$/, 'double'],
  [/^Float$/, 'float'],
  // Kafka's UUIDSerializer writes text.
  [/^(?:String|UUID|ToString|ParseString|(?:Jackson|Kafka)?Json|Jsonb|JsonObject|ObjectMapper)$/, 'string'],
  [/^(?:(?:Kafka|Specific|Generic|Reflection|Primitive)Avro|AvroKafka|Avro)$/, 'avro'],
  [/^(?:KafkaProtobuf|ProtobufKafka)$/, 'protobuf'],
  [/^(?:KafkaJsonSchema|JsonSchemaKafka)$/, 'json-schema'],
];

/** Returns the format of `.kafka` files for a serializer, a deserializer or a serde. */
export function findSerializerFormat(className: string): string | undefined {
  const name = /(?:^|[.$])(\w+?)(?:Serializer|Deserializer|Serde)$/.exec(className)?.[1] ?? '';
  return formatsByClass.find(([pattern]) => pattern.test(name))?.[1];
}
