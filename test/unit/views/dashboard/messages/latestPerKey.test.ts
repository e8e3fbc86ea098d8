/** Tests the start position that shows the latest message of each key. */
import assert from 'node:assert/strict';
import { MessagesReader } from '../../../../../src/views/dashboard/messages/messagesReader.ts';
import { RecordStore } from '../../../../../src/views/dashboard/messages/recordStore.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { offsetsOf, record } from './recordFixtures.ts';

describe('Messages with the latest value per key', () => {
  const clock = useFakeClock();
  let page: MessagesPage;
  let nextOffset: number;

  beforeEach(async () => {
    page = new MessagesPage(clock);
    page.cluster.batchSize = 2;
    nextOffset = 0;
    await page.createTopics('orders');
  });

  afterEach(() => page.session.close());

  /** Publishes `key=value`, a tombstone for `key`, or a message without a key for `=value`. */
  async function publish(...messages: readonly string[]): Promise<void> {
    const pairs = messages.map((message) => message.split('='));
    await page.cluster.add(
      pairs.map(([key, value = null]) => record(nextOffset++, { key: key || null, value })),
    );
    await page.settle();
  }

  const listed = (): string => page.rows.map(({ key, value }) => `${key}=${value}`).join(' ');
  const read = (): Promise<void> => page.read('orders', { kind: 'latestPerKey' });

  it('replaces values, removes deleted keys, and stays live', async () => {
    await publish('a=1', 'a=2', 'b=1', 'c=1', 'b', '=1', 'c=2');
    await read();
    assert.deepEqual([listed(), page.last('records').records.read], ['c=2 a=2', 7]);
    await publish('c', 'b=3', 'a=3');
    assert.equal(listed(), 'a=3 b=3');
  });

  it('applies the filter to the latest values only', async () => {
    await publish('a=new', 'b=new');
    await read();
    await page.send({ type: 'filterRecords', filter: { text: 'new', mode: 'text', matchCase: false } });
    await publish('a=paid');
    assert.equal(listed(), 'b=new');
  });

  it('keeps a paused list unchanged until it resumes', async () => {
    await publish('a=1', 'b=1', 'c=1');
    await read();
    await page.send({ type: 'pauseRecords', isPaused: true });
    await publish('a=2', 'b', 'd=1', 'a=3', 'd');
    assert.equal(listed(), 'c=1 b=1 a=1');
    await page.send({ type: 'pauseRecords', isPaused: false });
    assert.equal(listed(), 'a=3 c=1');
  });

  it('stops only when the keys exceed the limit, however many messages they have', async () => {
    await publish('a=1', 'b=1', 'a=2', 'b=2', 'a=3', 'b=3', 'c=1', 'a=4', 'd=1', 'e=1');
    const store = new RecordStore({ records: 3, bytes: 1_000_000, latestPerKey: true }, undefined);
    const reader = new MessagesReader({
      service: page.cluster.connection.service,
      query: { topic: 'orders', from: { kind: 'latestPerKey' }, partitions: null, uncommitted: false },
      partitions: [{ topic: 'orders', partition: 0 }],
      store,
      onChange: () => undefined,
    });
    await reader.run();
    await clock.advanceUntil(() => reader.phase !== 'loading');
    assert.deepEqual([reader.phase, offsetsOf(store.list.all)], ['full', [5, 6, 7]]);
  });
});
