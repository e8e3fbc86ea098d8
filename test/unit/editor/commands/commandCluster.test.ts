/** Commands of the activated extension whose cluster changes while a prompt is open. */

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { commandTable } from '../../../../src/views/commands/table.ts';
import {
  commands,
  type Disposable,
  EventEmitter,
  resetUser,
  stub,
  user,
  window,
  withStubs,
  workspace,
} from '../fakeVscode.ts';

const { activate, deactivate } = await import('../../../../src/extension.ts');
const { notifyStoppedActivities } = await import('../../../../src/editor/activities/stoppedNotice.ts');
const { createConnection } = await import('../../../../src/editor/clusters/createConnection.ts');
const { brokerCommands } = await import('../../../../src/editor/clusters/brokerCommands.ts');
const { LocalCluster } = await import('../../../../src/editor/clusters/localCluster.ts');
const { WindowClusters } = await import('../../../../src/editor/clusters/windowClusters.ts');
const { RemoteClusters } = await import('../../../../src/services/savedClusters/remoteClusters.ts');
const { vsCodeDialogs } = await import('../../../../src/editor/common/vsCodeDialogs.ts');
const { Explorer } = await import('../../../../src/editor/explorer/explorer.ts');
const { TreePanes } = await import('../../../../src/editor/explorer/treePane.ts');
const { FailureNotifier } = await import('../../../../src/editor/kafkaFiles/failureNotifier.ts');
const { produceFile } = await import('../../../../src/editor/kafkaFiles/produceSelection.ts');

const switchWarning = (name: string): string =>
  `warning: The command stopped, because you switched, edited, or removed its cluster (${name}). Check which cluster is selected, and try again.`;
const embedded = 'Embedded cluster';

const staging = { id: 'staging', name: 'staging', bootstrapServers: [] as string[] };

/**
 * The embedded cluster, whose topic, group and subject are all named `orders`. It has no method that changes
 * anything.
 * @param onLoad runs while a prompt loads its items
 */
function createFakeConnection(onLoad: () => unknown = () => {}): object {
  const load = (result: object) => async () => {
    await onLoad();
    return result;
  };
  const service = {
    profile: { id: 'embedded', name: embedded, bootstrapServers: [] },
    metadata: load({ brokers: [], topics: [{ name: 'orders', internal: false, partitions: [] }] }),
    groups: async () => [{ groupId: 'orders' }],
  };
  return { service, registry: { subjects: load(['orders']) } };
}

const { createInputBox } = window;
const select = (id: string) => commands.executeCommand('eddy.cluster.use', id);

describe('a command whose cluster changes during a prompt', () => {
  const subscriptions: Disposable[] = [];
  let storage: string;
  /** A getter that is mocked twice would keep its first mock after `restoreAll`. */
  let savedClusters: readonly object[];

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
    savedClusters = [staging];
    mock.getter(RemoteClusters.prototype, 'list', () => savedClusters);
    mock.method(RemoteClusters.prototype, 'loadProfile', async () => staging);
  });

  afterEach(async () => {
    mock.restoreAll();
    await select('embedded');
  });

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
      const connection = createFakeConnection(() => select('staging'));
      mock.getter(LocalCluster.prototype, 'connection', () => connection);
      await commands.executeCommand(id);
      assert.deepEqual(user.messages, [switchWarning(embedded)]);
    });
  }

  it('does not apply a lost row to the next cluster, if the first one was stopped', async () => {
    const node = { target: { topic: 'orders' }, view: { label: 'orders', context: 'topic.user' } };
    mock.method(TreePanes.prototype, 'listRows', () => [{ node }]);
    mock.getter(WindowClusters.prototype, 'remote', () =>
      user.quickPicks.length === 0 ? undefined : staging,
    );
    await commands.executeCommand('eddy.topic.delete', undefined, undefined);
    assert.deepEqual(user.messages, [switchWarning(embedded)]);
  });

  it('keeps the selection when it shows the client configuration', async () => {
    await select('staging');
    const connection = createFakeConnection();
    mock.getter(LocalCluster.prototype, 'connection', () => connection);
    const selectCluster = mock.method(WindowClusters.prototype, 'select');
    const openDocument = mock.method(workspace, 'openTextDocument');
    user.selects = 'Java';
    await commands.executeCommand('eddy.cluster.showClientSetup');
    assert.deepEqual([openDocument.mock.callCount(), selectCluster.mock.callCount()], [1, 0]);
  });

  it('edits a saved cluster that already shares its name, but rejects that name for another one', async () => {
    const duplicate = { ...staging, id: 'duplicate', protocol: 'PLAINTEXT', bootstrapServers: ['kafka:1'] };
    savedClusters = [staging, duplicate, { ...duplicate, id: 'qa', name: 'qa' }];
    mock.method(RemoteClusters.prototype, 'storedSecrets', async () => new Set());
    /** Returns true if the wizard continues to its first list after the name. */
    const acceptsName = async (id: string, name: string): Promise<boolean> => {
      resetUser();
      const texts = ['kafka:1', name];
      const createInput = mock.method(window, 'createInputBox', () => {
        user.types = texts.shift();
        const input = createInputBox();
        // A rejected text keeps the input open, so the user presses Escape.
        setImmediate(() => {
          user.types = undefined;
          input.show();
        });
        return input;
      });
      await commands.executeCommand('eddy.cluster.edit', id);
      createInput.mock.restore();
      return user.quickPicks.length === 1;
    };
    assert.equal(await acceptsName('duplicate', 'staging'), true);
    for (const name of ['Staging', 'embedded', embedded]) assert.equal(await acceptsName('qa', name), false);
    assert.equal(await acceptsName('qa', 'QA'), true);
  });

  it('names the address before it removes one of two clusters with the same name', async () => {
    const duplicate = { ...staging, id: 'duplicate', bootstrapServers: ['kafka:1'] };
    savedClusters = [staging, duplicate];
    user.selects = undefined;
    await commands.executeCommand('eddy.cluster.remove', 'duplicate');
    assert.match(user.messages.join(), /Remove staging \(kafka:1\) from the list\?/);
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
    const connectionChanged = new EventEmitter<void>();
    let clusters: InstanceType<typeof WindowClusters>;

    /** Returns while the connection to `selectedId` is still opening, as in a window that has just loaded. */
    function openWindow(selectedId: string): void {
      saved = staging;
      local = withStubs({
        connection: undefined,
        pendingStart: undefined,
        start: async () => {},
        onDidChangeConnection: connectionChanged.event,
      });
      const get = (id: string) => (id === saved.id ? saved : undefined);
      const remotes = { list: [staging], get, loadProfile: async () => saved };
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
    const createOrigin = () => ({ cluster: clusters.pin(), connection: { service: {} } as never });
    const buttons = {
      'Create Topic': () =>
        new FailureNotifier(stub, stub).offerToCreateTopic(createOrigin(), 'No topic.', 'orders'),
      'Register Schema': () =>
        new FailureNotifier(stub, stub).showSchemaFailure(createOrigin(), failure as never),
      'Start Practice Consumers': () => notifyStoppedActivities([activity as never], clusters.pin(), stub),
    };
    const changes = {
      'a switch': () => clusters.select('embedded'),
      'an edit of the name': () => edit({ name: 'prod' }),
      'an edit of the servers': () => edit({ bootstrapServers: ['broker.invalid:1'] }),
    };

    for (const [button, offer] of Object.entries(buttons)) {
      for (const [description, change] of Object.entries(changes)) {
        it(`rejects the button ${button} after ${description}`, async () => {
          openWindow('staging');
          clickAfter(change);
          await offer();
          assert.deepEqual(user.messages, [switchWarning('staging')]);
        });
      }
    }

    it('connects again after an edit that keeps the name and the servers', async () => {
      openWindow('staging');
      const cluster = clusters.pin();
      const first = await cluster.connect();
      await edit({});
      const second = await cluster.connect();
      assert.deepEqual([first?.signal.aborted, second?.signal.aborted, user.messages], [true, false, []]);
    });

    it('does not kill a broker of a cluster that has restarted', async () => {
      openWindow('embedded');
      const control = { nodes: [{ nodeId: 1, state: 'running' }], changeNode: mock.fn() };
      Object.assign(local, { connection: createFakeConnection(), control });
      user.selects = 'Broker 1';
      const killing = brokerCommands()['eddy.broker.kill'](clusters.pin(), {});
      connectionChanged.fire();
      await assert.rejects(killing, /The cluster was stopped, restarted/);
      assert.equal(control.changeNode.mock.callCount(), 0);
    });

    it('returns no connection after a switch during the start that the command has offered', async () => {
      openWindow('embedded');
      local.start = () => clusters.select('staging');
      clickAfter(async () => {});
      assert.equal((await clusters.pin().connect())?.service.profile.name, undefined);
      assert.deepEqual(user.messages, [switchWarning(embedded)]);
    });

    /** Returns true if the command continues after the layout prompt, during which `change` runs. */
    async function continuesPublishFile(change: () => unknown): Promise<boolean> {
      const cluster = clusters.pin();
      let isConnected = false;
      const connect = async (): Promise<undefined> => {
        isConnected = (await cluster.connect()) !== undefined;
      };
      mock.method(vsCodeDialogs, 'pick', async ([item]: readonly { value: unknown }[]) => {
        await change();
        return item?.value;
      });
      const document = { uri: { path: '/loans.json' }, getText: () => '{"a":1}\n{"a":2}\n' };
      Object.assign(window, { activeTextEditor: { document } });
      await produceFile(withStubs({ cluster: { connect } }) as never, undefined);
      Object.assign(window, { activeTextEditor: undefined });
      return isConnected;
    }

    it('stops Publish File after a switch from the stopped local cluster', async () => {
      openWindow('embedded');
      assert.equal(await continuesPublishFile(() => clusters.select('staging')), false);
      assert.deepEqual(user.messages, [switchWarning(embedded)]);
    });

    it('continues Publish File after a restart', async () => {
      openWindow('embedded');
      const start = (): void => {
        local.connection = createFakeConnection();
      };
      start();
      assert.equal(await continuesPublishFile(start), true);
    });
  });
});
