/** Tests Kafka Connect connectors. Their topics are Kafka topics, whichever system they connect to. */
import { itFinds } from './markedNames.ts';

describe('topic names in a connector', () => {
  itFinds([
    [
      'that does not mention Kafka',
      'sink.json',
      `{"name": "a", "config": {
        "connector.class": "io.debezium.connector.jdbc.JdbcSinkConnector",
        "topics": "«letters», «parcels»",
        "connection.url": "jdbc:postgresql://db/post"
      }}`,
    ],
    [
      'in properties',
      'source.properties',
      'connector.class=FileStreamSource\nfile=in.txt\ntopic=«letters»\n',
    ],
    [
      'that reads another broker, whose own topics are left out',
      'source.json',
      `{
        "connector.class": "io.confluent.connect.mqtt.MqttSourceConnector",
        "mqtt.topics": "letters",
        "kafka.topic": "«parcels»"
      }`,
    ],
    [
      'for Camel, but not the topic of the other system',
      'sink.json',
      `{
        "connector.class": "org.apache.camel.kafkaconnector.CamelMqttSinkConnector",
        "camel.sink.path.topic": "letters",
        "topics": "«parcels»"
      }`,
    ],
    [
      'that routes to one topic, but not other replacements or directories',
      'sink.json',
      `{
        "connector.class": "io.confluent.connect.s3.S3SinkConnector",
        "topics.regex": "letters.*",
        "topics.dir": "letters",
        "transforms.a.type": "org.apache.kafka.connect.transforms.RegexRouter",
        "transforms.a.replacement": "«all-letters»",
        "transforms.b.type": "org.apache.kafka.connect.transforms.RegexRouter",
        "transforms.b.replacement": "shop-$1",
        "transforms.c.type": "org.apache.kafka.connect.transforms.MaskField$Value",
        "transforms.c.replacement": "hidden"
      }`,
    ],
    [
      'in an operator resource',
      'connector.yaml',
      `kind: KafkaConnector
spec:
  class: com.example.RabbitMQSourceConnector
  config:
    rabbitmq.queue: letters
    kafka.topic: «letters-in»`,
    ],
    [
      'with non-standard comments in JSON',
      'source.json',
      `# it needs no "name" here
{
  "connector.class": "io.debezium.connector.mysql.MySqlConnector",
  # "topics": "old",
  "schema.history.internal.kafka.topic": "«history»"
}`,
    ],
  ]);
});

describe('topic names in MirrorMaker', () => {
  itFinds([
    [
      'in patterns that contain only literal names',
      'mirror.yaml',
      `kind: KafkaMirrorMaker2
spec:
  mirrors:
    - topicsPattern: "«letters»|«shop.parcels»"
      topicsExcludePattern: "secrets"
    - topicsPattern: "shop\\\\..*"
    - topicsPattern: .*`,
    ],
  ]);
});
