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
const { Explorer } = await import('../../../../src/editor/explorer/explorer.ts');
const { TreePanes } = await import('../../../../src/editor/explorer/treePane.ts');
const { FailureNotifier } = await import('../../../../src/editor/kafkaFiles/failureNotifier.ts');

const switchWarning =
  'warning: Nothing was changed, because you switched the cluster. Switch back, and try again.';
const restartWarning =
  'warning: Nothing was changed. The cluster was stopped, restarted, or detached. Try again when it runs.';

/** Its topic, group and subject are all named `orders`. It has no method that changes anything. */
function createFakeConnection(id: string): object {
  const service = {
    profile: { id, name: id, isRemote: id !== 'embedded' },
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

  it('does not apply a lost row to the next cluster', async () => {
    const node = { target: { topic: 'orders' }, view: { label: 'orders', context: 'topic.user' } };
    mock.method(TreePanes.prototype, 'listRows', () => [{ node }]);
    mock.getter(WindowClusters.prototype, 'current', changeDuringPick('embedded', 'staging'));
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
    const message = /^The connection to staging ended, because you switched or edited the cluster/;
    await assert.rejects(service.createTopic({ name: 'a', partitions: 1, replicationFactor: 1 }), {
      message,
    });
    await assert.rejects(async () => await registry?.setLevel('orders', 'NONE'), { message });
  });

  describe('the button of a notification', () => {
    let choices: { selected: string };
    let clusters: never;

    beforeEach(() => {
      choices = { selected: 'embedded' };
      clusters = { choices, ensureConnection: () => assert.fail('used the other cluster') } as never;
      const switchAndClick = async (_message: string, button: string): Promise<string> => {
        choices.selected = 'staging';
        return button;
      };
      mock.method(window, 'showErrorMessage', switchAndClick);
      mock.method(window, 'showInformationMessage', switchAndClick);
    });

    it('does not create the topic on the other cluster', async () => {
      await new FailureNotifier(clusters, stub, stub).offerToCreateTopic('No topic.', 'orders');
      assert.deepEqual(user.messages, [switchWarning]);
    });

    it('does not register the schema on the other cluster', async () => {
      const failure = { message: 'No schema.', toRegister: { subject: 'orders-value' } };
      await new FailureNotifier(clusters, stub, stub).showSchemaFailure(failure as never);
      assert.deepEqual(user.messages, [switchWarning]);
    });

    it('does not start practice consumers on the other cluster', async () => {
      const activity = { kind: 'practice', group: 'billing', topic: 'orders', consumers: 1 };
      await notifyStoppedActivities([activity as never], clusters, stub);
      assert.deepEqual(user.messages, [switchWarning]);
    });
  });
});
