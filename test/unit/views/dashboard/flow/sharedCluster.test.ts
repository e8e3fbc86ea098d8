/** Tests which data the Flow view requests from a large remote cluster. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { toFlowCluster } from '../../../../../src/views/dashboard/flow/toFlowCluster.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { findTopic } from '../../../services/flow/flowSamples.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { record } from '../messages/recordFixtures.ts';
import { use } from './fakeFlowCode.ts';
import { FlowHarness } from './flowHarness.ts';

describe('FlowSession on a shared cluster', () => {
  const clock = useFakeClock();
  let cluster: FakeCluster;
  let flow: FlowHarness;
  const getCount = (topic: string) => findTopic(flow.last.graph, topic)?.messageCount;
  const listReadTopics = () => cluster.ranges.map(({ topic }) => topic);

  async function show(...topics: readonly string[]): Promise<void> {
    await Promise.all([
      flow.session.receive({ type: 'flowShown', topics, groups: [], detailedTopics: [] }),
      clock.advance(10_000),
    ]);
  }

  beforeEach(async () => {
    cluster = new FakeCluster();
    for (let index = 0; index < 120; index++) cluster.topics.set(`other-${index}`, [7]);
    for (const name of ['orders', 'orders-dlt', 'other-0-dlt']) cluster.topics.set(name, [3]);
    await cluster.add([record(2, { topic: 'orders-dlt' })]);
    flow = new FlowHarness(cluster.connection, true);
    // The fake cluster has no scheduler, which would count the messages in this way.
    const reader = flow.live.progressReader ?? assert.fail();
    const countMessages = reader.countMessages.bind(reader);
    reader.countMessages = (offsets) => countMessages(offsets, { readsMessages: false });
    await flow.live.focus.setPatterns(['orders']);
    await Promise.all([flow.open(), clock.advance(1_000)]);
  });

  afterEach(() => flow.close());

  it('counts the messages of the focus and of the rows on screen', async () => {
    assert.deepEqual([getCount('orders'), getCount('other-99')], [3, undefined]);
    assert.equal(flow.last.focus?.outsideTopicCount, 121);
    await show('other-99');
    assert.equal(getCount('other-99'), 7);
  });

  it('does not report a denied topic as missing, or its listener as stopped', async () => {
    cluster.connection.service.admin.listDeniedTopics = async () => ['salaries'];
    flow.code.change({
      locations: [use('payroll', 'reads', 'salaries'), use('shop', 'writes', 'refunds')],
      serviceIds: [
        { service: 'payroll', groupIds: ['payroll'], clientIds: [], transactionalIds: [], inferences: [] },
      ],
    });
    const getStates = () => ['salaries', 'refunds', 'payroll'].map((name) => flow.getNode(name).state);
    assert.deepEqual(getStates(), ['unknown', 'unknown', 'unknown']);
    await clock.advance(1_500);
    assert.deepEqual(getStates(), ['denied', 'missing', 'unknown']);
  });

  it('does not check the permission of a topic that the cluster lists', async () => {
    const check = mock.fn(async () => []);
    cluster.connection.service.admin.listDeniedTopics = check;
    cluster.topics.set('other-new', [1]);
    await clock.advance(10_000);
    assert.deepEqual([flow.getNode('other-new').state, check.mock.callCount()], ['exists', 0]);
  });

  it('reports the time of a dead letter until the newer ones are read', async () => {
    const getStaleTimes = () => flow.last.graph.latestDeadLetters?.map(({ staleAt }) => typeof staleAt);
    await cluster.add([record(3, { topic: 'orders-dlt' })]);
    await clock.advance(10_000);
    assert.deepEqual(getStaleTimes(), ['number']);
    await clock.advance(30_000);
    assert.deepEqual(getStaleTimes(), ['undefined']);
  });

  it('reports the time of a count only if it is old', () => {
    const offsetsAt = new Map([
      ['other-0', 1_000],
      ['other-1', 99_000],
    ]);
    const snapshot = { ...(flow.live.snapshot ?? assert.fail()), at: 100_000, offsetsAt };
    const { topics } = toFlowCluster(snapshot, undefined, [], new Set());
    assert.deepEqual(
      topics.flatMap(({ facts }) => facts?.staleAt ?? []),
      [1_000],
    );
  });

  it('reads no dead letters outside the focus, even if their topic is on screen', async () => {
    await show('other-0-dlt');
    assert.deepEqual(listReadTopics(), ['orders-dlt']);
  });

  it('does not read a busy dead-letter topic with every poll', async () => {
    for (let second = 0; second < 50; second++) {
      cluster.topics.set('orders-dlt', [4 + second]);
      await clock.advance(1_000);
    }
    assert.deepEqual(listReadTopics(), ['orders-dlt', 'orders-dlt']);
  });
});
