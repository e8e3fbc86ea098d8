/** Tests topic names in environment variables and in the defaults of placeholders. */
import { itFinds } from './markedNames.ts';

describe('topic names in the environment', () => {
  itFinds([
    [
      'with any other words in the variable name',
      'a.env',
      `KAFKA_BROKERS=kafka:9092
KAFKA_REPORT_TOPIC=«a1»
KAFKA_IMPORT_TOPIC=«a2»
KAFKA_PATH_TOPIC=«a3»
KAFKA_TOPIC_ORDER_CREATED=«a4»
KAFKA_TOPIC_2=«a5»
KAFKA_TOPIC3=«a6»
ORDERS_TOPICS=«a7»,«a8»`,
    ],
    [
      'as the destinations of Spring Cloud Stream',
      'a.env',
      'SPRING_KAFKA_BOOTSTRAP_SERVERS=kafka:9092\nSPRING_CLOUD_STREAM_BINDINGS_LETTERS_IN_0_DESTINATION=«a1»\nFILE_DESTINATION=b1\n',
    ],
    [
      'but not other topic settings',
      'a.env',
      `KAFKA_BROKERS=kafka:9092
KAFKA_TOPIC_PORT=a1
KAFKA_TOPIC_PATH=a2
KAFKA_TOPIC_PREFIX=a3
KAFKA_TOPIC_CLEANUP_POLICY=compact
KAFKA_TOPIC_AUTO_OFFSET_RESET=earliest
KAFKA_CREATE_TOPIC_SCRIPT=a4
KAFKA_PREFIX_TOPIC=a5
KAFKA_TOPICMAP=a6`,
    ],
    [
      'as defaults',
      'a.yaml',
      `kafka:
  topics:
    a: \${TOPIC:«a1»}
    b: \${TOPIC:-«a2»}
    c: \${TOPIC-«a3»}
    d: \${env:TOPIC:-«a4»}
    e: \${env:TOPIC, '«a5»'}
    f: \${app.topic:«a6»}`,
    ],
    [
      'but not variable names or error messages',
      'a.yaml',
      `kafka:
  topics:
    a: \${TOPIC}
    b: \${env:TOPIC}
    c: \${TOPIC:?required}
    d: \${TOPIC:-}
    e: \${app-topic}`,
    ],
    [
      'in lists, including multi-line values',
      'compose.yaml',
      `services:
  app:
    environment:
      - KAFKA_BROKERS=kafka:9092
      - ORDERS_TOPIC=«a1»
      - "LETTERS_TOPICS=«a2»,
         «a3»"
  job:
    environment:
      KAFKA_TOPICS: >-
        «a4»,
        «a5»`,
    ],
  ]);
});
