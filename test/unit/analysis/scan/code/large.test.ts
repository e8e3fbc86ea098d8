/** Tests very large generated programs. An analysis with quadratic time would exceed the test timeout. */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../../src/analysis/workspace/analysis/findNamesInFile.ts';
import { isShortRun } from '../../../../shortRun.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';

// A short run checks only the results.
const lineCount = isShortRun ? 300 : 3_000;
const assignmentCount = isShortRun ? 200 : 2_000;

async function countNames(path: string, lines: readonly string[]): Promise<number> {
  const source = { path, text: lines.join('\n'), topicProperties: new Set<string>() };
  return (await findNamesInFile(installedGrammars, source)).names.length;
}

const generateLines = (length: number, line: (index: number) => string) =>
  Array.from({ length }, (_, i) => line(i));

describe('names in very large programs', () => {
  it('handles thousands of local lists with the same name', async () => {
    const methods = generateLines(
      lineCount,
      (i) => `void m${i}(KafkaConsumer<String, String> consumer) {
      List<String> list = new ArrayList<>(); list.add("t${i}"); consumer.subscribe(list); }`,
    );
    const header = ['import org.apache.kafka.clients.consumer.KafkaConsumer;', 'class A {'];
    assert.equal(await countNames('A.java', [...header, ...methods, '}']), lineCount);
  });

  it('handles thousands of lookups in one map', async () => {
    const lines = generateLines(
      lineCount,
      (i) => `m["k${i}"] = "t${i}"\nconsumer.subscribe(listOf(m["k${i}"]))`,
    );
    const header = [
      'import org.apache.kafka.clients.consumer.KafkaConsumer',
      'fun f(consumer: KafkaConsumer<String, String>) {',
      'val m = mutableMapOf<String, String>()',
    ];
    assert.ok((await countNames('A.kt', [...header, ...lines, '}'])) > 100);
  });

  it('handles a slice with thousands of structs', async () => {
    const header = [
      'package a',
      'import "github.com/segmentio/kafka-go"',
      'type T struct { A, Topic string }',
    ];
    const rows = generateLines(lineCount, (i) => `{"a", "t${i}"},`);
    const use = 'func f() { for _, t := range x { _ = kafka.Message{Topic: t.Topic} } }';
    assert.ok((await countNames('a.go', [...header, 'var x = []T{', ...rows, '}', use])) > 100);
  });

  it('handles thousands of assignments to one variable', async () => {
    const header = ["import { Kafka } from 'kafkajs';", 'let topic = "t";'];
    const lines = generateLines(
      assignmentCount,
      (i) => `topic = 't${i}'; producer.send({ topic, messages: [] });`,
    );
    assert.equal(await countNames('a.ts', [...header, ...lines]), assignmentCount);
  });

  it('handles a chain of thousands of wrapper functions', async () => {
    const header = [
      "import { Kafka } from 'kafkajs';",
      'const producer = new Kafka({ brokers: [] }).producer();',
      `function f${lineCount}(topic: string) { producer.send({ topic, messages: [] }); }`,
    ];
    const chain = generateLines(
      lineCount,
      (i) => `function f${i}(topic: string) { return f${i + 1}(topic); }`,
    );
    assert.ok((await countNames('a.ts', [...header, ...chain, "f0('a');"])) <= 1);
  });

  it('handles middleware classes that call each other through the same method name', async () => {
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

  it('handles a script that repeatedly assigns a variable to itself', async () => {
    const lines = generateLines(
      60,
      (i) => `REPLICAS="\${REPLICAS:-3}"\nkafka-topics.sh --create --topic t${i}`,
    );
    assert.equal(await countNames('a.sh', lines), 60);
  });
});
