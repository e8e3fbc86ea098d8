/** Tests what `eddy rename` reports about other repositories, second meanings and one-word names. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';
import { renameIn } from './renameIn.ts';

const newName = 'library.loan.event.checked_out.v1';
const listener = `import org.springframework.kafka.annotation.KafkaListener;
class Inbox { @KafkaListener(topics = "loans") void on(String text) {} }`;
const bothEnds = { 'Inbox.java': listener, 'send.js': producerSource('loans') };
const resource = 'apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: loans\n';

describe('the report of eddy rename', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());
  const read = (path: string): string => readFileSync(join(folder.root, path), 'utf8');

  function rename(files: Readonly<Record<string, string>>, isTerminal = false) {
    folder.write(files);
    return renameIn(folder.root, ['loans', newName, '--yes'], isTerminal);
  }

  const oneEnd = {
    publisher: {
      'Inbox.java': listener,
      'send.test.js': producerSource('loans'),
      'try.kafka': 'PRODUCER a\ntopic: loans\nx\n',
    },
    reader: { 'send.js': producerSource('loans') },
    'publisher or reader': { 'topics.yaml': resource },
  };
  for (const [missing, files] of Object.entries(oneEnd)) {
    it(`has the command for other repositories if the application has no ${missing}`, async () => {
      const { code, notes } = await rename(files);
      assert.equal(code, 0);
      assert.match(notes.join(), new RegExp(`no ${missing}.*\n  eddy rename loans ${newName}$`));
    });
  }

  const stream = "CREATE STREAM lent (id INT) WITH (KAFKA_TOPIC='loans');\n";
  const query = "create or replace table lent with (kafka_topic = 'loans')\nas select * from books;\n";
  const sink = '{"connector.class": "io.acme.JdbcSinkConnector", "topics": "books,loans"}';
  const source = '{"connector.class": "FileStreamSource", "topic": "loans"}';
  const pipelines: readonly (readonly [title: string, path: string, text: string, missing?: string])[] = [
    ['a sink connector', 'connect.json', sink, 'publisher'],
    ['a source connector', 'connect.json', source, 'reader'],
    ['both connectors', 'connect.json', `[${source},\n${sink}]`],
    ['a connector of a test', 'test/connect.json', sink, 'publisher or reader'],
    ['a sink of a longer name', 'connect.json', sink.replace('loans', 'loans-dlt-eu'), 'publisher or reader'],
    ['a ksqlDB stream', 'a.ksql', `${stream}CREATE TABLE late AS SELECT * FROM lent;`, 'publisher'],
    ['a stream with sample rows', 'a.ksql', `${stream}INSERT INTO lent VALUES (1);`, 'publisher'],
    ['a stream that a query fills', 'a.ksql', `${stream}INSERT INTO lent SELECT * FROM lent_eu;`, 'reader'],
    ['the result of a query', 'a.sql', `${query}-- SELECT * FROM lent;`, 'reader'],
    ['a result that another query reads', 'a.sql', `CREATE TABLE late AS SELECT * FROM LENT;\n${query}`],
    ['a documented stream', 'README.md', `\`\`\`sql\n${stream}\`\`\``, 'publisher or reader'],
  ];
  for (const [title, path, text, missing] of pipelines) {
    it(`finds the ends of ${title}`, async () => {
      const { notes } = await rename({ 'topics.yaml': resource, [path]: text });
      assert.equal(/no ([a-z ]+) found here/.exec(notes.join())?.[1], missing);
    });
  }

  it('has no warning if both ends are here', async () => {
    assert.deepEqual((await rename(bothEnds)).notes, []);
  });

  it('has no warning if only a test changes to a topic of the application', async () => {
    const { notes } = await rename({ 'a.test.js': producerSource('loans'), 'a.js': producerSource(newName) });
    assert.doesNotMatch(notes.join(), /repository/);
  });

  it('does not claim that nothing remains if an end is missing', async () => {
    assert.doesNotMatch((await rename({ 'topics.yaml': resource })).stdout, /No other place/);
    assert.match((await rename(bothEnds)).stdout, /No other place/);
  });

  it('does not claim that nothing remains if a key remains', async () => {
    const { code, stdout } = await rename({ ...bothEnds, 'routes.js': 'use({ loans: onLoan });' });
    assert.equal(code, 0);
    assert.doesNotMatch(stdout, /No other place/);
  });

  it('quotes the name in a suggested command', async () => {
    folder.write({ 'a.kafka': 'PRODUCER a\ntopic: 도서 대출\nx\n' });
    assert.match((await renameIn(folder.root, ['--all'])).notes.join(), /eddy rename '도서 대출' NEW/);
  });

  it('lists exact keys and enum constants, without editing them or changing the exit code', async () => {
    const files = {
      'Channel.cs': 'enum Channel\n{ fines = 1, loans = 2 }',
      'Channel.java': 'enum Channel { fines("}"),\n  loans(""); }',
      'Channel.kt': 'enum class Channel(val size: Int = 1) {\n  loans\n}',
      'Upper.java': 'enum Upper { FINES,\n  LOANS }',
      'assigned.js': 'const routes = {};\nroutes.loans = onLoan;',
      'channel.py': 'class Channel(StrEnum):\n    loans = auto()',
      'method.ts': 'export default { fines() {},\n  async loans(event) {} };',
      'routes.groovy': 'def routes =\n  [loans: onLoan]',
      'routes.py': 'routes = dict(\n    loans=on_loan)',
      'short.js': 'register({\n  fines, loans });',
      'value.ts': 'const routes: Routes = {\n  loans: onLoan };\nconst sizes = { loans: 1 };',
    };
    const { code, notes } = await rename({ ...bothEnds, ...files });
    const places = notes.map((note) => note.split(': A key or constant')[0]);
    assert.deepEqual([code, places], [0, Object.keys(files).map((path) => `${path}:2`)]);
    assert.deepEqual(Object.keys(files).map(read), Object.values(files));
  });

  const constants = {
    'an enum constant': "enum Topic { loans = 'loans' }",
    'an object key': "const Topic = { loans: 'loans' };",
  };
  for (const [kind, declaration] of Object.entries(constants)) {
    it(`omits ${kind} whose value is renamed`, async () => {
      const source = `${producerSource()}${declaration}\nproducer.send({ topic: Topic.loans, messages: [] });`;
      const { notes } = await rename({ ...bothEnds, 'topic.ts': source });
      assert.deepEqual(notes, []);
      assert.ok(read('topic.ts').includes(newName));
    });
  }

  it('lists a key whose equal value is not a topic', async () => {
    const { notes } = await rename({ ...bothEnds, 'tables.js': "const tables = { loans: 'loans' };" });
    assert.match(notes.join(), /tables\.js:1: A key or constant/);
  });

  it('omits variables, parameters and types with the name', async () => {
    const { notes } = await rename({
      ...bothEnds,
      'Page.java': 'enum Size { A; void f() { g(a, loans, b);\n loans = 1; } }',
      'Topic.java': 'enum Topic { LOANS("loans") }',
      'sizes.js': 'const sizes = { LOANS: 1 };',
      'page.py': 'class Size(Enum):\n    a = 1\nloans = 1\ndef f():\n    loans = g(loans=1)',
      'page.tsx': `import a, { loans } from 'a';
type A = { loans: Loan[] };
interface B { loans: Loan[] }
function f(id: string, loans: Loan[]) { const { loans } = g(); this.loans = []; }
const Page = ({ loans }) => <List items={loans} />;`,
    });
    assert.deepEqual(notes, []);
  });

  it('shortens a long list of keys on a terminal, and starts with the likely ones', async () => {
    const paths = [...'abcdefg', 'handlers'].map((name) => `${name}.js`);
    const files = { ...bothEnds, ...Object.fromEntries(paths.map((path) => [path, 'use({ loans: x });'])) };
    assert.match(
      (await rename(files, true)).notes.join('\n'),
      /^handlers.js(?:.*\n){5}more keys or constants: 3/,
    );
    assert.equal((await rename(files)).notes.length, paths.length);
  });

  it('names a source file that it cannot decode', async () => {
    const { notes } = await rename({ ...bothEnds, 'zero.js': `${producerSource('loans')}split('\0');` });
    assert.deepEqual(notes, ['zero.js: Eddy could not search it.']);
  });

  const workerSettings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    properties: { 'worker.properties': 'status.storage.topic = sync_state' },
    'an environment file': { '.env': 'CONNECT_CONFIG_STORAGE_TOPIC="sync_state"' },
    'short keys': { '.env': 'MSK_CONNECT_OFFSETS_TOPIC=positions\nMSK_CONNECT_STATUS_TOPIC=sync_state' },
    'a default value': { 'compose.yaml': `environment:\n  - OFFSET_STORAGE_TOPIC=\${STATE:-sync_state}` },
    'a variable in another file': {
      'compose.yaml': `environment:\n  OFFSET_STORAGE_TOPIC: \${KAFKA_STATE_TOPIC}`,
      '.env': 'KAFKA_STATE_TOPIC=sync_state',
    },
    Kubernetes: { 'pod.yaml': 'env:\n  - name: OFFSET_STORAGE_TOPIC\n    value: sync_state' },
    Strimzi: { 'worker.yaml': 'kind: KafkaConnect\nspec:\n  configStorageTopic: sync_state' },
    'nested YAML': { 'application.yml': 'kafka:\n  offset:\n    storage:\n      topic: sync_state' },
    JSON: { 'source.json': '{"schema.history.internal.kafka.topic": "sync_state"}' },
    'a script': { 'run.sh': 'STATE=sync_state\ndocker run -e STATUS_STORAGE_TOPIC=$STATE debezium/connect' },
    'a Dockerfile': { Dockerfile: 'ENV OFFSET_STORAGE_TOPIC sync_state' },
    Java: {
      'Worker.java': `import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
class Worker { String STATE = "sync_state"; void f() { p.put(DistributedConfig.CONFIG_TOPIC_CONFIG, STATE); } }`,
    },
  };
  for (const [notation, files] of Object.entries(workerSettings)) {
    it(`keeps a storage topic of Kafka Connect in ${notation}`, async () => {
      const creation = ['sync_state', 'loan_returned'].map((name) => `kafka-topics --create --topic ${name}`);
      folder.write({
        ...files,
        'app.env': 'LOAN_HISTORY_KAFKA_TOPIC=loan_returned',
        'create.sh': creation.join('\n'),
      });
      const { stdout, notes } = await renameIn(folder.root, ['--all', '--service', 'library']);
      assert.match(stdout, /loan_returned →/);
      assert.doesNotMatch(stdout + notes.join(), /sync_state/);
    });
  }

  it("renames an application's topic for the status of a connection", async () => {
    folder.write({
      '.env': 'KIOSK_CONNECT_STATUS_TOPIC=kiosk_online',
      'send.js': producerSource('kiosk_online'),
    });
    assert.match((await renameIn(folder.root, ['--all', '--service', 'library'])).stdout, /kiosk_online →/);
  });

  it('renames a topic whose name is only the prefix of a storage topic', async () => {
    folder.write({
      'run.sh': `APP=loan_returned\nOFFSET_STORAGE_TOPIC=\${APP}_offsets\nCONFIG_STORAGE_TOPIC=\${ID:-loan_returned}-configs`,
      'send.js': producerSource('loan_returned'),
    });
    assert.match((await renameIn(folder.root, ['--all', '--service', 'library'])).stdout, /loan_returned →/);
  });

  it('names --service only for a guessed word', async () => {
    folder.write({ 'package.json': '{"name":"library"}', 'send.js': producerSource('loan-returned') });
    const readNotes = async (...args: string[]) => (await renameIn(folder.root, args)).notes.join();
    assert.match(await readNotes('--all'), /"library" is a guess.*--service/);
    assert.doesNotMatch(await readNotes('--all', '--service', 'library'), /guess/);
    assert.doesNotMatch(await readNotes('loan-returned', newName), /guess/);
    folder.write({ 'other.js': producerSource(newName) });
    assert.doesNotMatch(await readNotes('--all'), /guess/);
  });

  it('lists the topic in a migration, and does not edit it', async () => {
    const sql = "CREATE TABLE outbox (id bigint, topic varchar(99) DEFAULT 'loans');\nDROP TABLE loans;";
    const { stdout } = await rename({ ...bothEnds, 'db/V1_2__outbox.sql': sql });
    assert.equal(read('db/V1_2__outbox.sql'), sql);
    assert.match(stdout, /yourself:\ndb\/V1_2__outbox.sql:1: .*migration.*\n\n/);
  });

  for (const lineEnding of ['\n', '\r\n']) {
    it(`adds topicName to Strimzi topics whose lines end in ${JSON.stringify(lineEnding)}`, async () => {
      const yaml = `${resource}spec: # small\n    partitions: 1\n---\n`
        .repeat(2)
        .replaceAll('\n', lineEnding);
      const { code, stdout } = await rename({ 'topics.yaml': yaml });
      const expected = yaml
        .replaceAll('loans', 'library.loan.event.checked-out.v1')
        .replaceAll('small', `small${lineEnding}    topicName: "${newName}"`);
      assert.deepEqual([code, read('topics.yaml')], [0, expected]);
      assert.deepEqual(stdout.match(/(?<=^@@ ).*(?= @@)/gm), ['-4 +4', '-5 +5,2', '-11 +12', '-12 +13,2']);
    });
  }

  it('adds a missing spec, and lists a resource that it cannot extend', async () => {
    const inline = `${resource}spec: { partitions: 1 }\n`;
    const { stdout } = await rename({ 'a.yaml': resource, 'b.yaml': inline });
    assert.ok(read('a.yaml').includes(`\nspec:\n  topicName: "${newName}"\n`));
    assert.equal(read('b.yaml'), inline);
    assert.match(stdout, /b.yaml:4: Kubernetes/);
  });

  it('warns about a sink connector and a file name, without changing the exit code', async () => {
    const config = { 'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector', topics: 'loans' };
    const { code, notes } = await rename({
      ...bothEnds,
      'sink.json': JSON.stringify({ config }),
      'loans-value.avsc': '"string"',
      'loans.js': '',
    });
    assert.equal(code, 0);
    assert.match(notes.join('\n'), /^sink.json:1: .*table.*\nloans-value.avsc: .*$/);
  });

  it('omits identifiers, packages and parts of words', async () => {
    const { code, stdout } = await rename({
      ...bothEnds,
      'Page.java': `package library.loans;\nclass Page { char c = '"'; int[] loans; String s = ""; }`,
      'page.ts': "import { loans_total } from './loans';",
      'wait.sh': `echo "after \${LIMIT}s"`,
    });
    assert.equal(code, 0, stdout);
  });

  const hiddenUses = {
    'db/V2__json.sql': `INSERT INTO routes VALUES ('{"target":"loans"}');`,
    'db/V3__list.sql': "UPDATE routes SET targets = 'fines,loans';",
    'db/V4__mysql.sql': 'UPDATE routes SET target = "loans";',
    'db/changelog/routes.xml': '<column name="target">loans</column>',
    'arrow.js': 'const isLoan = (name) => /^loans$/.test(name);',
    'return.js': 'function isLoan(name) { return /^loans$/.test(name); }',
    'dispatch.js':
      'const handlers = { loans: onLoan };\nconst handle = (batch) => handlers[batch.topic](batch);',
  };
  for (const [path, text] of Object.entries(hiddenUses)) {
    it(`lists the remaining use in ${path}`, async () => {
      const { code, stdout } = await rename({ ...bothEnds, [path]: text });
      assert.ok(stdout.includes(`yourself:\n${path}:1: `), stdout);
      assert.deepEqual([code, read(path)], [1, text]);
    });
  }

  it('omits the tables and comments of a migration, and the keys of other objects', async () => {
    const { code, stdout } = await rename({
      ...bothEnds,
      'db/V5__tables.sql': `-- The topic 'loans'\nSELECT 'a' FROM loans;\nDROP TABLE "loans";`,
      'db/changelog/tables.xml': '<dropTable tableName="loans"/>',
      'state.js': 'const state = { loans: [] };',
    });
    assert.equal(code, 0, stdout);
  });

  it('lists an enum constant that supplies the name', async () => {
    const { stdout } = await rename({
      'Inbox.java': listener,
      'Outbox.java': `import org.springframework.kafka.core.KafkaTemplate;
enum Channel { loans }
class Outbox { KafkaTemplate<String, String> kafka; void send() { kafka.send(Channel.loans.name(), ""); } }`,
    });
    assert.match(stdout, /yourself:\nOutbox.java:/);
  });

  it('lists values first, and summarizes prose only on a terminal', async () => {
    const files = {
      ...bothEnds,
      'A.java': '// Counts loans.\n/* The\n loans */\nclass A { String s = """\n all loans here\n"""; }',
      'b.yml': 'input: loans',
    };
    const listPlaces = async (isTerminal: boolean) =>
      (await rename(files, isTerminal)).stdout.match(/^\S+:\d+/gm);
    assert.deepEqual(await listPlaces(false), ['b.yml:1', 'A.java:5', 'A.java:1', 'A.java:3']);
    assert.deepEqual(await listPlaces(true), ['b.yml:1', 'A.java:5', 'A.java:1']);
  });

  it('describes a line by its exact match, even if a longer name is first', async () => {
    const { stdout } = await rename({ 'a.md': 'The group all-loans reads loans.' });
    assert.match(stdout, /a.md:1: same text/);
  });

  it('lists a documented command before other values', async () => {
    const { stdout } = await rename({ 'a.yml': 'input: loans', 'b.md': 'Add `--topic loans` to it.' });
    assert.match(stdout, /yourself:\nb.md:1/);
  });

  const globalIgnores = {
    'the default file': { 'home/git/ignore': '*.private.sh' },
    'core.excludesFile': {
      'home/config': '[include]\n\tpath = more',
      'home/more': '[core]\n\texcludesFile = "my ignores" # private',
      'my ignores': '*.private.sh',
    },
  };
  for (const [title, files] of Object.entries(globalIgnores)) {
    it(`has no text of a file that Git ignores globally through ${title}`, async () => {
      const { env } = process;
      const home = join(folder.root, 'home');
      process.env = { ...env, XDG_CONFIG_HOME: home, GIT_CONFIG_GLOBAL: join(home, 'config') };
      try {
        const { stdout } = await rename({
          ...files,
          '.git/HEAD': '',
          'a.private.sh': 'kcat -t loans # hunter2',
        });
        assert.match(stdout, /a.private.sh:1: in an ignored file/);
        assert.doesNotMatch(stdout, /hunter2/);
      } finally {
        process.env = env;
      }
    });
  }
});
