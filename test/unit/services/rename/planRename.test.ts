/** Tests the plan of a rename with the results of a real scan. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { isComplete, listSearchTerms, planRename } from '../../../../src/services/rename/planRename.ts';
import { listReplacements, type OutsideClient } from '../../../../src/services/rename/renamePlan.ts';
import { installedGrammars } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';

type Texts = Readonly<Record<string, string>>;

const newName = 'shop.parcel.event.sent.v1';
const imports = 'import org.springframework.kafka.annotation.*; import org.springframework.kafka.core.*;';
const sender = (statement: string): string =>
  `${imports}\nclass Sender { KafkaTemplate<String, String> kafka;\nvoid run(String name) {\n${statement};\n} }`;
const listener = (args: string): string =>
  `${imports}\nclass Inbox { @KafkaListener(${args}) void on(String s) {} }`;

describe('the plan of a rename', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function plan(
    otherFiles: Texts,
    newNames: Texts = { 'parcel-sent': newName },
    outsideClients: readonly OutsideClient[] = [],
  ) {
    const files = { 'send.js': producerSource('parcel-sent'), ...otherFiles };
    folder.write(files);
    const { root } = folder;
    const folders = [{ root, ...(await new FolderScan(root, installedGrammars).scan()) }];
    const renames = new Map(Object.entries(newNames));
    const allTexts = Object.entries(files).map(([path, text]) => ({
      root,
      path,
      text,
      isIgnored: path === otherFiles['.gitignore'],
    }));
    const terms = listSearchTerms({ renames, folders, texts: allTexts });
    const texts = allTexts.filter(({ text }) => terms.some((term) => text.includes(term)));
    const result = planRename({ renames, folders, texts, unsearched: [], outsideClients });
    const remaining = [
      ...result.doubtful.map(({ file, doubt }) => `${doubt.kind} ${file.path}`),
      ...result.warnings.map(({ kind, path }) => `${kind} ${path}`),
    ];
    return { ...result, remaining };
  }

  it('renames the subjects that the cluster file declares, with their references', async () => {
    const schemas = { 'parcel-sent-value': 'parcel-sent-value.avsc', 'parcel-sent-key': 'key.avsc' };
    const references = {
      '.eddy/schemas.json':
        '{ "topics": [{ "topic": "audit", "value": { "subject": "parcel-sent-value" } }] }',
      'a.kafka': 'PRODUCER\ntopic: audit\nvalue-schema: parcel-sent-value 2\n{ "id": "parcel-sent-key" }',
    };
    const listRenamed = async (files: Texts) =>
      (await plan({ ...references, ...files })).certain.map(({ file }) => file.path).join();
    assert.equal(await listRenamed({}), 'send.js');
    assert.equal(
      await listRenamed({ '.eddy/cluster.json': JSON.stringify({ schemas }) }),
      '.eddy/cluster.json,.eddy/cluster.json,.eddy/schemas.json,a.kafka,send.js',
    );
    const taken = { ...schemas, [`${newName}-value`]: 'other.avsc' };
    assert.equal(
      await listRenamed({ '.eddy/cluster.json': JSON.stringify({ schemas: taken }) }),
      '.eddy/cluster.json,send.js',
    );
  });

  it('renames several topics with their dead-letter topics, but no similar topic', async () => {
    const source = producerSource(
      'parcel-sent.DLT',
      'parcel-sent-eu',
      'parcel-sent-us',
      'parcel-sent-us.DLT',
    );
    const result = await plan({ 'a.js': source }, { 'parcel-sent': 'sent', 'parcel-sent-eu': 'eu' });
    assert.deepEqual(
      result.certain.map((edit) => edit.newName),
      ['sent.DLT', 'eu', 'sent'],
    );
    assert.deepEqual(result.remaining, []);
  });

  it('renames the label of a default test message, but not that of another topic', async () => {
    const block = (topic: string) => `PRODUCER kept-parcel-sent\ntopic: ${topic}\n{}\n###\n`;
    const { certain, doubtful } = await plan({
      'test-messages.kafka': block('parcel-sent') + block('other'),
    });
    assert.deepEqual(
      certain.filter(({ file }) => file.path.endsWith('.kafka')).map(({ line }) => line),
      [0, 1],
    );
    assert.deepEqual(
      doubtful.map(({ line }) => line),
      [4],
    );
  });

  it('adds no topicName to a Strimzi topic if Kubernetes allows the new name', async () => {
    const yaml = 'apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: parcel-sent\n';
    const { certain } = await plan({ 'topic.yaml': yaml });
    assert.deepEqual(
      listReplacements(certain).map(({ newText }) => newText),
      [newName, newName],
    );
  });

  it('does not warn about a dependency folder', async () => {
    assert.deepEqual((await plan({ 'vendor/a.go': 'package a' })).remaining, []);
  });

  it('is complete only with both ends, and without a client outside the workspace', async () => {
    assert.equal(isComplete(await plan({})), false);
    const files = { 'Inbox.java': listener('topics = "parcel-sent"') };
    assert.equal(isComplete(await plan(files)), true);
    const clients = [
      { id: 'billing', topic: 'parcel-sent' },
      { id: 'claims', topic: 'parcel-lost' },
    ];
    const { otherEnds } = await plan(files, undefined, clients);
    assert.deepEqual(
      otherEnds.map(({ clientIds }) => clientIds),
      [['billing']],
    );
  });

  const reported: readonly (readonly [title: string, kind: string, path: string, text: string])[] = [
    [
      'a case label',
      'text',
      'Router.java',
      'class R { void f(String s) { switch (s) { case "parcel-sent": } } }',
    ],
    ['a name after an escape', 'text', 'notes.txt', 'first\\nparcel-sent.'],
    ['a subject', 'partial', 'notes.txt', '/subjects/parcel-sent-value'],
    ['a custom dead-letter suffix', 'partial', 'Inbox.java', listener('topics = "parcel-sent-dlt-billing"')],
    ['a concatenation', 'built', 'Inbox.java', listener('topics = "parcel" + "-sent"')],
    ['a name that a script builds', 'built', 'init.sh', `kafka-topics.sh --create --topic \${AREA}-sent`],
    ['the pattern of a listener', 'pattern', 'Inbox.java', listener('topicPattern = "parcel-\\\\w+"')],
    ['the pattern of a connector', 'pattern', 'sink.json', '{"topics.regex":"parcel-(sent|lost)"}'],
    ['a regular expression literal', 'pattern', 'a.js', 'const topics = [/^parcel-/];'],
    ['a pattern with nested repetition', 'pattern', 'a.txt', 'topics.regex=parcel-(\\w+)+'],
    ['a prefix', 'pattern', 'a.py', 'if topic.startswith("parcel-"): pass'],
    ['an unknown topic', 'unknownTopic', 'Sender.java', sender('kafka.send(lookUp(), "x")')],
  ];
  for (const [title, kind, path, text] of reported) {
    it(`reports ${title}`, async () => {
      assert.deepEqual((await plan({ [path]: text })).remaining, [`${kind} ${path}`]);
    });
  }

  it('reports an ignored file', async () => {
    const { remaining } = await plan({ '.gitignore': '.env', '.env': 'KAFKA_TOPIC=parcel-sent' });
    assert.deepEqual(remaining, ['ignored .env']);
  });

  it('reports a file that could not be searched', () => {
    const file = { root: '/shop', path: 'dump.sql' };
    const { warnings } = planRename({
      renames: new Map([['a', 'b']]),
      folders: [],
      texts: [],
      unsearched: [file],
    });
    assert.deepEqual(warnings, [{ kind: 'unsearched', ...file }]);
  });

  it('does not report mocks, other words, or patterns that are not affected', async () => {
    const { remaining } = await plan({
      'SenderTest.java': sender('given(kafka.send(anyString(), anyString()))'),
      'notes.txt': 'parcel-sentinel\ntopics.regex=.*parcel.*\npattern=[a-z-]+\ntopics.regex=refund-.*',
    });
    assert.deepEqual(remaining, []);
  });

  const constant = {
    'Topics.java': 'class Topics {\nstatic final String SENT = "parcel-sent";\n}',
    'Sender.java': sender(
      'log.info("To {}", Topics.SENT);\nsave(Status.SENT);\nkafka.send(\nTopics.SENT, "x")',
    ),
  };

  it('changes a constant that is only a topic', async () => {
    const { certain, remaining } = await plan({
      ...constant,
      'Relay.java': 'class Relay { String target() { return Topics.SENT; } }',
    });
    assert.equal(certain.length, 2);
    assert.deepEqual(remaining, []);
  });

  const settings = [
    'app.topic=parcel-sent',
    'app.prefix=parcel',
    'app.suffix=sent',
    `app.queue=\${app.prefix}-lost`,
  ].join('\n');
  const builtNames: readonly (readonly [expression: string, remaining: readonly string[]])[] = [
    ['Topics.SENT + "-dlt"', []],
    [`"\${app.topic}.DLT"`, []],
    ['"parcel" + "-sent" + "-dlt"', ['built Inbox.java']],
    [`"\${app.prefix}-sent"`, ['built Inbox.java']],
    [`"\${app.prefix}-\${app.suffix}"`, ['built Inbox.java']],
    ['Topics.SENT + "-audit"', ['dependent Inbox.java']],
    [`"\${app.topic}-audit"`, ['dependent Inbox.java']],
  ];
  for (const [expression, expected] of builtNames) {
    it(`${expected.length === 0 ? 'accepts' : 'reports'} a listener of ${expression}`, async () => {
      const { remaining } = await plan({
        ...constant,
        'application.properties': settings,
        'Main.java': listener(`topics = "\${app.topic}"`),
        'Inbox.java': listener(`topics = ${expression}`),
      });
      assert.deepEqual(remaining, expected);
    });
  }

  it('reports a setting that builds the name from another setting', async () => {
    const { remaining } = await plan({
      'application.properties': `app.prefix=parcel\napp.input=\${app.prefix}-sent`,
      'Inbox.java': listener(`topics = "\${app.input}"`),
    });
    assert.deepEqual(remaining, ['built application.properties']);
  });

  const otherUses = {
    table: '@Table(name = Topics.SENT) class Row {}',
    group: listener('topics = Topics.SENT, groupId = Topics.SENT'),
    cache: 'import static shop.Topics.SENT;\n@Cacheable(SENT) class Row {}',
  };
  for (const [title, text] of Object.entries(otherUses)) {
    it(`has no certain edit if the constant also names a ${title}`, async () => {
      const { certain, remaining } = await plan({ ...constant, 'Other.java': text });
      assert.deepEqual(certain, []);
      assert.deepEqual(remaining, ['sharedConstant Topics.java', 'sharedConstant send.js']);
    });
  }
});
