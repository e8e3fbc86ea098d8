/** Directions of library calls whose names do not contain a verb such as "send" or "subscribe". */
import assert from 'node:assert/strict';
import { scanArrows } from '../arrows.ts';

const cases: readonly (readonly [title: string, path: string, text: string, arrows: readonly string[]])[] = [
  [
    'Spring: headers, containers and dead letters',
    'Mail.java',
    `import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
class Mail {
  void wire() {
    MessageBuilder.withPayload("a").setHeader(KafkaHeaders.TOPIC, "sent").setHeader(KafkaHeaders.REPLY_TOPIC, "replies");
    new ContainerProperties("posted");
    new DeadLetterPublishingRecoverer(template, (record, error) -> new TopicPartition("lost", -1));
    new KafkaItemReaderBuilder<String, String>().partitions(0).topic("archived").build();
  }
}`,
    ['reads archived', 'reads posted', 'writes lost', 'writes sent'],
  ],
  [
    'Reactor',
    'Mail.java',
    `import reactor.kafka.sender.SenderRecord;
class Mail {
  void wire() {
    options.subscription(List.of("posted"));
    SenderRecord.create("sent", null, null, "key", "value", 1);
  }
}`,
    ['reads posted', 'writes sent'],
  ],
  [
    'Flink',
    'Mail.java',
    `import org.apache.flink.connector.kafka.source.KafkaSource;
class Mail {
  void wire() {
    KafkaSource.builder().setTopics("posted");
    KafkaRecordSerializationSchema.builder().setTopic("sent");
  }
}`,
    ['reads posted', 'writes sent'],
  ],
  [
    'Beam',
    'Mail.java',
    `import org.apache.beam.sdk.io.kafka.KafkaIO;
class Mail {
  void wire() {
    KafkaIO.read().withBootstrapServers(servers).withTopic("posted");
    KafkaIO.write().withTopic("sent");
  }
}`,
    ['reads posted', 'writes sent'],
  ],
  [
    'kafka-go',
    'mail.go',
    `package mail
import "github.com/segmentio/kafka-go"
func wire(w *kafka.Writer) {
  w.WriteMessages(ctx, kafka.Message{Topic: "sent"})
  w.Topic = "stamped"
  _ = kafka.TopicConfig{Topic: "created"}
}`,
    ['writes sent', 'writes stamped'],
  ],
  [
    'franz-go',
    'mail.go',
    `package mail
import "github.com/twmb/franz-go/pkg/kgo"
func wire(client *kgo.Client) {
  client.AddConsumeTopics("posted")
  client.ProduceSync(ctx, &kgo.Record{Topic: "sent"})
}`,
    ['reads posted', 'writes sent'],
  ],
  [
    'confluent-kafka-go',
    'mail.go',
    `package mail
import "github.com/confluentinc/confluent-kafka-go/v2/kafka"
func wire(p *kafka.Producer) {
  topic, other := "sent", "inspected"
  p.Produce(&kafka.Message{TopicPartition: kafka.TopicPartition{Topic: &topic}}, nil)
  _ = kafka.TopicPartition{Topic: &other}
}`,
    ['writes sent'],
  ],
  [
    'aiokafka and Spark',
    'mail.py',
    `from aiokafka import AIOKafkaConsumer
AIOKafkaConsumer("posted")
spark.readStream.format("kafka").option("subscribe", "sorted").load()
frame.writeStream.format("kafka").option("topic", "sent").start()`,
    ['reads posted', 'reads sorted', 'writes sent'],
  ],
  [
    'KafkaFlow and MassTransit',
    'Mail.cs',
    `using KafkaFlow;
using MassTransit;
class Mail {
  void Wire() {
    cluster.AddConsumer(c => c.Topic("posted")).AddProducer<Letter>(p => p.DefaultTopic("sent"));
    rider.TopicEndpoint<Letter>("sorted", "group", e => {});
  }
}`,
    ['reads posted', 'reads sorted', 'writes sent'],
  ],
  [
    'NestJS subscribes to the reply topic of a request, not to the request',
    'mail.ts',
    `import { ClientKafka } from '@nestjs/microservices';
export function wire(client: ClientKafka) {
  client.subscribeToResponseOf('weighed');
  client.send('weighed', {});
}`,
    ['writes weighed'],
  ],
  [
    "kafka-go: the project's own Message types are not written",
    'mail.go',
    `package mail
import (
  "github.com/segmentio/kafka-go"
  "shop/model"
)
type Message struct { Topic string }
func wire() {
  keep(Message{Topic: "posted"}, model.Message{Topic: "archived"})
  send([]kafka.Message{{Topic: "sent"}})
}`,
    ['writes sent'],
  ],
  [
    'goka: a conversion to a name type has no direction of its own',
    'mail.go',
    `package mail
import "github.com/lovoo/goka"
func wire() {
  goka.NewEmitter(nil, goka.Stream("sent"), nil)
  goka.NewView(nil, goka.Table("posted"), nil)
}`,
    ['reads posted', 'writes sent'],
  ],
  [
    'Java: creating a consumer record does not read the topic',
    'Mail.java',
    `import org.apache.kafka.clients.consumer.ConsumerRecord;
class Mail { Object replayed = new ConsumerRecord<>("posted", 0, 0, "", ""); }`,
    [],
  ],
];

describe('directions of library calls', () => {
  for (const [title, path, text, arrows] of cases)
    it(title, async () => assert.deepEqual(await scanArrows({ [path]: text }), arrows));
});
