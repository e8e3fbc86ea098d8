/** Tests the prompts of `eddy init`, and the next steps that it prints. */

import assert from 'node:assert/strict';
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { buildWorkspaceModel, emptyModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { initFolder } from '../../../../src/cli/init/initCommand.ts';
import { parseClusterFile } from '../../../../src/services/project/parseClusterFile.ts';
import { installedGrammars } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { declareTopic } from '../../analysis/workspace/declareTopic.ts';
import { oneBroker, useTemporaryProjects } from '../../services/project/compose/temporaryProject.ts';

const withApp = `${oneBroker}  app: { image: shop }\n`;
const reply = (text: string) => ({
  input: new PassThrough().end(text),
  output: new PassThrough({ encoding: 'utf8' }),
});
const readTopics = (root: string) =>
  parseClusterFile(readFileSync(join(root, '.eddy/cluster.json'), 'utf8')).content?.topics;

describe('the prompts and output of eddy init', () => {
  const createProject = useTemporaryProjects();
  const twoFiles = { 'a.prod.yml': withApp, 'b.yml': withApp };

  it('prompts for the file, and remembers it for --override-only', async () => {
    assert.match(
      await initFolder(createProject(twoFiles), [], { terminal: reply('\n') }),
      /^Imported b\.yml/,
    );
    const root = createProject(twoFiles);
    assert.match(
      await initFolder(root, [], { terminal: reply('2\n') }),
      /^Imported a\.prod\.yml.* up\n\nWarnings \(1\):\n {2}! a\.prod\.yml seems to be for production.*\n$/s,
    );
    assert.match(await initFolder(root, ['--override-only']), /-f a\.prod\.yml/);
  });

  it('recommends a command that keeps the data, and lets a consumer restart quickly', async () => {
    for (const files of [{}, { 'compose.yaml': withApp }])
      assert.match(await initFolder(createProject(files), []), /^ {2}eddy broker --dev --data-dir \S+$/m);
  });

  for (const [broker, isLost] of [
    ['image: apache/kafka', true],
    ['image: apache/kafka, volumes: ["data:/var/lib/kafka/data"]', true],
    ['image: apache/kafka, environment: { KAFKA_LOG_DIRS: /var/lib/kafka/data }', false],
    ['image: apache/kafka, environment: { KAFKA_LOG_DIRS: /logs/a }, volumes: ["./logs:/logs"]', false],
    ['image: confluentinc/cp-kafka', false],
    ['image: confluentinc/cp-kafka, environment: { KAFKA_LOG_DIRS: /tmp/kraft-combined-logs }', true],
    ['image: bitnami/kafka', false],
    ['image: acme/kafka, volumes: ["./jaas.conf:/etc/jaas.conf"]', true],
  ] as const)
    it(`${isLost ? 'warns' : 'does not warn'} of lost data before the command for ${broker}`, async () => {
      const root = createProject({
        'compose.yaml': `services:\n  kafka: { ${broker} }\n  app: { image: shop }\n`,
      });
      const texts = [
        await initFolder(root, []),
        readFileSync(join(root, '.eddy/compose.override.yaml'), 'utf8'),
      ];
      for (const text of texts)
        assert.equal(/data of kafka.* outside a volume.*docker compose/s.test(text), isLost, text);
    });

  it('writes nothing after an invalid reply or the end of the input', async () => {
    const root = createProject(twoFiles);
    for (const text of ['3\n', 'b\n', ''])
      await assert.rejects(initFolder(root, [], { terminal: reply(text) }), /number from 1 to 2/);
    assert.equal(existsSync(join(root, '.eddy')), false);
  });

  it('replaces the starter file without --force, unless it was edited', async () => {
    for (const isEdited of [false, true]) {
      const root = createProject({});
      await initFolder(root, []);
      writeFileSync(join(root, 'dev.yml'), withApp);
      if (isEdited) {
        appendFileSync(join(root, '.eddy/cluster.json'), '// mine');
        await assert.rejects(initFolder(root, []), /already exists/);
      } else assert.match(await initFolder(root, []), /^Imported dev\.yml/);
    }
  });

  it('prints no Compose command if only Kafka and its UI remain', async () => {
    const root = createProject({ 'compose.yaml': `${oneBroker}  ui: { image: provectuslabs/kafka-ui }` });
    const output = await initFolder(root, []);
    assert.match(output, /no longer needs containers/);
    assert.doesNotMatch(output, /docker compose/);
  });

  it('prints the command if another Compose file has services, which may use the forwarder', async () => {
    for (const path of ['orders/compose.yaml', 'orders.compose.yaml']) {
      const root = createProject({ 'compose.yaml': oneBroker, [path]: 'services:\n  app: { image: shop }' });
      const output = await initFolder(root, []);
      assert.doesNotMatch(output, /no longer needs containers/, path);
      assert.match(output, /docker compose -f compose\.yaml /, path);
    }
  });

  it('mentions the files and the env file that the usual command may add', async () => {
    const root = createProject({
      'stack/kafka.yml': `${oneBroker}    ports: ["$PORT:9092"]`,
      'stack/app.yml': 'services:\n  app: { image: shop }',
      'stack/other-kafka.yml': oneBroker,
      '.env': 'PORT=9095\nUNUSED=1',
    });
    const output = await initFolder(root, []);
    assert.doesNotMatch(output, /no longer needs containers/);
    assert.match(output, /If you start stack\/app\.yml together with Kafka/);
    assert.match(output, /! .*do not read \.env.*: PORT\./);
  });

  it("warns that the command ignores the shell's COMPOSE_FILE", async () => {
    const environment = { COMPOSE_FILE: 'a.yml:b.yml' };
    const output = await initFolder(createProject({ 'a.yml': withApp }), [], { environment });
    assert.match(output, /! COMPOSE_FILE is set in your shell/);
  });

  it('explains the change to devcontainer.json instead of a command', async () => {
    const root = createProject({
      '.devcontainer/compose.yaml': withApp,
      '.devcontainer/devcontainer.json': '{ "dockerComposeFile": "compose.yaml" }',
    });
    const output = await initFolder(root, []);
    assert.match(
      output,
      /In \.devcontainer\/devcontainer\.json, add "\.\.\/\.eddy\/compose\.override\.yaml"/,
    );
    assert.doesNotMatch(output, /docker compose/);
    const list = '{ "dockerComposeFile": ["compose.yaml", "../.eddy/compose.override.yaml"] }';
    writeFileSync(join(root, '.devcontainer/devcontainer.json'), list);
    assert.match(await initFolder(root, ['--force']), /^Imported \.devcontainer\/compose\.yaml \(/);
  });

  it('names an unserved address on standard error', async () => {
    const compose = `${oneBroker}    environment: { KAFKA_ADVERTISED_LISTENERS: "A://kafka:9092,B://localhost:29092" }`;
    const notes: string[] = [];
    const note = (text: string) => notes.push(text);
    const output = await initFolder(createProject({ 'compose.yaml': compose }), [], { note });
    assert.match(notes.join(), /localhost:29092/);
    assert.doesNotMatch(output, /29092/);
  });

  describe('with topics in the code', () => {
    function createProjectWithCode() {
      const root = createProject({ 'compose.yaml': withApp, 'App.java': 'new NewTopic("orders", 6, 1);' });
      const file = join(root, 'App.java');
      const use = (name: string, act: 'reads' | 'named' = 'reads', path = 'App.java') =>
        ({ name, act, path, file, line: 0, service: 'shop', pathInService: path }) as const;
      const references = [
        ...['orders', 'pay.ments', 'pay_ments', '', 'a b', '__consumer_offsets', 'app-store-changelog'].map(
          (name) => use(name),
        ),
        use('only-named', 'named'),
        use('only-tested', 'reads', 'test/App.java'),
      ];
      const declaredTopics = [declareTopic('orders', 6)];
      const place = { root, file, service: 'shop', serviceFolder: '.', pathInService: 'App.java' };
      const read = async () => ({
        ...emptyModel,
        references: references.map((reference) => ({ ...place, ...reference })),
        declaredTopics: declaredTopics.map((topic) => ({ ...place, ...topic })),
      });
      return { root, declaredTopics, code: { read } };
    }
    const expected = { orders: { partitions: 6 }, 'pay.ments': {} };

    it('names a flag that then works without --force', async () => {
      const { root, code } = createProjectWithCode();
      assert.match(
        await initFolder(root, [], { code }),
        /orders, pay\.ments\. .*\n {2}eddy init --add-topics\n/,
      );
      assert.equal(readTopics(root), undefined);
      await initFolder(root, ['--add-topics'], { code });
      assert.deepEqual(readTopics(root), expected);
    });

    for (const args of [[], ['--add-topics']])
      it(`states the partitions on standard error for ${['init', ...args].join(' ')}`, async () => {
        const { root, code } = createProjectWithCode();
        const notes: string[] = [];
        const output = await initFolder(root, args, { code, note: (text) => notes.push(text) });
        assert.deepEqual(notes, [
          'Topics added from your code get these partition counts: 6 for orders; 1 for pay.ments.',
        ]);
        assert.doesNotMatch(output, /partition/);
      });

    it("states the Compose file's default partition count before the prompt", async () => {
      const { root, code } = createProjectWithCode();
      writeFileSync(join(root, 'compose.yaml'), `${oneBroker}    environment: { KAFKA_NUM_PARTITIONS: 6 }`);
      const terminal = reply('\n');
      await initFolder(root, [], { code, terminal });
      assert.match(String(terminal.output.read()), / counts: 6 for orders, pay\.ments\.\nAdd them/);
      assert.deepEqual(readTopics(root), expected);
    });

    it('adds topics without a Compose file, also to an unedited starter file', async () => {
      const { code } = createProjectWithCode();
      const root = createProject({});
      await initFolder(root, [], { code });
      await initFolder(root, ['--add-topics'], { code });
      assert.deepEqual(readTopics(root), expected);
    });

    it('reports that it adds only 200 topics, if the code has more', async () => {
      const { root, code, declaredTopics } = createProjectWithCode();
      const init = () => initFolder(root, ['--add-topics', '--force'], { code });
      for (let id = 0; id < 198; id++) declaredTopics.push(declareTopic(`topic${id}`, 1));
      assert.doesNotMatch(await init(), /at most/);
      declaredTopics.push(declareTopic('surplus', 1));
      assert.match(await init(), /and 192 more\.\nEddy adds at most 200 topics/);
    });

    it("leaves Debezium's schema history to Debezium", async () => {
      const config = {
        'connector.class': 'io.debezium.connector.mysql.MySqlConnector',
        'topic.prefix': 'ferries',
        'schema.history.internal.kafka.topic': 'ferries.ddl',
      };
      const root = createProject({ 'connector.json': JSON.stringify({ name: 'ferries', config }, null, 2) });
      const model = buildWorkspaceModel([
        { ...(await new FolderScan(root, installedGrammars).scan()), root },
      ]);
      const output = await initFolder(root, ['--add-topics'], { code: { read: async () => model } });
      assert.match(output, /Left for the application to create: ferries\.ddl\. Kafka Connect and Debezium/);
      assert.deepEqual(readTopics(root), {});
    });

    it('explains each topic that it leaves to the application', async () => {
      const { root, code, declaredTopics } = createProjectWithCode();
      const withRetention = (name: string, ms: string) =>
        ({
          ...declareTopic(name, 2, 1),
          configs: { kind: 'inferred', reason: 'inactive-profile', value: { 'retention.ms': ms } },
        }) as const;
      declaredTopics.push(
        declareTopic('orders', 2),
        declareTopic('wide', 1, 3),
        declareTopic('huge', 20_000),
        { ...declareTopic('', 2), possibleNames: ['pay.ments'] },
        withRetention('invalid', 'soon'),
        withRetention('valid', '5'),
      );
      const output = await initFolder(root, ['--add-topics'], { code });
      assert.deepEqual(readTopics(root), {
        valid: { partitions: 2, replicationFactor: 1, configs: { 'retention.ms': '5' } },
      });
      for (const note of [
        /orders\. .*different/,
        /wide\. .*3 replicas/,
        /huge\. .*allows/,
        /ments\. .*names/,
        /invalid\. .*retention/,
      ])
        assert.match(output, note);
    });

    it('does not discard edits for --add-topics', async () => {
      const { root, code } = createProjectWithCode();
      await initFolder(root, [], { code });
      appendFileSync(join(root, '.eddy/cluster.json'), '// mine');
      await assert.rejects(initFolder(root, ['--add-topics'], { code }), /already exists/);
    });

    it('follows the reply in a terminal', async () => {
      for (const [text, topics] of [
        ['\n', expected],
        ['n\n', undefined],
      ] as const) {
        const { root, code } = createProjectWithCode();
        await initFolder(root, [], { code, terminal: reply(text) });
        assert.deepEqual(readTopics(root), topics);
      }
    });

    it('writes nothing if the scan for --add-topics fails', async () => {
      const code = { read: async () => ({ ...emptyModel, problem: 'Too slow.' }) };
      const { root } = createProjectWithCode();
      await assert.rejects(initFolder(root, ['--add-topics'], { code }), /nothing was written.*Too slow/);
      assert.throws(() => readTopics(root), /ENOENT/);
    });

    it('imports with a warning if the scan fails', async () => {
      const code = { read: async () => ({ ...emptyModel, problem: 'Too slow.' }) };
      assert.match(await initFolder(createProjectWithCode().root, [], { code }), /! .*Too slow\.\n$/);
    });
  });
});
