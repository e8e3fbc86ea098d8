/** Tests the deliveries in the Messages view, and its lists of exceptional and uncommitted messages. */
import assert from 'node:assert/strict';
import type {
  MessageHistory,
  OffsetSpan,
} from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import type { ClusterRequest } from '../../../../../src/cluster/server/control.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

describe('deliveries in the Messages view', () => {
  const clock = useFakeClock();
  const partition = { topic: 'orders', partition: 0 };
  let page: MessagesPage;

  beforeEach(async () => {
    page = new MessagesPage(clock);
    await page.createTopics('orders');
  });

  afterEach(() => page.session.close());

  const publish = (count: number) =>
    page.cluster.add(Array.from({ length: count }, (_, offset) => record(offset)));
  const shownOffsets = () => page.rows.map(({ offset }) => offset);
  const state = () => page.last('records').records;
  const deliveries = () => page.last('deliveries').deliveries;
  const single = (start: number): OffsetSpan => ({ start, end: start + 1 });
  const select = (offset: number) =>
    page.send({ type: 'selectRecord', position: { ...partition, offset }, all: false });

  async function poll(): Promise<void> {
    await page.session.poll();
    await clock.advance(1_000);
    await page.settle();
  }

  async function commit(offset: number): Promise<void> {
    page.cluster.committed.set('billing', [offset]);
    await page.refreshMetadata();
    await poll();
  }

  /** Makes the cluster report that `billing` has skipped the spans. */
  function reportSkipped(spans: readonly OffsetSpan[], completeFrom = 0): void {
    const history: MessageHistory = {
      publisher: 'shop',
      deliveries: [
        { group: 'audit', state: 'committed', count: 1, isExceptional: false },
        { group: 'billing', state: 'skipped', count: 0, isExceptional: true },
      ],
    };
    const request = async ({ type }: ClusterRequest) =>
      type === 'readHistory'
        ? { histories: [history] }
        : { partitions: [{ ...partition, spans, completeFrom }] };
    Object.assign(page.cluster.connection.service, { eddy: async () => ({ request }) });
  }

  it('updates the selected message from the offsets of another Kafka', async () => {
    const selected = () => deliveries().selected?.history.deliveries.map((item) => [item.state, item.gap]);
    await publish(3);
    await commit(1);
    await page.read('orders');
    await select(1);
    assert.deepEqual(selected(), [['waiting', 'notRecorded']]);
    await commit(2);
    assert.deepEqual(selected(), [['committed', 'notRecorded']]);
    assert.deepEqual(deliveries().groups, ['billing']);
    await page.read('orders', { kind: 'exceptional' });
    assert.deepEqual([state().subsetGap, shownOffsets()], ['notRecorded', []]);
  });

  it('marks only the exceptional rows, and reports a failure instead of old marks', async () => {
    await publish(3);
    reportSkipped([single(1)]);
    await page.read('orders');
    await poll();
    assert.deepEqual(
      deliveries().rows.map(({ offset, history }) => [offset, history.deliveries[0]?.group]),
      [[1, 'billing']],
    );
    Object.assign(page.cluster.connection.service, { eddy: () => Promise.reject(new Error('timed out')) });
    await poll();
    assert.deepEqual([deliveries().rows, deliveries().error], [[], 'timed out']);
  });

  it('finds exceptions before the live tail, and fetches each of them once', async () => {
    await publish(6_000);
    reportSkipped([single(2), single(4), single(5_990)]);
    await page.read('orders', { kind: 'exceptional' });
    await poll();
    assert.deepEqual([state().subsetGap, shownOffsets()], [null, [5_990, 4, 2]]);
    page.cluster.ranges.length = 0;
    reportSkipped([{ start: 2, end: 5 }, single(5_990)], 1);
    await clock.advance(1_000);
    await page.settle();
    assert.deepEqual([state().subsetGap, shownOffsets()], ['beyondHistory', [5_990, 4, 3, 2]]);
    assert.deepEqual(page.cluster.ranges, [{ ...partition, offset: 3, until: 4 }]);
  });

  it('shortens a long range at the limit, and keeps a single exception after it', async () => {
    await publish(6_000);
    reportSkipped([{ start: 0, end: 5_900 }, single(5_990)]);
    await page.read('orders', { kind: 'exceptional' });
    await poll();
    assert.deepEqual([state().subsetGap, state().shown, shownOffsets()[0]], ['limit', 5_000, 5_990]);
  });

  it('follows the commits of a group in both directions, and keeps a paused list in place', async () => {
    await publish(5);
    await commit(2);
    await page.read('orders', { kind: 'pending', group: 'billing' });
    await select(2);
    await commit(5);
    assert.deepEqual(shownOffsets(), [4, 3, 2]);
    await commit(1);
    await page.send({ type: 'pauseRecords', isPaused: false });
    assert.deepEqual(shownOffsets(), [4, 3, 2, 1]);
    await commit(4);
    assert.deepEqual([shownOffsets(), state().read], [[4], 1]);
    await page.read('orders', { kind: 'pending', group: 'biling' });
    assert.deepEqual([state().subsetGap, shownOffsets()], ['unknownGroup', []]);
  });

  it('reports an outage until it ends, and sends no requests while hidden', async () => {
    const problems = () => state().problems.map(({ name }) => name);
    await publish(2);
    await commit(1);
    page.cluster.isDown = true;
    await page.read('orders', { kind: 'pending', group: 'billing' });
    assert.deepEqual(problems(), ['NETWORK']);
    page.cluster.isDown = false;
    page.cluster.leaderless.add(0);
    await poll();
    assert.deepEqual(problems(), ['LEADER_NOT_AVAILABLE']);
    page.cluster.leaderless.clear();
    page.session.setActiveView(null);
    await page.settle();
    const { requestCount } = page.cluster;
    await poll();
    assert.equal(page.cluster.requestCount, requestCount);
    page.session.setActiveView('messages');
    await poll();
    assert.deepEqual([problems(), shownOffsets()], [[], [1]]);
  });
});
