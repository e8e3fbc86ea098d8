import assert from 'node:assert/strict';
import { KafkaError } from '../../../../../src/client/errors.ts';
import { Activities } from '../../../../../src/services/clusters/live/activities.ts';
import {
  PracticePool,
  type PracticeStarter,
} from '../../../../../src/views/dashboard/groups/practicePool.ts';
import { FakeConsumer } from '../fakeCluster.ts';

const target = { group: 'practice', topic: 'a.b' };
const otherTarget = { group: 'practice', topic: 'c.d' };

describe('PracticePool', () => {
  let started: FakeConsumer[];
  let changes: number;
  let activities: Activities;
  let pool: PracticePool;
  const starter: PracticeStarter = {
    profile: { id: 'embedded', name: 'Embedded', bootstrapServers: [] },
    start: (options) => {
      const consumer = new FakeConsumer(options);
      started.push(consumer);
      return consumer;
    },
  };

  beforeEach(() => {
    started = [];
    changes = 0;
    activities = new Activities();
    pool = new PracticePool(activities, { snapshot: undefined });
    pool.onDidChange(() => changes++);
  });

  function names(): readonly string[] {
    return pool.view.consumers.map((row) => row.name);
  }

  it('starts and stops consumers to reach the requested count, up to five', async () => {
    await pool.set(starter, target, 3);
    assert.deepEqual(names(), ['practice-1', 'practice-2', 'practice-3']);
    assert.deepEqual(started[0]?.options.topics, ['a.b']);
    await pool.set(starter, target, 1);
    assert.deepEqual(names(), ['practice-1']);
    assert.deepEqual(
      started.map((consumer) => consumer.state.phase),
      ['joining', 'closed', 'closed'],
    );
    await pool.set(starter, target, 99);
    assert.equal(names().length, 5);
  });

  it('closes the running consumers when the topic changes', async () => {
    await pool.set(starter, target, 2);
    await pool.set(starter, otherTarget, 1);
    assert.deepEqual(
      started.map((consumer) => consumer.state.phase),
      ['closed', 'closed', 'joining'],
    );
    assert.equal(pool.view.topic, 'c.d');
  });

  it('closes the running consumers when the protocol changes', async () => {
    await pool.set(starter, target, 2);
    await pool.set(starter, target, 2, 'consumer');
    assert.deepEqual(
      started.map(({ options, state }) => [options.protocol, state.phase]),
      [
        ['classic', 'closed'],
        ['classic', 'closed'],
        ['consumer', 'joining'],
        ['consumer', 'joining'],
      ],
    );
    assert.equal(pool.view.protocol, 'consumer');
  });

  it('applies the last of several concurrent requests', async () => {
    await Promise.all([
      pool.set(starter, target, 1),
      pool.set(starter, otherTarget, 4),
      pool.set(starter, otherTarget, 2),
    ]);
    assert.equal(names().length, 2);
    const open = started.filter((consumer) => consumer.state.phase !== 'closed');
    assert.deepEqual(
      open.map((consumer) => consumer.options.topics),
      [['c.d'], ['c.d']],
    );
  });

  it('sets the rate of one consumer, or of all current and future consumers', async () => {
    await pool.set(starter, target, 2);
    pool.setRate('practice-2', 5);
    assert.deepEqual(
      pool.view.consumers.map((row) => row.messagesPerSecond),
      [50, 5],
    );
    pool.setRate(null, 200);
    await pool.set(starter, target, 3);
    assert.deepEqual(
      pool.view.consumers.map((row) => row.messagesPerSecond),
      [200, 200, 200],
    );
  });

  it("gives a group's own rate to its added consumers, and not to other groups", async () => {
    const listRates = () => pool.view.consumers.map((row) => row.messagesPerSecond);
    pool.setGroupRate('example', 15);
    await pool.set(starter, { ...target, group: 'example' }, 2);
    assert.deepEqual(listRates(), [15, 15]);
    pool.setRate(null, 5);
    await pool.set(starter, { ...target, group: 'example' }, 3);
    assert.deepEqual(listRates(), [5, 5, 5]);
    await pool.set(starter, target, 1);
    assert.deepEqual(listRates(), [50]);
  });

  it("reserves a killed consumer's name until it leaves the group", async () => {
    await pool.set(starter, target, 2);
    await pool.kill('practice-1');
    assert.deepEqual(names(), ['practice-2']);
    assert.equal(pool.getConsumerInfo('practice').get('practice-1')?.killed, true);
    await pool.set(starter, target, 2);
    assert.deepEqual(names(), ['practice-2', 'practice-3']);
    pool.forgetKilled(new Set(['practice-2', 'practice-3']));
    assert.equal(pool.getConsumerInfo('practice').has('practice-1'), false);
  });

  it('reports no consumers for other groups', async () => {
    await pool.set(starter, target, 2);
    assert.equal(pool.getConsumerInfo('billing').size, 0);
  });

  it('fires a change event for visible changes, not for every record', async () => {
    await pool.set(starter, target, 1);
    const before = changes;
    for (let processed = 1; processed <= 100; processed++) {
      started[0]?.change({ processed });
    }
    assert.equal(changes, before);
    started[0]?.change({ phase: 'consuming', assignment: [{ topic: 'a.b', partitions: [0, 1] }] });
    assert.equal(changes, before + 1);
    assert.deepEqual(pool.view.consumers[0]?.partitions, [0, 1]);
  });

  it('reports why a consumer cannot join', async () => {
    await pool.set(starter, target, 1);
    const fields = { code: 23, name: 'INCONSISTENT_GROUP_PROTOCOL', retriable: false, message: 'No.' };
    started[0]?.change({ phase: 'failed', error: new KafkaError(fields) });
    assert.deepEqual(pool.view.consumers[0]?.error, { name: fields.name, message: 'No.' });
  });

  it('closes all consumers on closeAll()', async () => {
    await pool.set(starter, target, 2);
    await pool.closeAll();
    assert.deepEqual(
      started.map((consumer) => consumer.state.phase),
      ['closed', 'closed'],
    );
    assert.deepEqual(names(), []);
  });
});
