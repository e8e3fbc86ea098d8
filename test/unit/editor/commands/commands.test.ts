/** The commands of the activated extension, with a fake of `vscode` and a fake cluster. */

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { localError } from '../../../../src/client/errors.ts';
import { commandTable } from '../../../../src/views/commands/table.ts';
import {
  commands,
  type Disposable,
  env,
  registeredCommands,
  resetUser,
  stub,
  user,
  window,
  withStubs,
  workspace,
} from '../fakeVscode.ts';

const { activate, deactivate } = await import('../../../../src/extension.ts');
const { WindowClusters } = await import('../../../../src/editor/clusters/windowClusters.ts');
const { LocalCluster } = await import('../../../../src/editor/clusters/localCluster.ts');
const { Explorer } = await import('../../../../src/editor/explorer/explorer.ts');
const { TreePanes } = await import('../../../../src/editor/explorer/treePane.ts');

const readOnlyWarning = 'warning: staging is read-only. To allow changes, edit the cluster.';
const moves = [0, 1, 2].map((partition) => ({ topic: 'orders', partition, from: [1], to: [2] }));

/** Selects a cluster with the topic `orders`, whose partitions are being moved. */
function selectCluster(overrides: object = {}, readOnly = false): void {
  const service = {
    profile: { id: 'staging', name: 'staging', readOnly },
    metadata: async () => ({ brokers: [], topics: [{ name: 'orders', internal: false, partitions: [] }] }),
    admin: { listReassignments: async () => moves },
    ...overrides,
  };
  mock.getter(WindowClusters.prototype, 'current', () => ({ service }));
}

describe('commands of the extension', () => {
  const subscriptions: Disposable[] = [];
  const log = withStubs({ dispose() {} });
  let storage: string;

  before(async () => {
    storage = mkdtempSync(join(tmpdir(), 'eddy-commands-'));
    const state = withStubs({ get: (_key: string, fallback: unknown) => fallback });
    const storageUri = { fsPath: storage };
    const context = { subscriptions, storageUri, globalStorageUri: storageUri, secrets: stub };
    mock.method(window, 'createOutputChannel', () => log);
    await activate(withStubs({ ...context, workspaceState: state, globalState: state }) as never);
  });

  beforeEach(resetUser);
  afterEach(() => mock.restoreAll());

  after(async () => {
    await deactivate();
    for (const subscription of subscriptions) subscription.dispose();
    rmSync(storage, { recursive: true });
  });

  // VS Code disposes of the subscriptions while `deactivate` still runs, and a closed channel throws.
  it('keeps the log open while the cluster stops', () => {
    assert.ok(!subscriptions.includes(log));
  });

  it('registers exactly the commands of the table', () => {
    // The collapsed Learn view overrides VS Code's command.
    const expected = [...Object.keys(commandTable), 'eddy.learn.focus'];
    assert.deepEqual([...registeredCommands.keys()].sort(), expected.sort());
  });

  it('limits the names in the dialog that deletes topics, and keeps the count and the warning', async () => {
    const rows = Array.from({ length: 45 }, (_, index) => ({ topic: `tmp-${index}` }));
    const topics = rows.map(({ topic }) => ({ name: topic, internal: false, partitions: [] }));
    selectCluster({ metadata: async () => ({ brokers: [], topics }) });
    const showWarning = mock.method(window, 'showWarningMessage');
    await commands.executeCommand('eddy.topic.delete', rows[0], rows);
    const names = rows.slice(0, 10).map(({ topic }) => topic);
    const detail = `${names.join('\n')}\nand 35 more\n\nAll messages are deleted as well. This cannot be undone.`;
    assert.deepEqual(showWarning.mock.calls[0]?.arguments, [
      'Delete 45 topics?',
      { modal: true, detail },
      'Delete',
    ]);
  });

  it('prompts for the topic, runs the handler and refreshes', async () => {
    const createPartitions = mock.fn();
    const refresh = mock.method(Explorer.prototype, 'refresh', async () => {});
    selectCluster({ admin: { createPartitions } });
    Object.assign(user, { selects: 'orders', types: '3' });
    await commands.executeCommand('eddy.topic.addPartitions', { topic: 7 });
    assert.deepEqual(createPartitions.mock.calls[0]?.arguments, ['orders', 3]);
    assert.equal(refresh.mock.callCount(), 1);
  });

  for (const id of ['eddy.topic.messages', 'eddy.topic.publish', 'eddy.topic.delete', 'eddy.group.watch']) {
    it(`prompts for the target of ${id} in the palette`, async () => {
      mock.method(Explorer.prototype, 'refresh', async () => {});
      selectCluster({ groups: async () => [{ groupId: 'billing' }] });
      await commands.executeCommand(id);
      assert.deepEqual([user.quickPicks.length, user.messages], [1, []]);
    });

    it(`shows a hint instead of an empty list for ${id}`, async () => {
      mock.method(Explorer.prototype, 'refresh', async () => {});
      selectCluster({
        metadata: async () => ({ brokers: [], topics: [], completeness: 'complete' }),
        groups: async () => [],
      });
      await commands.executeCommand(id);
      assert.deepEqual(user.quickPicks, []);
      assert.match(user.messages.join(), /^information: Eddy found no (topics|consumer groups)/);
    });
  }

  it('offers only the brokers to which a command applies', async () => {
    const changeNode = mock.fn();
    const control = {
      nodes: [
        { nodeId: 1, state: 'running' },
        { nodeId: 2, state: 'killed' },
      ],
      changeNode,
    };
    mock.method(Explorer.prototype, 'refresh', async () => {});
    selectCluster();
    mock.getter(LocalCluster.prototype, 'control', () => control);
    await commands.executeCommand('eddy.broker.kill');
    user.selects = 'Broker 2';
    await commands.executeCommand('eddy.broker.start');
    assert.deepEqual(
      user.quickPicks.map((items) => items.map(({ label }) => label)),
      [['Broker 1'], ['Broker 2']],
    );
    assert.deepEqual(
      changeNode.mock.calls.map((call) => call.arguments),
      [[{ type: 'startNode', nodeId: 2 }]],
    );
  });

  it('shows a hint instead of an empty list of members', async () => {
    mock.method(Explorer.prototype, 'refresh', async () => {});
    selectCluster({ describeGroup: async () => ({ members: [] }) });
    await commands.executeCommand('eddy.group.removeMember', { group: 'billing' });
    assert.deepEqual(user.messages, ['information: billing has no members.']);
  });

  // VS Code calls a row's command with the row and the selection. During a redraw, it cannot resolve them.
  for (const [id, ...args] of [
    ['eddy.topic.messages', undefined, undefined],
    ['eddy.topic.publish', undefined, undefined],
    ['eddy.group.watch', undefined, undefined],
    ['eddy.topic.copyAsCommand', undefined, undefined],
    ['eddy.broker.editConfigs', undefined, undefined],
    ['eddy.broker.kill', undefined, undefined],
    ['eddy.topic.delete', { topic: 'orders' }, [{ topic: 'orders' }, undefined]],
  ] as const) {
    it(`does not run ${id} if the row of its context menu was deleted`, async () => {
      selectCluster();
      const execute = mock.method(commands, 'executeCommand');
      await commands.executeCommand(id, ...args);
      assert.deepEqual(user.messages, ['information: This row no longer exists.']);
      assert.deepEqual([execute.mock.callCount(), user.quickPicks], [1, []]);
    });
  }

  it('offers the rows that have the command if VS Code has lost the clicked one', async () => {
    const row = (topic: string, context: string) => ({
      node: { target: { topic }, view: { label: topic, context } },
    });
    const rows = [row('orders', 'topic.user'), row('_schemas', 'topic.internal'), row('P0', 'partition')];
    mock.method(TreePanes.prototype, 'listRows', () => [...rows, row('orders', 'workspaceTopic')]);
    selectCluster();
    await commands.executeCommand('eddy.topic.copyAsCommand', undefined, undefined);
    user.selects = '_schemas';
    await commands.executeCommand('eddy.topic.copyName', undefined, undefined);
    const offered = user.quickPicks.map((items) => items.map(({ label }) => label));
    assert.deepEqual(offered, [['orders'], ['orders', '_schemas']]);
    assert.equal(await env.clipboard.readText(), '_schemas');
  });

  it('needs no row for a command that only an editor has in its menu', async () => {
    selectCluster();
    // Register Schema passes these arguments on the Schemas row, which has neither a file nor a subject.
    await commands.executeCommand('eddy.schemas.registerFile', undefined, undefined);
    assert.deepEqual(user.messages, ['warning: This cluster has no schema registry.']);
  });

  it("runs a command of the view's title bar without a row", async () => {
    selectCluster({ metadata: () => Promise.reject(localError('NETWORK', 'No broker is reachable.')) });
    await commands.executeCommand('eddy.topic.create', undefined, undefined);
    assert.deepEqual(user.messages, ['error: No broker is reachable. (NETWORK)']);
  });

  it('shows the error of a handler, and still refreshes', async () => {
    const refresh = mock.method(Explorer.prototype, 'refresh', async () => {});
    selectCluster({ describeGroup: () => Promise.reject(localError('NETWORK', 'No coordinator.')) });
    await commands.executeCommand('eddy.group.delete', { group: 'billing' });
    assert.deepEqual(user.messages, ['error: No coordinator. (NETWORK)']);
    assert.equal(refresh.mock.callCount(), 1);
  });

  it('ends after Cancel without waiting for the refresh, so that the dashboard accepts the next click', async () => {
    const refresh = Promise.withResolvers<void>();
    mock.method(Explorer.prototype, 'refresh', () => refresh.promise);
    selectCluster();
    await commands.executeCommand('eddy.topic.addPartitions', { topic: 'orders' });
    refresh.reject(localError('NETWORK', 'No broker.'));
    await setImmediate();
    assert.deepEqual(user.messages, ['error: No broker. (NETWORK)']);
  });

  it('names the cluster of a failed change in a window with several', async () => {
    mock.method(Explorer.prototype, 'refresh', async () => {});
    const profile = { name: 'dev', listOtherClusters: () => [{ id: 'qa', name: 'qa' }] };
    selectCluster({ profile, describeGroup: () => Promise.reject(localError('NETWORK', 'No coordinator.')) });
    await commands.executeCommand('eddy.group.delete', { group: 'billing' });
    assert.deepEqual(user.messages, ['error: dev: No coordinator. (NETWORK)']);
  });

  it('reports no error if the window closes while a dialog is open', async () => {
    const cancellation = Object.assign(new Error('Canceled'), { name: 'Canceled' });
    mock.method(window, 'showWarningMessage', () => Promise.reject(cancellation));
    mock.method(Explorer.prototype, 'refresh', async () => {});
    selectCluster();
    await commands.executeCommand('eddy.topic.delete', { topic: 'orders' });
    assert.deepEqual(user.messages, []);
  });

  it('warns if the cluster has no schema registry', async () => {
    selectCluster();
    await commands.executeCommand('eddy.schemas.open');
    assert.deepEqual(user.messages, ['warning: This cluster has no schema registry.']);
  });

  it('shows an error that occurs while the topics are listed for the prompt', async () => {
    selectCluster({ metadata: () => Promise.reject(localError('NETWORK', 'No broker is reachable.')) });
    await commands.executeCommand('eddy.topic.addPartitions');
    assert.deepEqual(user.messages, ['error: No broker is reachable. (NETWORK)']);
  });

  for (const name of ['addPartitions', 'deleteRecords', 'publishFile']) {
    it(`rejects ${name} on a read-only cluster before any prompt`, async () => {
      selectCluster({}, true);
      await commands.executeCommand(`eddy.topic.${name}`);
      assert.deepEqual(user.quickPicks, []);
      assert.deepEqual(user.messages, [readOnlyWarning]);
    });
  }

  for (const [directive, message] of [
    ['', readOnlyWarning],
    [
      '-- @cluster: local\n',
      'error: This block is for cluster "local", but "staging" is selected. Switch to "local" to run it.',
    ],
  ] as const) {
    it(`does not publish a block to a read-only cluster: ${message}`, async () => {
      selectCluster({}, true);
      const text = `${directive}PRODUCER order\ntopic: orders\n{}\n`;
      mock.method(workspace, 'openTextDocument', async () => ({ version: 1, getText: () => text }));
      await commands.executeCommand('eddy.kafkaFile.produce', { uri: 'a.kafka', key: 'producer order 1' });
      assert.deepEqual(user.messages, [message]);
    });
  }

  it('lists the moves of a read-only cluster, but does not cancel one', async () => {
    selectCluster({}, true);
    user.selects = 'orders · Partition 1';
    await commands.executeCommand('eddy.topic.cancelMoves');
    assert.equal(user.quickPicks[0]?.length, 3);
    // The fake cluster cannot cancel a move, so an attempt would show an error.
    assert.deepEqual(user.messages, []);
  });

  it('lists the move of the clicked partition first, and selects it', async () => {
    selectCluster();
    await commands.executeCommand('eddy.topic.cancelMoves', { topic: 'orders', partition: 1 });
    assert.deepEqual(
      user.quickPicks[0]?.map(({ label, picked }) => [label, picked]),
      [
        ['orders · Partition 1', true],
        ['orders · Partition 0', false],
        ['orders · Partition 2', false],
      ],
    );
  });
});
