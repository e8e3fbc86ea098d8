/**
 * Tests Spring Boot with Spring for Apache Kafka: concurrent listeners, retry and dead-letter topics, and
 * transactions.
 */
import assert from 'node:assert/strict';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { connectProducer, createTopic, readAll, texts } from '../../conformance/kafkajs/clients.ts';
import { cleanUp, unique } from '../../conformance/support.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { splitLines } from './command.ts';
import { createFeatureRecorder } from './featureRecorder.ts';

describe('Spring Boot', function () {
  this.timeout(300_000);
  const clean = cleanUp();
  let version = '';
  const recorder = createFeatureRecorder('Spring Boot', async () => version);

  it('consumes, dead-letters a record after three attempts, and copies records in transactions', async () => {
    const classPath = await compileJava('java-spring');
    const [topic, copies] = [await createTopic(clean, 3), await createTopic(clean, 3)];
    const values = Array.from({ length: 29 }, (_, index) => `order ${index}`);
    const producer = await connectProducer(clean);
    const messages = [...values, 'broken'].map((value, index) => ({ key: `${index}`, value }));
    await producer.send({ topic, messages });

    const settings = {
      'orders.topic': topic,
      'orders.copies': copies,
      'orders.count': `${messages.length}`,
      'orders.group': unique('conformance.spring'),
      'spring.kafka.bootstrap-servers': bootstrapServers().join(','),
      'spring.kafka.consumer.auto-offset-reset': 'earliest',
      'spring.main.banner-mode': 'off',
      'logging.level.root': 'off',
      'logging.level.org.springframework.boot': 'error',
    };
    const args = Object.entries(settings).map((pair) => `--${pair.join('=')}`);
    const printed = splitLines(await runJava(classPath, 'orders.Application', args, { timeoutMs: 290_000 }));
    const result = Object.fromEntries(printed.map((line) => line.split('=')));
    version = result.version;
    assert.deepEqual(result, {
      version,
      dead: 'broken',
      received: `${values.length}`,
      members: '3',
      attempts: '3',
      copied: `${messages.length}`,
      rolledBack: `${values.filter((value) => value.endsWith('7')).length}`,
    });
    const copied = texts(await readAll(clean, copies, messages.length));
    assert.deepEqual([...copied].sort(), [...values, 'broken'].sort());
    recorder.record('Groups', '`@KafkaListener`', '`@RetryableTopic`');
    recorder.record('Transactions', '`KafkaTransactionManager`');
  });
});
