/**
 * Tests which values in YAML, JSON and properties files are topics, including embedded files and escaped
 * strings.
 */
import assert from 'node:assert/strict';
import { findRecogniser } from '../../../../../src/analysis/scan/recognisers.ts';
import { itFinds } from './markedNames.ts';

describe('topic names identified by their keys', () => {
  itFinds([
    [
      'with a number at the end',
      'application.properties',
      'spring.kafka.client-id=a\nkafkaTopic1=«a1»\nkafka.topic-2=«a2»\nkafka.topicName3=«a3»\n',
    ],
    [
      'next to Kafka settings, but not other properties of a topic',
      'config.yaml',
      'kafka: { brokers: ["kafka:9092"] }\ntopics: { letters: «letter-events» }\ntopic: { collection: a.b }\n',
    ],
    [
      'in templates',
      'templates/application.yml.j2',
      `kafka:
{% if letters %}
  topic: «letters»
{% endif %}
  other-topic: {{ parcels }}
  last-topic: shop.{{ stage }}`,
    ],
    ['in examples', 'app.properties.example', 'kafka.topic=«letters»\n'],
    [
      'in groups, but not other properties of a topic',
      'application.yml',
      `app:
  kafka:
    topics:
      letter: { sent: «letter.sent», read: «letter.read» }
      parcel: { name: «parcel.sent», owner: team.parcels }`,
    ],
    [
      'next to a sibling type key, also for an appender',
      'log4j2.properties',
      `out.type = kafka
out.topic = «a1»
in.type = mqtt
in.topic = b1
appender.log.type = Kafka
appender.log.topic = «a2»
logger.topic = debugger`,
    ],
    [
      'but not placeholders or type names',
      'api.json',
      `{"kafka": {
        "topic": "topic", "topics": "TOPIC_NAME",
        "KafkaTopicName": {"shape": "TopicName", "documentation": "letters"}
      }}`,
    ],
    [
      'in Quarkus keys, including names with dots',
      'application.properties',
      'quarkus.kafka.devservices.topic-partitions.«shop.letters»=3',
    ],
    [
      'but not in a service or job named kafka-topics',
      'compose.yaml',
      `services:
  kafka-topics:
    image: example/kafka
    container_name: create-topics
    hostname: topics
    networks: [default]
jobs:
  kafka-topics:
    runs-on: ubuntu-latest
    environment: test`,
    ],
  ]);
});

describe('files that mention Kafka but do not configure it', () => {
  itFinds([
    [
      'a course',
      'course.yaml',
      'course: kafka\nweeks:\n  - name: kafka-basics\n    topics: [brokers, partitions]\n',
    ],
    ['questions', 'quiz.json', '{"questions": [{"topic": "kafka"}, {"topic": "java"}]}'],
    ['a repository', '.github/settings.yml', 'repository:\n  name: kafka-service\n  topics: kafka, java\n'],
    ['a list of repositories', 'all.json', '[{"full_name": "apache/kafka", "topics": ["kafka", "scala"]}]'],
    [
      'repositories',
      'org.yaml',
      '- name: kafka\n  topics: [java]\n- name: docs\n  uri: https://kafka.apache.org\n  topic: java\n',
    ],
    ['a site', 'mkdocs.yml', 'site_name: Kafka\nnav:\n  - Kafka: kafka.md\n  - Topics: topics.md\n'],
    [
      'but a broker address marks a file as configuration',
      'app.json',
      '{"brokers": ["kafka:9092"], "topic": "«letters»"}',
    ],
  ]);
});

describe('topic names in embedded files', () => {
  itFinds([
    [
      'properties in a variable',
      'compose.yaml',
      `services:
  connect:
    environment:
      - |
        CONNECT_CONFIGURATION=
        group.id=connect
        offset.storage.topic=«offsets»
  other:
    environment:
      CONNECT_CONFIGURATION: |
        group.id=connect
        offset.storage.topic=«offsets-2»`,
    ],
    [
      'JSON in a variable',
      'deployment.yaml',
      `env:
  SPRING_APPLICATION_JSON: '{"spring": {"kafka": {"template": {"default-topic": "«letters»"}}}}'`,
    ],
    [
      'YAML, and properties in one line',
      'map.yaml',
      `data:
  settings: |
    kafka:
      topic: «letters»
  app.properties: "kafka.acks=all\\nkafka.topic=«parcels»\\n"`,
    ],
    [
      'but not in descriptions and notes',
      'chart.yaml',
      `kafka: {}
description: |
  kafka:
    topic: letters
notes: |
  Dear all,
  topic: letters`,
    ],
  ]);
});

describe('topic names in escaped and folded strings', () => {
  itFinds([
    [
      'YAML in double quotes with line continuations',
      'compose.yaml',
      `command: "bash -c 'echo one && \\
    kafka-topics --create --topic «letters» && \\
    kafka-topics --create --topic «parcels»'"`,
    ],
    [
      'YAML without quotes, over several lines',
      'compose.yaml',
      `command: bash -c 'echo one &&
    kafka-topics --create --topic «letters» &&

    kafka-topics --create --topic «parcels»'`,
    ],
    [
      'YAML in single quotes',
      'compose.yaml',
      `command: 'bash -c ''echo one &&
    kafka-topics --create --topic «letters»'''`,
    ],
    [
      'JSON with escapes',
      'package.json',
      String.raw`{"scripts": {"start": "echo \"one\ttwo\" && kcat -t «letters» && kcat -t «parcels»"}}`,
    ],
  ]);
});

describe('keys that the code uses as topics', () => {
  const findNames = (path: string, text: string, ...keys: readonly string[]): readonly string[] =>
    (findRecogniser(path)?.find({ path, text, topicProperties: new Set(keys) }).names ?? []).map(
      ({ name }) => name,
    );

  it('match in every spelling, also in an embedded file', () => {
    const text = 'shop:\n  order-channel: letters\n  orderChannel: parcels\n  other: b1\n';
    assert.deepEqual(findNames('application.yml', text, 'shop.orderChannel'), ['letters', 'parcels']);
    const map = `data:\n  application.yml: |\n${text.replace(/^/gm, '    ')}`;
    assert.deepEqual(findNames('map.yaml', map, 'shop.order-channel'), ['letters', 'parcels']);
    assert.deepEqual(findNames('app.properties', 'SHOP_ORDERCHANNEL=letters\n', 'other.key'), []);
  });
});
