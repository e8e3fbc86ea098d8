/** Tests how status records change the state of Kafka Connect. */
import assert from 'node:assert/strict';
import { ConnectStore } from '../../../../../src/cluster/diagnosis/connect/connectStore.ts';
import { jsonRecord, statusValue } from './connectRecords.ts';

describe('ConnectStore', () => {
  let store: ConnectStore;
  const apply = (key: string, value: unknown, topic = 'status'): void =>
    store.applyStatus(topic, jsonRecord(`status-${key}`, value));
  const listTaskStates = () =>
    store.read()?.connectors.flatMap(({ tasks }) => tasks.map(({ state }) => state));

  beforeEach(() => {
    store = new ConnectStore();
    apply('task-cdc-1', statusValue('RUNNING'));
  });

  it('joins a connector with its tasks and active topics', () => {
    apply('connector-cdc', statusValue('RUNNING'));
    apply('task-cdc-0', statusValue('FAILED', { trace: 'a.Error: full' }));
    for (const topic of ['c', 'b', 'a']) apply(`topic-${topic}:connector-cdc`, {});
    apply('topic-b:connector-cdc', null);
    const running = { state: 'RUNNING', workerId: 'a:8083' };
    const tasks = [
      { id: 0, state: 'FAILED', workerId: 'a:8083', cause: 'Error: full' },
      { id: 1, ...running },
    ];
    assert.deepEqual(store.read()?.connectors, [
      { name: 'cdc', statusTopic: 'status', ...running, tasks, topics: ['a', 'c'] },
    ]);
  });

  it('hides a deleted connector, also if the partition of its task is read later', () => {
    apply('connector-cdc', null);
    apply('task-cdc-0', statusValue('FAILED'));
    assert.deepEqual(store.read()?.connectors, []);
  });

  it('lists no connector that has only active topics', () => {
    apply('topic-a:connector-cdc', {});
    apply('task-cdc-1', null);
    assert.deepEqual(store.read()?.connectors, []);
  });

  for (const [title, value, expected] of [
    ['ignores a late record of the previous owner', statusValue('UNASSIGNED', { worker_id: 'b' }), 'RUNNING'],
    ['accepts that the owner has stopped a task', statusValue('UNASSIGNED'), 'UNASSIGNED'],
    ['accepts the lower generation of a new group', statusValue('FAILED', { generation: 1 }), 'FAILED'],
    ['ignores a malformed value', { state: 'FAILED' }, 'RUNNING'],
  ] as const) {
    it(title, () => {
      apply('task-cdc-1', value);
      assert.deepEqual(listTaskStates(), [expected]);
    });
  }

  it('separates Connect clusters', () => {
    apply('task-cdc-1', statusValue('PAUSED'), 'other');
    assert.deepEqual(listTaskStates(), ['PAUSED', 'RUNNING']);
    store.deleteTopic('status');
    assert.deepEqual(listTaskStates(), ['PAUSED']);
  });

  it('limits the active topics without losing a status', () => {
    for (let index = 0; index <= 10_000; index++) apply(`topic-t${index}:connector-cdc`, {});
    assert.equal(store.read()?.connectors[0]?.topics.length, 10_000);
    assert.deepEqual(listTaskStates(), ['RUNNING']);
  });
});
