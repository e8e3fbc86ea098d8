/** Weak evidence must not become an arrow, and imports lead to the file that the compiler would read. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

const kafkaJs = `import { Kafka } from 'kafkajs';
const producer = new Kafka({}).producer();
const consumer = new Kafka({}).consumer({});\n`;

function publish(topic: string, declarations = ''): string {
  return `${kafkaJs}${declarations}\nproducer.send({ topic: ${topic}, messages: [] });`;
}

function publishInJava(topic: string): string {
  return `import org.springframework.kafka.core.KafkaTemplate;
class Sender { KafkaTemplate<String, String> kafka; void run() { kafka.send(${topic}, ""); } }`;
}

function readInGo(imported: string, topic: string, statements = ''): string {
  return `package main\nimport (\n"${imported}"\n"github.com/segmentio/kafka-go"\n)
func main() {\n${statements}\nkafka.NewReader(kafka.ReaderConfig{Topic: ${topic}})\n}`;
}

describe('the evidence for an arrow', () => {
  const folder = new TestFolder();
  let folderScan: FolderScan;
  beforeEach(() => {
    folder.create();
    folderScan = new FolderScan(folder.root, installedGrammars);
  });
  afterEach(() => folder.remove());

  async function listArrows(files: Readonly<Record<string, string>>): Promise<readonly string[]> {
    folder.write(files);
    const { uses } = await folderScan.scan();
    return uses.flatMap(({ role, name }) => (role ? [`${role} ${name || '?'}`] : [])).sort();
  }

  for (const [topic, expected] of Object.entries({
    '"ant|bee".split("|")[1]': 'bee',
    '["ant", "bee"][-1]': '?',
    '"ant|bee".split("|")[-1]': '?',
    '"ant".split("|")[1]': '?',
    '"ant|bee".split(findSeparator())': '?',
    '"ant.bee".split(findSeparator())[0]': '?',
    '["ant", "bee"].join(".")': 'ant.bee',
    '["ant", "bee"].join(findSeparator())': '?',
    '"ant-" + "bee".length': '?',
    '"ant-" + ["bee"].length': '?',
  }))
    it(`resolves ${topic} to ${expected}`, async () => {
      assert.deepEqual(await listArrows({ 'a.ts': publish(topic) }), [`writes ${expected}`]);
    });

  it('does not omit an unknown part of a joined name', async () => {
    const text = publishInJava('String.join(".", findRegion(), "ant")');
    assert.deepEqual(await listArrows({ 'Sender.java': text }), ['writes ?']);
  });

  it('reads one item of a Java list', async () => {
    const text = publishInJava('List.of("ant", "bee").get(1)');
    assert.deepEqual(await listArrows({ 'Sender.java': text }), ['writes bee']);
  });

  it('does not use a whole setting as its first piece', async () => {
    const files = {
      '.env': 'KAFKA_TOPICS=ant,bee',
      'a.ts': publish('process.env.KAFKA_TOPICS.split(",")[0]'),
      'a.go': readInGo('os', 'strings.Split(os.Getenv("KAFKA_TOPICS"), ",")[0]'),
      'b.ts': `${kafkaJs}consumer.subscribe({ topics: process.env.KAFKA_TOPICS.split(",") });`,
    };
    assert.deepEqual(await listArrows(files), ['reads ?', 'reads ant', 'reads bee', 'writes ?']);
  });

  it('counts the holes of an array pattern', async () => {
    const text = publish('second', 'const [, second] = ["ant", "bee"];');
    assert.deepEqual(await listArrows({ 'a.ts': text }), ['writes bee']);
  });

  it('keeps the position of an unknown item in an imported list', async () => {
    const arrows = await listArrows({
      'a.ts': publish('names[0]', 'import { names } from "./b";'),
      'b.ts': 'export const names = [compute(), "bee"];',
    });
    assert.deepEqual(arrows, ['writes ?']);
  });

  it('separates the fields of unrelated classes in one file', async () => {
    const text = `${kafkaJs}class Base { constructor(protected name: string = 'ant') {} }
class Out extends Base { run() { producer.send({ topic: this.name, messages: [] }); } }
class In { constructor(private name: string) {} run() { consumer.subscribe({ topic: this.name }); } }
class Other extends Imported { run() { consumer.subscribe({ topic: this.name }); } }
new In('bee');`;
    assert.deepEqual(await listArrows({ 'a.ts': text }), ['reads ?', 'reads bee', 'writes ant']);
  });

  for (const [path, text] of Object.entries({
    'a.ts': publish('process.env.KAFKA_TOPIC ?? "ant"'),
    'a.py':
      'import os\nfrom kafka import KafkaProducer\nKafkaProducer().send(os.getenv("KAFKA_TOPIC", "ant"))',
    'a.go': readInGo('os', 'name', 'name := os.Getenv("KAFKA_TOPIC")\nif name == "" { name = "ant" }'),
  }))
    it(`prefers the default in ${path} to .env.example`, async () => {
      const arrows = await listArrows({ [path]: text, '.env.example': 'KAFKA_TOPIC=bee' });
      assert.match(arrows.join(), /^\w+ ant$/);
    });

  it('uses an example only until another file sets the variable', async () => {
    const text = `${kafkaJs}consumer.subscribe({ topics: [process.env.KAFKA_TOPIC, 'ant'] });`;
    const files = { 'a.ts': text, '.env.sample': 'KAFKA_TOPIC=bee' };
    assert.deepEqual(await listArrows(files), ['reads ant', 'reads bee']);
    assert.deepEqual(await listArrows({ '.env': 'KAFKA_TOPIC=cat' }), ['reads ant', 'reads cat']);
  });

  for (const module of ['./names/index', './names/index.js', './barrel/index'])
    it(`follows an import of ${module}`, async () => {
      const arrows = await listArrows({
        'a.ts': publish('NAME', `import { NAME } from '${module}';`),
        'names/index.ts': 'export const NAME = "ant";',
        'names.ts': 'export const NAME = "bee";',
        'barrel/index.ts': 'export * from "../names/index";',
      });
      assert.deepEqual(arrows, ['writes ant']);
    });

  it('follows go.mod, also after it changes', async () => {
    const arrows = await listArrows({
      'go/app/go.mod': 'module example.com/app',
      'go/app/main.go': readInGo('example.com/lib/names', 'names.First'),
      'go/shared/go.mod': 'module example.com/lib',
      'go/shared/names/a.go': 'package names\nconst First = "ant"',
      'lib/go.mod': 'module example.com/fork',
      'lib/names/a.go': 'package names\nconst First = "bee"',
    });
    assert.deepEqual(arrows, ['reads ant']);
    const replaced = 'module example.com/app\nreplace (\n\texample.com/lib v1.0.0 => ../../lib\n)';
    assert.deepEqual(await listArrows({ 'go/app/go.mod': replaced }), ['reads bee']);
  });

  it('does not choose between the differing routes of outbox connectors', async () => {
    const connector = (suffix: string): string =>
      `connector.class=debezium\ntransforms.outbox.route.topic.replacement=\${routedByValue}.${suffix}`;
    const arrows = await listArrows({
      'a.ts': `${kafkaJs}consumer.subscribe({ topics: ['ant.in', 'ant.out'] });`,
      'Outbox.java': 'record Outbox(String aggregateType) {}',
      'Desk.java': 'class Desk { void run() { save(new Outbox("ant")); } }',
      'connectors/a.properties': connector('in'),
      'test/connector.properties': connector('out'),
    });
    assert.deepEqual(arrows, ['reads ant.in', 'reads ant.out', 'writes ant.in']);
    const ambiguous = await listArrows({ 'connectors/b.properties': connector('out') });
    assert.deepEqual(ambiguous, ['reads ant.in', 'reads ant.out', 'writes ?']);
  });
});
