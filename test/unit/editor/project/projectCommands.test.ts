/** The project commands, with a fake of `vscode`, a fake cluster and a real folder. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { SnapshotStore } from '../../../../src/services/clusters/embedded/snapshotStore.ts';
import { startsRegistry } from '../../../../src/services/clusters/embedded/startPlan.ts';
import { listFileEntries } from '../../../../src/services/project/baseline.ts';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';
import { createStartSources } from '../../services/clusters/embedded/createStartSources.ts';
import { commands, resetUser, stub, user, window, workspace } from '../fakeVscode.ts';

const { connectedResolvers } = await import('../../../../src/editor/commands/targets.ts');
const { clusterDataCommands } = await import('../../../../src/editor/project/clusterDataCommands.ts');
const { importFromCompose } = await import('../../../../src/editor/project/importFromCompose.ts');
const { saveClusterAsFile } = await import('../../../../src/editor/project/saveClusterAsFile.ts');

const kafkaService =
  'services:\n  kafka:\n    image: apache/kafka\n    ports: ["9092:9092"]\n  app: { image: shop }\n';

const withoutBaseline = { getBaseline: () => ({}), setBaseline: async () => {} };
const stopped = { project: withoutBaseline };
const withRegistry = {
  embedded: {},
  connection: { registry: {} },
  project: {
    ...withoutBaseline,
    startsRegistry: (content: ClusterFile) => startsRegistry(content, createStartSources(undefined)),
  },
};
const hasRegistryWarning = (): boolean =>
  user.messages.some((message) => message.startsWith('warning: The schema registry will be off'));

describe('the project commands', () => {
  let root: string;
  const clusterFile = () => join(root, '.eddy', 'cluster.json');
  const readClusterFile = () => readFileSync(clusterFile(), 'utf8');
  const writeClusterFile = (text: string) => {
    mkdirSync(join(root, '.eddy'));
    writeFileSync(clusterFile(), text);
  };

  beforeEach(() => {
    resetUser();
    root = mkdtempSync(join(tmpdir(), 'eddy-project-'));
    const workspaceFolders = [{ index: 0, name: 'shop', uri: { scheme: 'file', fsPath: root } }];
    Object.assign(workspace, { isTrusted: true, workspaceFolders });
  });
  afterEach(() => {
    mock.restoreAll();
    Object.assign(workspace, { isTrusted: stub, workspaceFolders: undefined });
    Object.assign(window, { showTextDocument: stub });
    rmSync(root, { recursive: true });
  });

  describe('Import from Docker Compose', () => {
    const run = (topicReferences: readonly object[] = [], local: object = stopped) => {
      const names = {
        scan: async () => {},
        index: {
          model: { references: topicReferences, unanalyzedPaths: [], declaredTopics: [] },
        },
      };
      return importFromCompose(names as never, local as never, undefined);
    };
    beforeEach(() => writeFileSync(join(root, 'compose.yaml'), kafkaService));

    it('writes both files, shows the command and starts the cluster', async () => {
      const execute = mock.method(commands, 'executeCommand', async () => {});
      await run();
      assert.match(readClusterFile(), /"port": 9092/);
      assert.ok(existsSync(join(root, '.eddy', 'compose.override.yaml')));
      assert.match(
        user.messages[0] ?? '',
        /docker compose -f compose.yaml -f .eddy\/compose.override.yaml up$/,
      );
      assert.deepEqual(execute.mock.calls[0]?.arguments, ['eddy.cluster.start']);
    });

    it('offers to apply the file only to a cluster that is already running', async () => {
      const execute = mock.method(commands, 'executeCommand', async () => {});
      const isApplied = () =>
        execute.mock.calls.some((call) => call.arguments.at(0) === 'eddy.project.apply');
      user.selects = 'Apply Cluster File…';
      await run();
      assert.equal(isApplied(), false);
      rmSync(join(root, '.eddy'), { recursive: true });
      await run([], { control: {} });
      await new Promise(setImmediate);
      assert.match(user.messages.join(), /The running cluster keeps its address/);
      assert.equal(isApplied(), true);
    });

    it('lists only the Compose files with Kafka if there are several', async () => {
      writeFileSync(join(root, 'compose.test.yaml'), kafkaService);
      writeFileSync(join(root, 'compose.db.yaml'), 'services:\n  db:\n    image: postgres\n');
      user.selects = 'compose.test.yaml';
      await run();
      assert.deepEqual(
        user.quickPicks[0]?.map(({ label }) => label),
        ['compose.yaml', 'compose.test.yaml'],
      );
      assert.match(readClusterFile(), /Imported from compose.test.yaml/);
    });

    it('replaces an existing cluster file only after confirmation', async () => {
      writeClusterFile('{}');
      await run();
      assert.equal(readClusterFile(), '{}');
      user.selects = 'Replace';
      await run();
      assert.match(readClusterFile(), /"port": 9092/);
    });

    it("adds the selected topics of the folder's code", async () => {
      const use = (name: string, folder: string) => {
        return { name, root: folder, act: 'reads', path: 'app.js', line: 0, service: 'shop' };
      };
      user.selects = 'orders';
      await run([use('orders', root), use('payments', root), use('other', `${root}-other`)]);
      assert.deepEqual(
        user.quickPicks[0]?.map(({ label }) => label),
        ['orders', 'payments'],
      );
      assert.match(readClusterFile(), /"topics": \{\s+"orders": \{\}\s+\}/);
    });

    it('names a script that it cannot follow, and then preselects no topic', async () => {
      const references = [{ name: 'orders', root, act: 'reads', path: 'app.js', line: 0, service: 'shop' }];
      const setup = '  setup: { image: tools, volumes: ["./a.sh:/a.sh"], command: sh -c "sh < /a.sh" }';
      writeFileSync(join(root, 'compose.yaml'), kafkaService + setup);
      for (const [script, isUnread] of [
        ['kafka-topics --list', false],
        ['kafka-topics --create --topic orders', true],
      ] as const) {
        resetUser();
        rmSync(join(root, '.eddy'), { recursive: true, force: true });
        writeFileSync(join(root, 'a.sh'), script);
        await run(references);
        assert.partialDeepStrictEqual(user.quickPicks[0], [{ label: 'orders', picked: !isUnread }]);
        assert.equal(/^warning: .* created by a\.sh\./.test(user.messages[0] ?? ''), isUnread);
      }
    });

    it('shows warnings last, in a message of their own', async () => {
      writeFileSync(join(root, 'Makefile'), 'up:\n\tdocker compose -p shop up');
      await run();
      assert.match(user.messages.at(-1) ?? '', /^warning: .*\(1\): Makefile runs Compose with -p\./);
    });

    it('shows all warnings in an editor, because a dialog does not scroll', async () => {
      writeFileSync(join(root, 'Makefile'), 'up:\n\tdocker compose -p shop up');
      writeFileSync(join(root, 'compose.prod.yaml'), kafkaService);
      rmSync(join(root, 'compose.yaml'));
      const open = mock.method(workspace, 'openTextDocument', async () => ({ uri: 'untitled:1' }));
      const show = mock.fn((_uri: unknown) => {});
      Object.assign(window, { showTextDocument: show });
      user.selects = 'Show All';
      await run();
      assert.equal(show.mock.calls.at(-1)?.arguments[0], 'untitled:1');
      const opened = JSON.stringify(open.mock.calls.at(-1)?.arguments);
      assert.match(opened, /\(2\):.*for production.*Makefile runs Compose.*Start your services with/);
    });

    for (const [title, local, isWarned] of [
      ['warns that the file will turn off the running registry', withRegistry, true],
      ['does not warn without a running registry', { ...withRegistry, connection: {} }, false],
      ["does not warn of an attached cluster's registry", { ...withRegistry, embedded: undefined }, false],
    ] as const) {
      it(title, async () => {
        await run([], local);
        assert.equal(hasRegistryWarning(), isWarned);
      });
    }

    it('rejects an untrusted workspace', async () => {
      Object.assign(workspace, { isTrusted: false });
      await assert.rejects(run(), /trust it first/);
    });
  });

  describe('Save Cluster as Project File', () => {
    const service = {
      profile: { id: 'embedded', name: 'Embedded' },
      metadata: async () => ({
        brokers: [{ id: 1 }],
        topics: [{ name: 'orders', internal: false, partitions: [{ replicas: [1] }] }],
      }),
      admin: { describeTopicConfigs: async () => ({ values: new Map(), errors: new Map() }) },
    } as never;
    const emptyRegistry = { level: async () => undefined, subjects: async () => [] };
    /** Passes the cluster through the command's target, as the editor does. */
    const save = (registry: object | undefined, local: object = stopped) => {
      const target = connectedResolvers.cluster({}, { service, registry } as never, {} as never);
      return saveClusterAsFile(target, local as never);
    };

    it('names a topic with a conflict', async () => {
      writeClusterFile('{ "topics": { "orders": { "partitions": 8, "configs": { "retention.ms": 5 } } } }');
      user.selects = 'Merge';
      await save(undefined);
      assert.match(
        readClusterFile(),
        /Conflict in partitions of topic orders.*"partitions": 8.*"retention.ms": 5/s,
      );
      assert.match(user.messages.join(), /warning: Saved .* differ from the cluster, in orders\./);
    });

    it('writes nothing if the user closes the list of removals', async () => {
      const text = '{ "topics": { "deleted": {} } }';
      writeClusterFile(text);
      user.selects = 'Merge';
      const baseline = listFileEntries({ topics: { orders: {}, deleted: {} } });
      await save(undefined, { project: { getBaseline: () => baseline } });
      assert.deepEqual(
        user.quickPicks.flat().map(({ label, detail }) => `${label}: ${detail}`),
        [
          'topic deleted: No longer in the cluster. Select to remove it from the file.',
          'topic orders: No longer in the file. Select to add it again.',
        ],
      );
      assert.equal(readClusterFile(), text);
    });

    it('lists a topic that has lost partitions, with both numbers', async () => {
      const content = { topics: { orders: { partitions: 6 } } };
      writeClusterFile(JSON.stringify(content));
      user.selects = 'Merge';
      await save(undefined, { project: { getBaseline: () => listFileEntries(content) } });
      assert.deepEqual(
        user.quickPicks.flat().map(({ label, detail }) => `${label}: ${detail}`),
        [
          'partitions of topic orders: Only 1 in the cluster. Select to reduce the number in the file from 6.',
        ],
      );
    });

    for (const choice of ['Merge', 'Replace']) {
      it(`keeps an empty registry after ${choice}`, async () => {
        writeClusterFile('{ "disabledRules": ["skipped-messages"] }');
        user.selects = choice;
        await save(emptyRegistry, withRegistry);
        assert.equal(JSON.parse(readClusterFile()).schemaRegistry, true);
        assert.equal(hasRegistryWarning(), false);
      });
    }

    for (const [method, omission] of [
      ['level', /compatibility level was not saved\. Denied/],
      ['subjects', /schemas were not saved\. Denied/],
    ] as const) {
      it(`saves the topics with a warning if the registry fails in ${method}()`, async () => {
        await save({ ...emptyRegistry, [method]: () => Promise.reject(new Error('Denied.')) });
        assert.match(readClusterFile(), omission);
        assert.match(readClusterFile(), /"schemaRegistry": true/);
        assert.match(readClusterFile(), /"topics"/);
        assert.match(user.messages.join(), /warning: Saved .* The file differs from the cluster/);
      });
    }

    it('names the subjects that it could not save in the warning', async () => {
      const version = () => Promise.reject(new Error('Denied.'));
      await save({ ...emptyRegistry, subjects: async () => ['orders-value'], version });
      assert.match(user.messages.join(), /warning: Saved .* differ from the cluster: orders-value\./);
      assert.match(readClusterFile(), /^\/\/ Subject orders-value was not saved\. Denied\./);
    });

    it('lists the omissions before it overwrites a file', async () => {
      writeClusterFile('{}');
      const showWarning = mock.method(window, 'showWarningMessage');
      await save({ ...emptyRegistry, subjects: () => Promise.reject(new Error('Denied.')) });
      showWarning.mock.restore();
      assert.match(JSON.stringify(showWarning.mock.calls[0]?.arguments), /schemas were not saved\. Denied/);
    });

    it("warns if a cluster without a registry will turn off the embedded cluster's", async () => {
      await save(undefined, withRegistry);
      assert.equal(hasRegistryWarning(), true);
    });

    it('writes the topics and the schema files', async () => {
      const source = { kind: 'AVRO', text: '"string"', references: [] };
      const registry = {
        level: async () => undefined,
        subjects: async () => ['orders-value'],
        version: async () => ({ ...source, subject: 'orders-value', version: 1, id: 1 }),
      };
      await save(registry);
      const { topics, schemas } = JSON.parse(readClusterFile());
      assert.deepEqual(topics, { orders: { partitions: 1, replicationFactor: 1 } });
      assert.equal(readFileSync(join(root, schemas['orders-value']), 'utf8'), source.text);
    });

    for (const [choice, keys] of [
      [undefined, ['port']],
      ['Merge', ['brokers', 'port', 'topics']],
      ['Replace', ['brokers', 'topics']],
    ] as const) {
      it(`leaves ${keys.join(', ')} in an existing file after ${choice ?? 'Cancel'}`, async () => {
        writeClusterFile('{ "port": 9094 }');
        user.selects = choice;
        await save(undefined);
        assert.deepEqual(Object.keys(JSON.parse(readClusterFile())), keys);
      });
    }
  });

  describe('Reset Cluster and Save Snapshot', () => {
    const cluster = { id: 'embedded' } as never;

    function createHandlers(embedded: object | undefined, keptTopics: readonly string[] = []) {
      const local = {
        embedded,
        reset: mock.fn(async () => keptTopics),
        manageData: mock.fn(async ({ path }: { path: string }) => writeFileSync(path, '')),
      };
      const store = new SnapshotStore(root, englishLocalizer);
      return { local, handlers: clusterDataCommands(local as never, store, async () => true) };
    }

    it('resets only after confirmation', async () => {
      const { local, handlers } = createHandlers({});
      await handlers['eddy.cluster.reset'](cluster);
      assert.equal(local.reset.mock.callCount(), 0);
      user.selects = 'Reset';
      await handlers['eddy.cluster.reset'](cluster);
      assert.equal(local.reset.mock.callCount(), 1);
    });

    it('shows a notice only if the reset has left topics of Kafka Connect', async () => {
      user.selects = 'Reset';
      for (const topics of [[], ['configs', 'offsets']])
        await createHandlers({}, topics).handlers['eddy.cluster.reset'](cluster);
      const notices = user.messages.filter((message) => message.startsWith('information:'));
      assert.equal(notices.length, 1);
      assert.match(notices.join(), /Kafka Connect was kept in these topics: configs, offsets\.$/);
    });

    it('does not reset while another cluster is selected', async () => {
      const { local, handlers } = createHandlers(undefined);
      user.selects = 'Reset';
      await handlers['eddy.cluster.reset'](cluster);
      assert.equal(local.reset.mock.callCount(), 0);
      assert.match(user.messages.join(), /needs the embedded cluster/);
    });

    it('prompts before it replaces a snapshot', async () => {
      const { local, handlers } = createHandlers({});
      user.types = 'demo';
      await handlers['eddy.cluster.saveSnapshot'](cluster);
      await handlers['eddy.cluster.saveSnapshot'](cluster);
      assert.deepEqual(user.messages, ['status: Saved snapshot "demo"', 'warning: Replace snapshot "demo"?']);
      assert.equal(local.manageData.mock.callCount(), 1);
    });
  });
});
