/** Tests the report of a published type for which a listener has no handler. */
import assert from 'node:assert/strict';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../analysis/workspace/testFolder.ts';

const topic = 'shop.order.event.changed.v1';
const json = 'org.springframework.kafka.support.serializer.Json';

describe('unhandled types', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function lint({ handler = '', setting = '', parent = '', sourceSet = 'main' }) {
    folder.write({
      'pom.xml': '<project/>',
      'src/main/resources/application.properties': [
        `spring.kafka.producer.value-serializer=${json}Serializer`,
        `spring.kafka.consumer.value-deserializer=${json}Deserializer`,
        'spring.kafka.consumer.properties.spring.json.trusted.packages=*',
        setting,
      ].join('\n'),
      'src/main/java/shop/Paid.java': `package shop; class Paid ${parent} { public int sum; }`,
      'src/main/java/shop/Lost.java': 'package shop; class Lost { public int days; }',
      'src/main/java/shop/Inbox.java': `package shop; import org.springframework.kafka.annotation.*;
        @KafkaListener(topics = "${topic}")
        class Inbox { @KafkaHandler void on(Paid paid) {}\n${handler} }`,
      [`src/${sourceSet}/java/shop/Sender.java`]: `package shop; import org.springframework.kafka.core.*;
        class Sender { KafkaTemplate<String, Object> kafka;
        void send(Lost lost) { kafka.send("${topic}", lost); } }`,
    });
    const notes: string[] = [];
    const code = await runLintCommand(['--fail-on=hint', folder.root], scannerInThisThread, '1.2.3', {
      writeOutput: (text) => assert.doesNotMatch(text, /KafkaHandler/),
      writeError: (text) => notes.push(text),
    });
    return { code, stderr: notes.join('') };
  }

  it('names the listener and the publisher, and keeps the exit code', async () => {
    const { code, stderr } = await lint({});
    assert.match(stderr, /Inbox\.java:2: this listener fails on Lost, which .*Sender\.java:3 publishes/);
    assert.equal(code, 0);
  });

  const accepted = {
    'a handled type': { handler: '@KafkaHandler void on(Lost lost) {}' },
    'a default handler': { handler: '@KafkaHandler(isDefault = true) void on(Object other) {}' },
    'a superclass of a handled type': { parent: 'extends Lost' },
    'a publisher in a test': { sourceSet: 'test' },
    'a mapped type': {
      setting: 'spring.kafka.consumer.properties.spring.json.type.mapping=shop.Lost:shop.Paid',
    },
    'a message without a type header': {
      setting: 'spring.kafka.producer.properties.spring.json.add.type.headers=false',
    },
  };
  for (const [title, options] of Object.entries(accepted))
    it(`accepts ${title}`, async () => assert.doesNotMatch((await lint(options)).stderr, /KafkaHandler/));
});
