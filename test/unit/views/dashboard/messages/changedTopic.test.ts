/** Tests the Messages view when its list differs from the topic. */
import assert from 'node:assert/strict';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

describe('Messages of a changing topic', () => {
  const clock = useFakeClock();
  const position = { topic: 'orders', partition: 0, offset: 0 };
  let page: MessagesPage;

  beforeEach(async () => {
    page = new MessagesPage(clock);
    await page.createTopics('orders');
    await page.cluster.add([record(0), record(1)]);
    await page.read('orders');
    await page.send({ type: 'selectRecord', position, all: false });
  });

  afterEach(() => page.session.close());

  async function deleteBefore(low: number): Promise<void> {
    page.snapshot.offsets = [{ topic: 'orders', partition: 0, low, high: 2 }];
    Object.assign(page.cluster.connection.service, { offsets: async () => page.snapshot.offsets });
    await page.refreshMetadata();
  }

  it('clears the list, the counts and the selection when the topic is emptied', async () => {
    await deleteBefore(2);
    const { read, shown, isPaused } = page.last('records').records;
    assert.deepEqual([read, shown, isPaused, page.last('recordDetail').detail], [0, 0, false, null]);
  });

  it('reports that no messages are left only if the offsets of all partitions are known', async () => {
    await deleteBefore(2);
    assert.ok(page.last('records').records.removal);
    await page.createTopics('payments');
    await page.read('orders,payments', { kind: 'latest' });
    assert.equal(page.last('records').records.removal, undefined);
  });

  it('removes expired messages only after the list resumes', async () => {
    await deleteBefore(1);
    assert.equal(page.rows.length, 2);
    await page.send({ type: 'pauseRecords', isPaused: false });
    await page.refreshMetadata();
    assert.equal(page.rows.length, 1);
  });

  it('ignores the outdated offsets of a recreated topic', async () => {
    page.snapshot.offsets = [{ topic: 'orders', partition: 0, low: 9, high: 9 }];
    await page.refreshMetadata();
    assert.equal(page.rows.length, 2);
  });

  it('exports the whole topic from a paused list', async () => {
    await page.cluster.add([record(2)]);
    page.exportOptions = { scope: 'topic' };
    await Promise.all([page.send({ type: 'exportRecords' }), clock.advance(1_500)]);
    assert.equal(page.exported.trim().split('\n').length, 3);
  });

  it('does not treat ordinary messages as dead letters', async () => {
    assert.equal(page.last('records').records.hasDeadLetters, false);
    await page.cluster.add([record(2, { headers: { 'original-topic': 'carts' } })]);
    await page.send({ type: 'pauseRecords', isPaused: false });
    await page.send({ type: 'resendRecord', position: { ...position, offset: 2 } });
    assert.equal(page.last('draft').draft.topic, 'orders');
  });
});
