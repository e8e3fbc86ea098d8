/** Commands of the activated extension whose cluster changes while a prompt is open. */

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { commandTable } from '../../../../src/views/commands/table.ts';
import { commands, type Disposable, resetUser, stub, user, window, withStubs } from '../fakeVscode.ts';

const { activate, deactivate } = await import('../../../../src/extension.ts');
const { notifyStoppedActivities } = await import('../../../../src/editor/activities/stoppedNotice.ts');
const { createConnection } = await import('../../../../src/editor/clusters/createConnection.ts');
const { LocalCluster } = await import('../../../../src/editor/clusters/localCluster.ts');
const { WindowClusters } = await import('../../../../src/editor/clusters/windowClusters.ts');
const { vsCodeDialogs } = await import('../../../../src/editor/common/vsCodeDialogs.ts');
const { Explorer } = await import('../../../../src/editor/explorer/explorer.ts');
const { TreePanes } = await import('../../../../src/editor/explorer/treePane.ts');
const { FailureNotifier } = await import('../../../../src/editor/kafkaFiles/failureNotifier.ts');
const { produceFile } = await import('../../../../src/editor/kafkaFiles/produceSelection.ts');

const switchWarning =
  'warning: Nothing was changed. You switched, edited, or removed the cluster. Check which one is selected, and try again.';
const restartWarning =
  'warning: Nothing was changed. The cluster was stopped, restarted, detached, or restored from a snapshot. Try again.';

const staging = { id: 'staging', name: 'staging', bootstrapServers: ['127.0.0.1:1'] };

/** Its topic, group and subject are all named `orders`. It has no method that changes anything. */
function createFakeConnection(id: string): object {
  const service = {
    profile: { id, name: id, isRemote: id !== 'embedded', bootstrapServers: [] },
    metadata: async () => ({ brokers: [], topics: [{ name: 'orders', internal: false, partitions: [] }] }),
    groups: async () => [{ groupId: 'orders' }],
  };
  return { service, registry: { subjects: async () => ['orders'] } };
}

/** Returns a getter whose result changes when the first quick pick opens. */
function changeDuringPick(initialId: string, laterId: string): () => object {
  const initial = createFakeConnection(initialId);
  const later = createFakeConnection(laterId);
  return () => (user.quickPicks.length === 0 ? initial : later);
}

describe('a command whose cluster changes during a prompt', () => {
  const subscriptions: Disposable[] = [];
  let storage: string;

  before(async () => {
    storage = mkdtempSync(join(tmpdir(), 'eddy-commands-'));
    const state = withStubs({ get: (_key: string, fallback: unknown) => fallback });
    const storageUri = { fsPath: storage };
    const context = { subscriptions, storageUri, globalStorageUri: storageUri, secrets: stub };
    await activate(withStubs({ ...context, workspaceState: state, globalState: state }) as never);
  });

  beforeEach(() => {
    resetUser();
    user.selects = 'orders';
    mock.method(Explorer.prototype, 'refresh', async () => {});
  });

  afterEach(() => mock.restoreAll());

  after(async () => {
    await deactivate();
    for (const subscription of subscriptions) subscription.dispose();
    rmSync(storage, { recursive: true });
  });

  const promptingIds = Object.entries(commandTable)
    .filter(
      ([, entry]) => 'target' in entry && ['topic', 'group', 'subject', 'schema'].includes(entry.target),
    )
    .map(([id]) => id);

  for (const id of [...promptingIds, 'eddy.topic.delete']) {
    it(`does not run ${id} after a switch`, async () => {
      mock.getter(WindowClusters.prototype, 'current', changeDuringPick('embedded', 'staging'));
      await commands.executeCommand(id);
      assert.deepEqual(user.messages, [switchWarning]);
    });
  }

  it('does not apply a lost row to the next cluster, if the first one was stopped', async () => {
    const node = { target: { topic: 'orders' }, view: { label: 'orders', context: 'topic.user' } };
    mock.method(TreePanes.prototype, 'listRows', () => [{ node }]);
    mock.getter(WindowClusters.prototype, 'remote', () =>
      user.quickPicks.length === 0 ? undefined : staging,
    );
    await commands.executeCommand('eddy.topic.delete', undefined, undefined);
    assert.deepEqual(user.messages, [switchWarning]);
  });

  it('does not kill a broker of a cluster that has restarted', async () => {
    const control = { nodes: [{ nodeId: 1, state: 'running' }], changeNode: mock.fn() };
    mock.getter(LocalCluster.prototype, 'control', () => control);
    mock.getter(LocalCluster.prototype, 'connection', changeDuringPick('embedded', 'embedded'));
    user.selects = 'Broker 1';
    await commands.executeCommand('eddy.broker.kill');
    assert.deepEqual([user.messages, control.changeNode.mock.callCount()], [[restartWarning], 0]);
  });

  it('rejects changes of the cluster and its registry after the connection has ended', async () => {
    const { service, registry } = createConnection({
      id: 'staging',
      name: 'staging',
      isRemote: true,
      bootstrapServers: [],
      schemaRegistry: { url: '' },
    });
    await service.close();
    const message = 'The connection to staging ended, because you switched, edited, or removed the cluster.';
    await assert.rejects(service.createTopic({ name: 'a', partitions: 1, replicationFactor: 1 }), {
      message,
    });
    await assert.rejects(async () => await registry?.setLevel('orders', 'NONE'), { message });
  });

  describe('with a saved cluster', () => {
    let saved: typeof staging;
    let local: { connection: object | undefined; start(): Promise<void> };
    let clusters: InstanceType<typeof WindowClusters>;

    /** Returns while the connection to `selectedId` is still opening, as in a window that has just loaded. */
    function openWindow(selectedId: string): void {
      saved = staging;
      local = withStubs({ connection: undefined, pendingStart: undefined, start: async () => {} });
      const get = (id: string) => (id === saved.id ? saved : undefined);
      const remotes = { list: [], get, loadProfile: async () => saved };
      const state = withStubs({ get: () => selectedId });
      clusters = new WindowClusters(local as never, remotes as never, state as never, stub);
    }

    async function edit(changes: Partial<typeof staging>): Promise<void> {
      saved = { ...saved, ...changes };
      await clusters.reconnect(saved.id);
    }

    function clickAfter(change: () => Promise<void>): void {
      const click = async (_message: string, ...items: unknown[]): Promise<unknown> => {
        await clusters.select(clusters.choices.selected);
        await change();
        return items.at(-1);
      };
      mock.method(window, 'showErrorMessage', click);
      mock.method(window, 'showInformationMessage', click);
    }

    const failure = { message: 'No schema.', toRegister: { subject: 'orders-value' } };
    const activity = { kind: 'practice', group: 'billing', topic: 'orders', consumers: 1 };
    const buttons = {
      'Create Topic': () =>
        new FailureNotifier(clusters, stub, stub).offerToCreateTopic('No topic.', 'orders'),
      'Register Schema': () => new FailureNotifier(clusters, stub, stub).showSchemaFailure(failure as never),
      'Start Practice Consumers': () => notifyStoppedActivities([activity as never], clusters, stub),
    };
    const changes = {
      'a switch': () => clusters.select('embedded'),
      'an edit of the name': () => edit({ name: 'prod' }),
      'an edit of the servers': () => edit({ bootstrapServers: ['127.0.0.1:2'] }),
    };

    for (const [button, offer] of Object.entries(buttons)) {
      for (const [description, change] of Object.entries(changes)) {
        it(`rejects the button ${button} after ${description}`, async () => {
          openWindow('staging');
          const ensureConnection = mock.method(clusters, 'ensureConnection', async () => undefined);
          clickAfter(change);
          await offer();
          assert.deepEqual([user.messages, ensureConnection.mock.callCount()], [[switchWarning], 0]);
        });
      }
    }

    it('accepts a button after an edit that keeps the name and the servers', async () => {
      openWindow('staging');
      const ensureConnection = mock.method(clusters, 'ensureConnection', async () => undefined);
      clickAfter(() => edit({}));
      await buttons['Create Topic']();
      assert.deepEqual([user.messages, ensureConnection.mock.callCount()], [[], 1]);
    });

    it('returns no connection after a switch during the start that the command has offered', async () => {
      openWindow('embedded');
      local.start = () => clusters.select('staging');
      clickAfter(async () => {});
      assert.equal((await clusters.ensureConnection())?.service.profile.name, undefined);
      assert.deepEqual(user.messages, [switchWarning]);
    });

    /** Returns true if the command continues after the layout prompt, during which `change` runs. */
    async function continuesPublishFile(change: () => unknown): Promise<boolean> {
      const ensureConnection = mock.method(clusters, 'ensureConnection', async () => undefined);
      mock.method(vsCodeDialogs, 'pick', async ([item]: readonly { value: unknown }[]) => {
        await change();
        return item?.value;
      });
      const document = { uri: { path: '/loans.json' }, getText: () => '{"a":1}\n{"a":2}\n' };
      Object.assign(window, { activeTextEditor: { document } });
      await produceFile(withStubs({ clusters }) as never, undefined);
      Object.assign(window, { activeTextEditor: undefined });
      return ensureConnection.mock.callCount() === 1;
    }

    it('stops Publish File after a switch from the stopped local cluster', async () => {
      openWindow('embedded');
      assert.equal(await continuesPublishFile(() => clusters.select('staging')), false);
      assert.deepEqual(user.messages, [switchWarning]);
    });

    it('continues Publish File after a restart', async () => {
      openWindow('embedded');
      const start = (): void => {
        local.connection = createFakeConnection('embedded');
      };
      start();
      assert.equal(await continuesPublishFile(start), true);
    });
  });
});
