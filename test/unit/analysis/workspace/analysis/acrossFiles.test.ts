/**
 * Tests names that are declared in one file and used in another, with each language's import rules, and how
 * edits update them.
 */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { TestFolder } from '../testFolder.ts';
import { installedGrammars } from './installedGrammars.ts';

const folder = new TestFolder();
let scan: FolderScan;

async function scanNames(): Promise<readonly string[]> {
  const { files } = await scan.scan();
  return files.flatMap((file) => file.names.map(({ name, line }) => `${file.path}:${line + 1} ${name}`));
}

type Files = Readonly<Record<string, string>>;

const producerTs = "import { Kafka } from 'kafkajs';\nconst producer = new Kafka({}).producer();\n";
const sendTs = (topic: string) => `producer.send({ topic: ${topic}, messages: [] });\n`;
const javaSender = (imports: string, topic: string) =>
  `package demo.post;
import org.springframework.kafka.core.KafkaTemplate;
${imports}
class Post { void send(KafkaTemplate<String, String> template) { template.send(${topic}, "hello"); } }
`;
const javaTopics =
  'package demo.names;\npublic class Topics {\n  public static final String LETTERS = "letters";\n}\n';

const constants: Readonly<Record<string, readonly [Files, readonly string[]]>> = {
  'TypeScript: named and aliased imports': [
    {
      'src/send.ts': `${producerTs}import { LETTERS, PARCELS as P } from './names/topics';\n${sendTs('LETTERS')}${sendTs('P')}`,
      'src/names/topics.ts':
        "export const LETTERS = 'letters';\nexport const PARCELS = 'parcels';\nexport const OTHER = 'no';\n",
    },
    ['src/names/topics.ts:1 letters', 'src/names/topics.ts:2 parcels'],
  ],
  'TypeScript: a re-exported object and a namespace import': [
    {
      'src/send.ts': `${producerTs}import { Topics } from './names';\nimport * as more from './more';\n${sendTs('Topics.letters')}${sendTs('more.STAMPS')}`,
      'src/names/index.ts': "export * from './topics';\n",
      'src/names/topics.ts': "export const Topics = {\n  letters: 'letters',\n  parcels: 'parcels',\n};\n",
      'src/more.ts': "export const STAMPS = 'stamps';\n",
    },
    ['src/more.ts:1 stamps', 'src/names/topics.ts:2 letters', 'src/names/topics.ts:3 parcels'],
  ],
  'JavaScript: module.exports': [
    {
      'send.js': `${producerTs}const topics = require('./topics');\n${sendTs('topics.letters')}`,
      'topics.js': "module.exports = {\n  letters: 'letters',\n};\n",
    },
    ['topics.js:2 letters'],
  ],
  'TypeScript: ignores a file with the same name in another folder': [
    {
      'a/send.ts': `${producerTs}import { LETTERS } from './topics';\n${sendTs('LETTERS')}`,
      'a/topics.ts': "export const LETTERS = 'letters';\n",
      'b/topics.ts': "export const LETTERS = 'other-letters';\n",
    },
    ['a/topics.ts:1 letters'],
  ],
  'TypeScript: a name concatenated from an imported constant': [
    {
      'send.ts': `${producerTs}import { PREFIX } from './prefix';\n${sendTs("PREFIX + '.letters'")}`,
      'prefix.ts': "export const PREFIX = 'post';\n",
    },
    ['send.ts:4 post.letters'],
  ],
  'TypeScript: a chain of imported constants': [
    {
      'send.ts': `${producerTs}import { LETTERS } from './topics';\n${sendTs('LETTERS')}`,
      'topics.ts': "import { ALL } from './all';\nexport const LETTERS = ALL.letters;\n",
      'all.ts': "export const ALL = { letters: 'letters' };\n",
    },
    ['all.ts:1 letters'],
  ],
  'TypeScript: all values of an enum, passed to a field of a base class': [
    {
      'topics.ts': "export enum Topics {\n  Letters = 'letters',\n  Parcels = 'parcels',\n}\n",
      'setup.ts': `import { Kafka } from 'kafkajs';
import { Topics } from './topics';
abstract class Base {
  constructor(private readonly kafka: Kafka, private readonly names: string[]) {}
  run() { return this.kafka.admin().createTopics({ topics: this.names.map((topic) => ({ topic })) }); }
}
export class Setup extends Base {
  constructor(kafka: Kafka) { super(kafka, Object.values(Topics)); }
}
`,
    },
    ['topics.ts:2 letters', 'topics.ts:3 parcels'],
  ],
  'Java: an import': [
    {
      'Post.java': javaSender('import demo.names.Topics;', 'Topics.LETTERS'),
      'names/Topics.java': javaTopics,
    },
    ['names/Topics.java:3 letters'],
  ],
  'C#: an attribute whose class is in another file': [
    {
      'Post.cs': `using Confluent.Kafka;
class SentToAttribute(string topic) : Attribute { public string Topic { get; } = topic; }
class Post(IProducer<string, string> producer) {
  Task Send(object letter) =>
    producer.ProduceAsync(letter.GetType().GetCustomAttribute<SentToAttribute>().Topic, new Message<string, string>());
}
`,
      'Letter.cs': '[SentTo("letters")]\nrecord Letter(string Text);\n',
    },
    ['Letter.cs:1 letters'],
  ],
  'Scala: an object in a chained package clause': [
    {
      'Post.scala': `package demo.post
import demo.names.Topics
import org.apache.kafka.clients.producer.{KafkaProducer, ProducerRecord}
class Post(producer: KafkaProducer[String, String]) {
  producer.send(new ProducerRecord(Topics.Letters, "hello"))
}
`,
      'names/Topics.scala': 'package demo\npackage names\n\nobject Topics { val Letters = "letters" }\n',
    },
    ['names/Topics.scala:4 letters'],
  ],
  'Java: a static import': [
    {
      'Post.java': javaSender('import static demo.names.Topics.LETTERS;', 'LETTERS'),
      'names/Topics.java': javaTopics,
    },
    ['names/Topics.java:3 letters'],
  ],
  'Java: a wildcard import': [
    { 'Post.java': javaSender('import demo.names.*;', 'Topics.LETTERS'), 'names/Topics.java': javaTopics },
    ['names/Topics.java:3 letters'],
  ],
  'Java: ignores a class in another package that is not imported': [
    { 'Post.java': javaSender('', 'Topics.LETTERS'), 'names/Topics.java': javaTopics },
    [],
  ],
  'Kotlin: a top-level constant': [
    {
      'Post.kt':
        'package demo\nimport org.apache.kafka.clients.producer.ProducerRecord\nfun record() = ProducerRecord<String, String>(LETTERS, "hello")\n',
      'Names.kt': 'package demo\nconst val LETTERS = "letters"\n',
    },
    ['Names.kt:2 letters'],
  ],
  'C#: a namespace that is imported': [
    {
      'Post.cs':
        'using Confluent.Kafka;\nusing Demo.Names;\nclass Post { void Send(IProducer<Null, string> producer) { producer.Produce(Topics.Letters, new Message<Null, string>()); } }\n',
      'Names/Topics.cs':
        'namespace Demo.Names\n{\n    public static class Topics\n    {\n        public const string Letters = "letters";\n    }\n}\n',
    },
    ['Names/Topics.cs:5 letters'],
  ],
  'Go: another package': [
    {
      'post/send.go':
        'package post\nimport (\n\t"demo.org/shop/names"\n\t"github.com/segmentio/kafka-go"\n)\nvar w = &kafka.Writer{Topic: names.Letters}\n',
      'names/names.go': 'package names\nconst Letters = "letters"\n',
    },
    ['names/names.go:2 letters'],
  ],
  'Python: a relative import and a module import': [
    {
      'post/send.py':
        'from confluent_kafka import Producer\nfrom .topics import LETTERS\nfrom post import more\nproducer = Producer({})\nproducer.produce(LETTERS, b"x")\nproducer.produce(more.PARCELS, b"x")\n',
      'post/topics.py': 'LETTERS = "letters"\n',
      'post/more.py': 'PARCELS = "parcels"\n',
    },
    ['post/more.py:1 parcels', 'post/topics.py:1 letters'],
  ],
  'PHP: a class by its namespace': [
    {
      'send.php':
        '<?php\nuse RdKafka\\Producer;\nuse Demo\\Topics;\n$producer = new Producer();\n$producer->newTopic(Topics::LETTERS);\n',
      'Topics.php': "<?php\nnamespace Demo;\nclass Topics {\n  const LETTERS = 'letters';\n}\n",
    },
    ['Topics.php:4 letters'],
  ],
  'Ruby: a global module': [
    {
      'send.rb': "require 'kafka'\nKafka.new([]).producer.produce('x', topic: Topics::LETTERS)\n",
      'lib/topics.rb': "module Topics\n  LETTERS = 'letters'\nend\n",
    },
    ['lib/topics.rb:2 letters'],
  ],
  'Rust: a module of the crate': [
    {
      'src/main.rs':
        'use rdkafka::producer::FutureRecord;\nuse crate::topics::LETTERS;\nfn main() { let r: FutureRecord<str, str> = FutureRecord::to(LETTERS); }\n',
      'src/topics.rs': 'pub const LETTERS: &str = "letters";\n',
    },
    ['src/topics.rs:1 letters'],
  ],
};

/** Environment variables and settings whose values come from configuration files. */
const lookups: Readonly<Record<string, readonly [Files, readonly string[]]>> = {
  'Python and an env file, with any variable name': [
    {
      'app.py':
        'import os\nfrom confluent_kafka import Consumer\nconsumer = Consumer({})\nconsumer.subscribe([os.environ["LEDGER_REPLY"], os.getenv("LEDGER_ASKED", "asked")])\n',
      '.env': 'LEDGER_REPLY=ledger-answers\nLEDGER_URL=postgres\n',
    },
    ['.env:1 ledger-answers', 'app.py:4 asked'],
  ],
  'JavaScript and Compose': [
    {
      'send.js': `${producerTs}const { OUTBOX } = process.env;\n${sendTs('process.env.PARCELS')}${sendTs('OUTBOX')}`,
      'compose.yaml':
        'services:\n  post:\n    environment:\n      - PARCELS=parcels-sent\n      - PORT=80\n  other:\n    environment:\n      OUTBOX: letters-sent\n',
    },
    ['compose.yaml:4 parcels-sent', 'compose.yaml:8 letters-sent'],
  ],
  'C# and its settings': [
    {
      'Post.cs':
        'using Confluent.Kafka;\nclass Post { void Send(IProducer<Null, string> producer, IConfiguration configuration) { producer.Produce(configuration["Post:Letters"], new Message<Null, string>()); } }\n',
      'appsettings.json': '{\n  "Post": {\n    "Letters": "letters",\n    "Url": "none"\n  }\n}\n',
    },
    ['appsettings.json:3 letters'],
  ],
};

const wrappers: Readonly<Record<string, readonly [Files, readonly string[]]>> = {
  'a wrapper method on a receiver with a declared type': [
    {
      'bus.ts': `import { Producer } from 'kafkajs';\nexport class Bus {\n  constructor(private readonly producer: Producer) {}\n  publish(topic: string, text: string) { return this.producer.send({ topic, messages: [{ value: text }] }); }\n}\n`,
      'orders.ts':
        "import { Bus } from './bus';\nexport class Orders {\n  constructor(private readonly bus: Bus) {}\n  place() { return this.bus.publish('orders', 'hello'); }\n}\n",
      'chat.ts':
        "import { Bus } from './chatBus';\nexport const say = (bus: Bus) => bus.publish('room', 'hello');\n",
      'chatBus.ts': 'export class Bus { publish(room: string, text: string) {} }\n',
    },
    ['orders.ts:4 orders'],
  ],
  'a wrapper method that is called through an interface': [
    {
      'src/Bus.java': 'package demo;\npublic interface Bus { void publish(String topic, String text); }\n',
      'src/KafkaBus.java': `package demo;
import org.springframework.kafka.core.KafkaTemplate;
public class KafkaBus implements Bus {
  private final KafkaTemplate<String, String> template;
  public KafkaBus(KafkaTemplate<String, String> template) { this.template = template; }
  public void publish(String topic, String text) { template.send(topic, text); }
}
`,
      'src/Shop.java':
        'package demo;\nclass Shop {\n  private final Bus bus;\n  void sell() { bus.publish("orders", "three apples"); }\n}\n',
    },
    ['src/Shop.java:4 orders'],
  ],
  'nested wrapper functions': [
    {
      'kafka.py':
        'from confluent_kafka import Producer\nproducer = Producer({})\ndef send(topic, value):\n    producer.produce(topic, value)\n',
      'events.py':
        'from kafka_tools import nothing\nfrom kafka import send\ndef tell(name, event):\n    send(name, event)\n',
      'shop.py': 'from events import tell\ntell("orders", b"x")\n',
    },
    ['shop.py:2 orders'],
  ],
  'a wrapper that receives a constant from a third file': [
    {
      'bus.go':
        'package bus\nimport "github.com/segmentio/kafka-go"\nfunc Open(topic string) *kafka.Reader { return kafka.NewReader(kafka.ReaderConfig{Topic: topic}) }\n',
      'shop/main.go': 'package main\nimport "demo.org/bus"\nfunc main() { bus.Open(ordersTopic) }\n',
      'shop/names.go': 'package main\nconst ordersTopic = "orders"\n',
    },
    ['shop/names.go:2 orders'],
  ],
};

describe('topic names across files', () => {
  beforeEach(() => {
    folder.create();
    scan = new FolderScan(folder.root, installedGrammars);
  });
  afterEach(() => folder.remove());

  for (const [title, [files, expected]] of Object.entries({ ...constants, ...lookups, ...wrappers })) {
    it(title, async () => {
      folder.write(files);
      assert.deepEqual(await scanNames(), expected);
      assert.deepEqual(await scanNames(), expected, 'in the second scan');
    });
  }

  it('resolves a function at its declaration, however many files call it', async () => {
    const user = (index: number) => `package main\nfunc use${index}() {\n\ttopicOf("x")\n}\n`;
    folder.write({
      ...Object.fromEntries([1, 2, 3, 4, 5, 6].map((index) => [`use${index}.go`, user(index)])),
      'names.go': 'package main\nfunc topicOf(kind string) string { return "orders" }\n',
      'main.go':
        'package main\nimport "github.com/segmentio/kafka-go"\nvar config = kafka.ReaderConfig{Topic: topicOf("a")}\n',
    });
    assert.deepEqual(await scanNames(), ['names.go:2 orders']);
  });

  it('reports the reference through which each name was found', async () => {
    folder.write({
      'send.ts': `${producerTs}import { Topics } from './topics';\n${sendTs('Topics.letters')}`,
      'topics.ts': "export const Topics = { letters: 'letters' };\n",
      'bus.ts':
        "import { producer } from './kafka';\nexport const publish = (topic) => producer.send({ topic });\n",
      'shop.ts': "import { publish } from './bus';\npublish('orders');\n",
    });
    const { files } = await scan.scan();
    const through = files.flatMap(({ names: fileNames }) => fileNames.map((name) => name.through));
    assert.deepEqual(through, [
      { name: 'publish', path: 'bus.ts' },
      { name: 'Topics.letters', path: 'send.ts' },
    ]);
  });

  it('reports producers and consumers of a name that is declared in another file', async () => {
    folder.write({
      'send.ts': `${producerTs}import { LETTERS } from './topics';\n${sendTs('LETTERS')}`,
      'topics.ts': "export const LETTERS = 'letters';\n",
      'bus.ts':
        "import { consumer } from './kafka';\nexport const listen = (topic) => consumer.subscribe({ topic });\n",
      'shop.ts': "import { LETTERS } from './topics';\nimport { listen } from './bus';\nlisten(LETTERS);\n",
    });
    const { uses } = await scan.scan();
    assert.deepEqual(uses, [
      { name: 'letters', role: 'writes', serviceFolder: '.', path: 'send.ts', line: 3 },
      {
        name: 'letters',
        role: 'reads',
        serviceFolder: '.',
        path: 'shop.ts',
        line: 2,
        groupId: { kind: 'unknown' },
      },
    ]);
  });

  it('resolves a setting from the configuration of each service', async () => {
    const listener = `import org.springframework.kafka.annotation.KafkaListener;
class Post { @KafkaListener(topics = "\${post.in-tray}") void on(String letter) {} }
`;
    folder.write({
      'letters/pom.xml': '',
      'letters/src/main/java/Post.java': listener,
      'letters/src/main/resources/application.yml': 'post:\n  inTray: letters\n',
      'letters/src/test/resources/application.yml': 'post:\n  inTray: tests\n',
      'parcels/pom.xml': '',
      'parcels/src/main/java/Post.java': listener,
      'parcels/src/main/resources/application.properties': 'post.in-tray=parcels\n',
    });
    const { uses } = await scan.scan();
    assert.deepEqual(
      uses.map(({ name, role, path, line }) => `${role} ${name} ${path}:${line}`),
      [
        'reads letters letters/src/main/java/Post.java:1',
        'undefined tests letters/src/test/resources/application.yml:1',
        'reads parcels parcels/src/main/java/Post.java:1',
      ],
    );
    const text = listener.replace('in-tray', 'inTray');
    const typed = await scan.scanText('parcels/src/main/java/Post.java', text);
    assert.deepEqual(
      typed.uses.map(({ name }) => name),
      ['parcels'],
    );
  });

  it('compares a default with the configured value', async () => {
    const listener = (...defaults: readonly string[]) =>
      `import org.springframework.kafka.annotation.KafkaListener;\n${defaults
        .map(
          (placeholder, index) =>
            `class P${index} { @KafkaListener(topics = "\${${placeholder}}") void on(String a) {} }\n`,
        )
        .join('')}`;
    folder.write({
      'src/main/java/Post.java': listener(
        'post.letters:letter',
        'post.parcels:parcels',
        'post.stamps:stamps',
      ),
      'src/main/resources/application.yml': 'post:\n  letters: letters\n  parcels: parcels-dev\n',
      'src/main/resources/application-prod.yml': 'post:\n  parcels: parcels\n',
    });
    const { files } = await scan.scan();
    const [program] = files.filter(({ path }) => path.endsWith('.java'));
    const configured = { name: 'letters', path: 'src/main/resources/application.yml' };
    assert.deepEqual(
      program?.names.map((name) => name.configured),
      [configured, undefined, undefined],
    );
    const typed = await scan.scanText('src/main/java/Post.java', listener('post.stamps:s', 'post.letters:l'));
    assert.deepEqual(
      typed.names.map((name) => name.configured),
      [undefined, configured],
    );
  });

  it('reports an unknown topic if the name is only known at runtime', async () => {
    folder.write({
      'outbox.ts': `${producerTs}for (const row of rows) ${sendTs('row.topic')}`,
      'send.ts': `${producerTs}const record = { topic: 'letters', messages: [] };\nproducer.send(record);\n`,
    });
    const { uses } = await scan.scan();
    assert.deepEqual(
      uses.map(({ name, path }) => `${path} ${name}`),
      ['outbox.ts ', 'send.ts letters'],
    );
  });

  it('updates the names when any of the files changes', async () => {
    const send = (topic: string) => `${producerTs}import { A, B } from './topics';\n${sendTs(topic)}`;
    folder.write({ 'send.ts': send('A'), 'topics.ts': "export const A = 'a';\nexport const B = 'b';\n" });
    assert.deepEqual(await scanNames(), ['topics.ts:1 a']);
    folder.write({ 'send.ts': send('B') });
    assert.deepEqual(await scanNames(), ['topics.ts:2 b']);
    folder.write({ 'topics.ts': "\nexport const A = 'a';\nexport const B = 'letters';\n" });
    assert.deepEqual(await scanNames(), ['topics.ts:3 letters']);
    folder.write({
      'topics.ts': "export * from './others';\n",
      'others.ts': "export const B = 'parcels';\n",
    });
    assert.deepEqual(await scanNames(), ['others.ts:1 parcels']);
    folder.write({ 'send.ts': producerTs });
    assert.deepEqual(await scanNames(), []);
  });

  it('updates the names when the entry point of a package changes', async () => {
    folder.write({
      'send.ts': `${producerTs}import { A } from '@shop/names';\n${sendTs('A')}`,
      'bus/index.ts': "export const A = 'a';\n",
      'bus/main.ts': "export const A = 'letters';\n",
      'bus/client.ts': "export const A = 'parcels';\n",
    });
    for (const [fields, expected] of [
      [{}, 'bus/index.ts:1 a'],
      [{ main: 'main.ts' }, 'bus/main.ts:1 letters'],
      [{ main: 'main.ts', exports: './client.ts' }, 'bus/client.ts:1 parcels'],
    ] as const) {
      folder.write({ 'bus/package.json': JSON.stringify({ name: '@shop/names', ...fields }) });
      assert.deepEqual(await scanNames(), [expected]);
    }
  });

  it('finds a constant in unsaved text', async () => {
    folder.write({
      'send.ts': `${producerTs}import { A } from './topics';\n${sendTs('A')}`,
      'topics.ts': "export const A = 'a';\n",
    });
    await scan.scan();
    const { names: typed } = await scan.scanText('topics.ts', "// more\nexport const A = 'letters';\n");
    assert.deepEqual(
      typed.map(({ name, line }) => `${line} ${name}`),
      ['1 letters'],
    );
  });

  it("treats NestJS patterns as topics only if Kafka is the application's only transport", async () => {
    const handler = (pattern: string) =>
      `import { EventPattern } from '@nestjs/microservices';\nclass A { @EventPattern('${pattern}') on() {} }\n`;
    const main = (transport: string) =>
      `import { Transport } from '@nestjs/microservices';\nexport const options = { transport: Transport.${transport} };\n`;
    folder.write({
      'apps/post/src/main.ts': main('KAFKA'),
      'apps/post/src/letters/a.ts': handler('letters'),
      'apps/chat/src/main.ts': main('RMQ'),
      'apps/chat/src/a.ts': handler('rooms'),
      'apps/both/src/main.ts': main('KAFKA') + main('NATS'),
      'apps/both/src/a.ts': handler('unclear'),
    });
    assert.deepEqual(await scanNames(), ['apps/post/src/letters/a.ts:2 letters']);
  });
});
