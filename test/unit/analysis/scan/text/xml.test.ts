/**
 * Tests topic names in XML. Documents are also XML, so a value counts only if its immediate context refers to
 * Kafka.
 */
import { itFinds } from './markedNames.ts';

describe('topic names in XML', () => {
  itFinds([
    [
      'for Log4j',
      'log4j2.xml',
      `<Configuration>
  <!-- <Kafka topic="b1"/> -->
  <Kafka name="Kafka" topic="«a1»"><Property name="bootstrap.servers">kafka:9092</Property></Kafka>
  <MQTT name="other" topic="b2"/>
</Configuration>`,
    ],
    [
      'for appenders identified by their class',
      'logback.xml',
      `<configuration>
  <appender name="A" class="com.github.danielwegener.logback.kafka.KafkaAppender"><topic>«a1»</topic></appender>
  <appender name="B" class="com.example.RabbitAppender"><topic>b1</topic></appender>
  <appender name="C" class="org.apache.kafka.log4jappender.KafkaLog4jAppender"><param name="topic" value="«a2»"/></appender>
</configuration>`,
    ],
    [
      'for Spring Integration and Spring beans',
      'context.xml',
      `<beans>
  <int-kafka:outbound-channel-adapter topic="«a1»" topic-expression="headers.to"/>
  <int-kafka:message-driven-channel-adapter topics="«a2», «a3»"/>
  <int-mqtt:outbound-channel-adapter topic="b1"/>
  <bean class="org.springframework.kafka.core.KafkaTemplate"><property name="defaultTopic" value="«a4»"/></bean>
</beans>`,
    ],
    [
      'for ClickHouse',
      'config.xml',
      '<clickhouse><kafka_topic><name>«a1»</name><retry_backoff_ms>250</retry_backoff_ms></kafka_topic></clickhouse>',
    ],
    [
      'in Hadoop-style properties',
      'site.xml',
      '<configuration><property><name>atlas.kafka.hook.topic</name><value>«a1»</value></property></configuration>',
    ],
    [
      'but not in a document about Kafka, whose topics are pages',
      'guide.xml',
      '<topic id="b1"><title>Kafka</title><topic id="b2"><body>Kafka has topics.</body></topic><topic>b3</topic></topic>',
    ],
    [
      'but not in build dependencies',
      'pom.xml',
      `<project><description>Topics</description>
  <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency></project>`,
    ],
  ]);
});

describe('topic names in Camel’s routes', () => {
  itFinds([
    [
      'in XML',
      'routes.xml',
      '<route><from uri="kafka:«a1»?brokers=kafka:9092"/><to uri="log:b1"/><to uri="kafka:«a2»"/><to uri="kafka:{{b2}}"/></route>',
    ],
    [
      'in YAML',
      'routes.yaml',
      `- route:
    from:
      uri: kafka:«a1»?brokers=kafka:9092
      steps:
        - to: kafka:«a2»
        - to:
            uri: kafka
            parameters:
              topic: «a3»
        - to:
            uri: paho-mqtt5
            parameters:
              topic: b1`,
    ],
    [
      'but not the version of an image',
      'compose.yaml',
      'services:\n  kafka:\n    image: kafka:latest-topics',
    ],
  ]);
});
