/** Generates typical folders for the linter: without Kafka, with some Kafka, and with Kafka in every file. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface GeneratedFolder {
  readonly description: string;
  readonly files: number;
  /** Every nth file contains a topic name. 0 means that no file does. */
  readonly topicInterval: number;
  readonly kinds: readonly ((id: string, topic: string | undefined) => SourceFile)[];
}

export const mixedKinds = [java, typescript, python, yaml, text];
const filesPerModule = 60;

export const generatedFolders: readonly GeneratedFolder[] = [
  { description: 'without Kafka', files: 20_000, topicInterval: 0, kinds: mixedKinds },
  {
    description: 'of services, a topic in every twelfth',
    files: 3_600,
    topicInterval: 12,
    kinds: mixedKinds,
  },
  {
    description: 'of Java that all import Kafka, a topic in every fifth',
    files: 6_000,
    topicInterval: 5,
    kinds: [kafkaTool],
  },
  { description: 'of Kotlin, a topic in every fifth', files: 1_000, topicInterval: 5, kinds: [kotlin] },
];

export function generateFolder(root: string, { files, topicInterval, kinds }: GeneratedFolder): void {
  for (let file = 0; file < files; file += 1) {
    const [index, number] = [Math.floor(file / filesPerModule), file % filesPerModule];
    const module = join(root, `module${index}`, 'src');
    mkdirSync(module, { recursive: true });
    const kind = kinds[number % kinds.length] ?? typescript;
    const hasTopic = topicInterval > 0 && number % topicInterval === 0;
    const { name, text } = kind(
      `${index}x${number}`,
      hasTopic ? `shop.area${index}.event.thing_${number}.v1` : undefined,
    );
    writeFileSync(join(module, name), text);
  }
}

interface SourceFile {
  readonly name: string;
  readonly text: string;
}

function java(id: string, topic: string | undefined): SourceFile {
  const methods = Array.from(
    { length: 40 },
    (_, index) =>
      `  int sum${index}(int a, int b) {\n    if (a > b) return a - b + ${index};\n    return a + b;\n  }\n`,
  );
  const kafka =
    topic === undefined ? '' : `  @KafkaListener(topics = "${topic}")\n  void on(String value) {}\n`;
  const name = `Service${id}`;
  return {
    name: `${name}.java`,
    text: `package shop;\n${listenerImport(topic)}\nclass ${name} {\n${methods.join('')}${kafka}}\n`,
  };
}

function typescript(id: string, topic: string | undefined): SourceFile {
  const functions = Array.from(
    { length: 40 },
    (_, index) =>
      `export function add${index}(a: number, b: number): number {\n  return a + b * ${index};\n}\n`,
  );
  const [imported, sent] =
    topic === undefined
      ? ['', '']
      : [
          "import { Kafka } from 'kafkajs';\nconst producer = new Kafka({ brokers: [] }).producer();\n",
          `await producer.send({ topic: '${topic}', messages: [] });\n`,
        ];
  return { name: `service${id}.ts`, text: `${imported}${functions.join('')}${sent}` };
}

function python(id: string, topic: string | undefined): SourceFile {
  const functions = Array.from(
    { length: 40 },
    (_, index) => `def add_${index}(a, b):\n    return a + b * ${index}\n\n\n`,
  );
  const sent =
    topic === undefined ? '' : `from kafka import KafkaProducer\nKafkaProducer().send('${topic}', b'x')\n`;
  return { name: `service_${id}.py`, text: `${functions.join('')}${sent}` };
}

function yaml(id: string): SourceFile {
  const keys = Array.from({ length: 60 }, (_, index) => `  key${index}: value ${index}\n`);
  return { name: `service${id}.yml`, text: `service:\n${keys.join('')}` };
}

function text(id: string): SourceFile {
  return { name: `notes${id}.txt`, text: 'Nothing in here is a program.\n'.repeat(60) };
}

/** Generates a 10 KB Java class that imports the Kafka client. */
function kafkaTool(id: string, topic: string | undefined): SourceFile {
  const methods = Array.from(
    { length: 30 },
    (_, index) => `    /** Says how far the partition is behind, or 0 where nothing is known of it. */
    public long remainingMessages${index}(PartitionState partitionState, long committedOffset) {
        final long endOffset = partitionState.highWatermark().orElse(committedOffset);
        return Math.max(0, endOffset - committedOffset);
    }\n`,
  );
  const sends = `    void run() { producer.send(new ProducerRecord<>("${topic}", Defaults.VALUE)); }\n`;
  const name = `PartitionTool${id}`;
  const head = `package tools;\nimport org.apache.kafka.clients.producer.*;\nclass ${name} {\n`;
  return { name: `${name}.java`, text: `${head}${methods.join('')}${topic === undefined ? '' : sends}}\n` };
}

function kotlin(id: string, topic: string | undefined): SourceFile {
  const methods = Array.from(
    { length: 40 },
    (_, index) =>
      `  fun total${index}(orders: List<Order>): Int = orders.filter { it.isPaid }.sumOf { it.price }\n`,
  );
  const listens = `  @KafkaListener(topics = ["${topic}"])\n  fun on(value: String) {}\n`;
  const name = `Service${id}`;
  return {
    name: `${name}.kt`,
    text: `package shop\n${listenerImport(topic)}\nclass ${name} {\n${methods.join('')}${topic === undefined ? '' : listens}}\n`,
  };
}

function listenerImport(topic: string | undefined): string {
  return topic === undefined ? '' : 'import org.springframework.kafka.annotation.KafkaListener;';
}
