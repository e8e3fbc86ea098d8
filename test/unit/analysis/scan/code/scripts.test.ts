/** Tests edge cases in TypeScript, Python, Ruby and PHP, and that the analysis always terminates. */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../../src/analysis/workspace/analysis/findNamesInFile.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';

async function findOccurrences(path: string, text: string) {
  return (await findNamesInFile(installedGrammars, { path, text, topicProperties: new Set() })).names;
}

async function findNames(path: string, text: string): Promise<readonly string[]> {
  return (await findOccurrences(path, text)).map(({ name }) => name);
}

interface Sample {
  readonly path: string;
  /** The start of the file: the import, and a client named `producer`. */
  readonly header: string;
  readonly send: (topic: string) => string;
}

const samples: readonly Sample[] = [
  {
    path: 'a.ts',
    header: "import { Kafka } from 'kafkajs';\nconst producer = new Kafka({ brokers: [] }).producer();\n",
    send: (topic) => `producer.send({ topic: ${topic}, messages: [] });\n`,
  },
  {
    path: 'a.py',
    header: 'from kafka import KafkaProducer\nproducer = KafkaProducer()\n',
    send: (topic) => `producer.send(${topic}, b"x")\n`,
  },
  {
    path: 'a.rb',
    header: "require 'kafka'\nproducer = Kafka.new([]).producer\n",
    send: (topic) => `producer.produce('x', topic: ${topic})\n`,
  },
  {
    path: 'a.php',
    header: '<?php\nuse RdKafka\\Producer;\n$producer = new Producer();\n',
    send: (topic) => `$producer->newTopic(${topic});\n`,
  },
];

for (const { path, header, send } of samples) {
  describe(`topic names in ${path}`, () => {
    const variable = path === 'a.php' ? '$topic' : 'topic';
    const end = path === 'a.py' || path === 'a.rb' ? '\n' : ';\n';

    it('finds a name that is used twice only once, at its literal', async () => {
      const text = `${header}${variable} = 'orders'${end}${send(variable)}${send(variable)}`;
      const found = await findOccurrences(path, text);
      assert.deepEqual(
        found.map(({ start }) => start),
        [text.indexOf("'orders'") + 1],
      );
    });

    it('counts offsets in UTF-16 code units, also with CRLF line endings', async () => {
      const text = `${header}${variable} = 'größe-😀'${end}${send(variable)}${send("'after'")}`.replaceAll(
        '\n',
        '\r\n',
      );
      const found = await findOccurrences(path, text);
      assert.deepEqual(
        found.map(({ start, end: to }) => text.slice(start, to)),
        ['größe-😀', 'after'],
      );
    });

    it('finds nothing without the Kafka import', async () => {
      const text = `${header.replace(/kafka/gi, 'mail')}# kafka\n${send("'orders'")}`;
      assert.deepEqual(await findNames(path, text), []);
    });

    it('terminates on circular assignments', async () => {
      const other = path === 'a.php' ? '$other' : 'other';
      const text = `${header}${variable} = ${other}${end}${other} = ${variable}${end}${send(variable)}`;
      assert.deepEqual(await findNames(path, text), []);
    });

    it('handles source text that is truncated at any position', async () => {
      const text = `${header}${variable} = 'orders'${end}${send(variable)}`;
      for (let length = 0; length <= text.length; length += 1) {
        const found = await findNames(path, text.slice(0, length));
        assert.ok(found.length <= 1, `${found} after ${length} characters`);
      }
    });

    it('handles deeply nested expressions', async () => {
      for (const [open, close] of [
        ['(', ')'],
        ['[', ']'],
      ] as const) {
        const nested = `${open.repeat(3000)}'orders'${close.repeat(3000)}`;
        const found = await findNames(path, `${header}${send(nested)}${send("'after'")}`);
        assert.ok(found.includes('after') || found.length === 0);
      }
      const sum = Array.from({ length: 3000 }, () => "'a'").join(path === 'a.php' ? ' . ' : ' + ');
      assert.ok((await findNames(path, `${header}${send(sum)}`)).length <= 1);
    });
  });
}

describe('topic names in TypeScript', () => {
  const opening = samples[0]?.header ?? '';
  const names = (text: string) => findNames('a.ts', opening + text);

  it('resolves a parameter from calls of its own function, not of others with the same name', async () => {
    const text = `class Bus { send(topic: string) { return producer.send({ topic, messages: [] }); } }
      response.send('hello'); new Bus().send('orders');`;
    assert.deepEqual(await names(text), ['orders']);
  });

  it('resolves the result of a helper from the arguments of each call', async () => {
    const text = `const env = (name: string, fallback: string) => process.env[name] ?? fallback;
      const brokers = env('BROKERS', 'localhost:9092');
      producer.send({ topic: env('TOPIC', 'orders'), messages: [] });`;
    assert.deepEqual(await names(text), ['orders']);
  });

  it('terminates on mutually recursive helpers', async () => {
    const body = (name: string) => `{ return c ? ${name}(x) : d ? ${name}(x + 'a') : ${name}('b' + x); }`;
    const functions = Array.from({ length: 30 }, (_, i) => `function f${i}(x) ${body(`f${(i + 1) % 30}`)}`);
    assert.ok(
      Array.isArray(await names(`${functions.join('\n')}\nproducer.send({ topic: f0('a'), messages: [] });`)),
    );
  });

  it('treats an argument as a fallback only if a key precedes it', async () => {
    const text = `producer.send({ topic: propertyOf(block, 'topic'), messages: [] });
      producer.send({ topic: config.get('kafka.topic', 'orders'), messages: [] });`;
    assert.deepEqual(await names(text), ['orders']);
  });

  it('ignores a literal with escape sequences', async () => {
    assert.deepEqual(await names("producer.send({ topic: 'a\\tb', messages: [] });"), []);
  });

  it('ignores similar calls of other brokers in a file that uses Kafka', async () => {
    const text = `import { connect } from 'amqplib'; import { Client } from 'pulsar-client';
      const producer2 = connect('x').createChannel(); producer2.publish('exchange', 'key');
      const pulsarProducer = new Client({}).createProducer({ topic: 'pulsar', messages: [] });
      pulsarProducer.send({ topic: 'pulsar', messages: [] });`;
    assert.deepEqual(await names(text), []);
  });
});

describe('topic names in Python', () => {
  it('finds the default of an argparse option', async () => {
    const text = `from kafka import KafkaProducer
parser.add_argument('--topic', default='orders')
parser.add_argument('--group', default='readers')
args = parser.parse_args()
KafkaProducer().send(args.topic)
`;
    assert.deepEqual(await findNames('a.py', text), ['orders']);
  });

  it('terminates on a list that is appended to itself', async () => {
    const text = `from kafka import KafkaConsumer
topics = ['a']
topics = topics + ['b']
consumer = KafkaConsumer(*topics)
`;
    assert.deepEqual(await findNames('a.py', text), ['a', 'b']);
  });
});
