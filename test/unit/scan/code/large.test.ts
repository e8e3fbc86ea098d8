/**
 * Programs as large as only machines write them: if the time grew with the square of their size, these would
 * not end in time.
 */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../src/lint/findNamesInFile.ts';
import { installedGrammars } from '../../lint/installedGrammars.ts';

async function countNames(path: string, lines: readonly string[]): Promise<number> {
  const source = { path, text: lines.join('\n'), topicProperties: new Set<string>() };
  return (await findNamesInFile(installedGrammars, source)).names.length;
}

const generateLines = (length: number, line: (index: number) => string) =>
  Array.from({ length }, (_, i) => line(i));

describe('names in very large programs', () => {
  it('thousands of lists of one name, each filled and subscribed to', async () => {
    const methods = generateLines(
      3_000,
      (i) => `void m${i}(KafkaConsumer<String, String> consumer) {
      List<String> list = new ArrayList<>(); list.add("t${i}"); consumer.subscribe(list); }`,
    );
    const header = ['import org.apache.kafka.clients.consumer.KafkaConsumer;', 'class A {'];
    assert.equal(await countNames('A.java', [...header, ...methods, '}']), 3_000);
  });

  it('one map with thousands of entries, each looked up', async () => {
    const lines = generateLines(3_000, (i) => `m["k${i}"] = "t${i}"\nconsumer.subscribe(listOf(m["k${i}"]))`);
    const header = [
      'import org.apache.kafka.clients.consumer.KafkaConsumer',
      'fun f(consumer: KafkaConsumer<String, String>) {',
      'val m = mutableMapOf<String, String>()',
    ];
    assert.ok((await countNames('A.kt', [...header, ...lines, '}'])) > 100);
  });

  it('a table with thousands of rows of a struct', async () => {
    const header = [
      'package a',
      'import "github.com/segmentio/kafka-go"',
      'type T struct { A, Topic string }',
    ];
    const rows = generateLines(3_000, (i) => `{"a", "t${i}"},`);
    const use = 'func f() { for _, t := range x { _ = kafka.Message{Topic: t.Topic} } }';
    assert.ok((await countNames('a.go', [...header, 'var x = []T{', ...rows, '}', use])) > 100);
  });

  it('one variable that is given thousands of names, each sent to', async () => {
    const header = ["import { Kafka } from 'kafkajs';", 'let topic = "t";'];
    const lines = generateLines(2_000, (i) => `topic = 't${i}'; producer.send({ topic, messages: [] });`);
    assert.equal(await countNames('a.ts', [...header, ...lines]), 2_000);
  });

  it('functions that hand a name on thousands of times', async () => {
    const header = [
      "import { Kafka } from 'kafkajs';",
      'const producer = new Kafka({ brokers: [] }).producer();',
      'function f3000(topic: string) { producer.send({ topic, messages: [] }); }',
    ];
    const chain = generateLines(3_000, (i) => `function f${i}(topic: string) { return f${i + 1}(topic); }`);
    assert.ok((await countNames('a.ts', [...header, ...chain, "f0('a');"])) <= 1);
  });

  it('classes that hand on to each other by the same method, as middleware does', async () => {
    const header = [
      "import { Kafka } from 'kafkajs';",
      'const producer = new Kafka({ brokers: [] }).producer();',
    ];
    const chain = generateLines(
      40,
      (i) => `class H${i} { handle(ctx, next) { ctx.set('k', 1); return next.handle(ctx); } }`,
    );
    const last = 'class P { handle(ctx, next) { producer.send({ topic: ctx.topic, messages: [] }); } }';
    assert.equal(await countNames('a.js', [...header, ...chain, last]), 0);
  });

  it('a script that gives variables what they have, again and again', async () => {
    const lines = generateLines(
      60,
      (i) => `REPLICAS="\${REPLICAS:-3}"\nkafka-topics.sh --create --topic t${i}`,
    );
    assert.equal(await countNames('a.sh', lines), 60);
  });
});
