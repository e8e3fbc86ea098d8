/** Strings that look like topic names but are not, each next to the similar case in which they are. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { installedGrammars } from '../workspace/analysis/installedGrammars.ts';
import { scanArrows } from '../workspace/arrows.ts';
import { producerSource, TestFolder } from '../workspace/testFolder.ts';

describe('the precision of a scan', () => {
  const folder = new TestFolder();
  let scan: FolderScan;
  beforeEach(() => {
    folder.create();
    scan = new FolderScan(folder.root, installedGrammars);
  });
  afterEach(() => folder.remove());

  /** Returns `PATH NAME` for each name, and checks that the map has no other topics. */
  async function findNames(files: Readonly<Record<string, string>>): Promise<readonly string[]> {
    folder.write(files);
    const result = await scan.scan();
    const known = new Set(['', ...result.files.flatMap(({ names }) => names.map(({ name }) => name))]);
    assert.deepEqual(
      result.uses.filter(({ name }) => !known.has(name)),
      [],
    );
    return result.files.flatMap(({ path, names }) => names.map(({ name }) => `${path} ${name}`)).sort();
  }

  describe('a literal after the word "topic"', () => {
    const till = { 'till/package.json': '{}', 'till/send.ts': producerSource('billing', 'card-lost') };
    const tillNames = ['till/send.ts billing', 'till/send.ts card-lost'];

    it('counts in the service that uses Kafka', async () => {
      const names = await findNames({ ...till, 'till/names.ts': "const TOPIC = 'billing';" });
      assert.deepEqual(names, ['till/names.ts billing', ...tillNames]);
    });

    it('counts in a service without Kafka only if it has several words', async () => {
      const names = await findNames({
        ...till,
        'site/package.json': '{}',
        'site/form.ts': "const first = { topic: 'billing' };\nconst TOPIC = 'card-lost';",
      });
      assert.deepEqual(names, ['site/form.ts card-lost', ...tillNames]);
    });

    it('does not count as the subject of an article', async () => {
      const faq = "export default [{\n  question: 'Who blocks my card?',\n  topic: 'card-lost',\n}];";
      assert.deepEqual(await findNames({ ...till, 'till/faq.ts': faq }), tillNames);
    });

    it('does not count in a file that uses only Redis', async () => {
      const live = `import Redis from 'ioredis';${'\n'.repeat(300)}const topic = 'card-lost';\nclient.publish(topic, '');`;
      assert.deepEqual(await findNames({ ...till, 'till/live.ts': live }), tillNames);
    });
  });

  describe('a destination of Spring Cloud Stream', () => {
    const path = 'mail/src/main/resources/application.properties';
    const binding = 'spring.cloud.stream.bindings.send-in-0.destination=letters\n';
    const pom = (artifact: string) => `<dependency><artifactId>${artifact}</artifactId></dependency>`;
    const rabbit = pom('spring-cloud-starter-stream-rabbit');

    it('follows the binder in the build file, also after that file changes', async () => {
      assert.deepEqual(await findNames({ [path]: binding, 'mail/pom.xml': rabbit }), []);
      assert.deepEqual((await scan.scanText(path, binding)).names, []);
      const both = rabbit + pom('spring-cloud-stream-binder-kafka');
      assert.deepEqual(await findNames({ 'mail/pom.xml': both }), [`${path} letters`]);
    });

    it('inherits the binder of a parent module, but not of a sibling', async () => {
      const files = { [path]: binding, 'mail/pom.xml': '', 'fax/pom.xml': rabbit };
      assert.deepEqual(await findNames(files), [`${path} letters`]);
      assert.deepEqual(await findNames({ 'pom.xml': rabbit }), []);
    });

    it('counts if the configuration selects Kafka', async () => {
      const text = `${binding}spring.cloud.stream.kafka.binder.brokers=localhost\n`;
      assert.deepEqual(await findNames({ [path]: text, 'mail/pom.xml': rabbit }), [`${path} letters`]);
    });
  });

  it("skips node-config's mapping to environment variables", async () => {
    const names = await findNames({
      'config/default.json': '{ "kafka": { "topic": "rides" } }',
      'config/custom-environment-variables.json': '{ "kafka": { "topic": "RIDES_TOPIC" } }',
    });
    assert.deepEqual(names, ['config/default.json rides']);
  });

  it('skips the labels of a Kafka metric', async () => {
    const names = await findNames({
      'samples.yml': 'kafka_log_size:\n  - value: 7\n    labels:\n      topic: sample-one\n',
      'metrics.json': '{ "kafka.lag": { "tags": { "topic": "sample-two" } } }',
      'app.yml': 'kafka:\n  topics:\n    labels:\n      topic: label-printed\n',
    });
    assert.deepEqual(names, ['app.yml label-printed']);
  });

  describe('an invalid name', () => {
    const bus = {
      'bus.ts': `${producerSource()}export function emit(topic: string) { producer.send({ topic, messages: [] }); }`,
    };
    const calls = "import { emit } from './bus';\nemit('no good');\nemit('fine');";

    it("is skipped if a test passes it to the project's code", async () => {
      assert.deepEqual(await findNames({ ...bus, 'bus.test.ts': calls }), ['bus.test.ts fine']);
    });

    it('is skipped if a test expects Kafka to reject it', async () => {
      const test = `${producerSource()}await assert.rejects(producer.send({ topic: 'no good', messages: [] }));`;
      assert.deepEqual(await findNames({ 'send.test.ts': test }), []);
    });

    it('counts in production code, and in a test that expects Kafka to accept it', async () => {
      const names = await findNames({ ...bus, 'main.ts': calls, 'send.test.ts': producerSource('a:b') });
      assert.deepEqual(names, ['main.ts fine', 'main.ts no good', 'send.test.ts a:b']);
    });
  });

  describe('a map in a @ConfigurationProperties class', () => {
    const project = (topic: string) => ({
      'Post.java':
        '@ConfigurationProperties("post") class Post { Map<String, String> byKind; Map<String, Box> boxes; }',
      'Sender.java': `import org.springframework.kafka.core.KafkaTemplate;
        class Sender { KafkaTemplate<String, String> template; Post post;
          void send(String kind) { template.send(${topic}, ""); } }`,
      'application.yml':
        'post:\n  sender: office\n  by-kind:\n    small: letters\n    large: parcels\n' +
        '  boxes:\n    red:\n      target: urgent\n      owner: anna\n',
    });
    const lookups = [
      ['post.getByKind().get(kind)', ['writes letters', 'writes parcels']],
      ['post.getByKind().get("small")', ['writes letters']],
      ['post.getByKind().get(Library.SOME_KEY)', []],
      ['post.getByKind().values().stream().findFirst().orElseThrow()', ['writes letters', 'writes parcels']],
      ['post.getBoxes().get(kind).getTarget()', ['writes urgent']],
    ] as const;
    for (const [topic, arrows] of lookups)
      it(`resolves ${topic}`, async () => assert.deepEqual(await scanArrows(project(topic)), arrows));

    it("resolves Kotlin's index operator", async () => {
      const arrows = await scanArrows({
        'Post.kt': '@ConfigurationProperties("post")\nclass Post(val byKind: Map<String, String>)\n',
        'Sender.kt': `import org.springframework.kafka.core.KafkaTemplate
          class Sender(val template: KafkaTemplate<String, String>, val post: Post) {
            fun send(kind: String) { template.send(post.byKind[kind]!!, "") }
          }\n`,
        'application.properties': 'post.by-kind[Small]=letters\npost.by-kind.very.large=parcels\n',
      });
      assert.deepEqual(arrows, ['writes letters', 'writes parcels']);
    });
  });
});
