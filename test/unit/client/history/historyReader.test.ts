import assert from 'node:assert/strict';
import type { EddyControl } from '../../../../src/client/eddyControl.ts';
import { KafkaError } from '../../../../src/client/errors.ts';
import { HistoryReader } from '../../../../src/client/history/historyReader.ts';
import { listUncommittedRanges } from '../../../../src/client/history/uncommittedRanges.ts';
import type { GroupDetail } from '../../../../src/client/model.ts';
import { maxHistoryOffsets } from '../../../../src/cluster/diagnosis/history/messageHistory.ts';
import type { ClusterRequest, ClusterResponse } from '../../../../src/cluster/server/control.ts';
import { FakeGroupService, topic } from '../groups/fakeGroupService.ts';

const createGroup = (fields: Partial<FakeGroupService> = {}): GroupDetail =>
  Object.assign(new FakeGroupService(), fields).group;
const toPosition = (offset: number) => ({ topic, partition: 0, offset });

function connect(respond: (request: ClusterRequest) => ClusterResponse): HistoryReader {
  const request = async (body: ClusterRequest) => {
    assert.ok(JSON.stringify(body).length <= 4_096, 'the request is too large');
    return respond(body);
  };
  return new HistoryReader({
    eddy: async () => ({ request }) as EddyControl,
    describeGroups: async () => [createGroup()],
  });
}

describe('HistoryReader', () => {
  it('returns histories in the order of the positions, across request limits and short responses', async () => {
    const reader = connect((request) => {
      assert.equal(request.type, 'readHistory');
      const names = request.partitions.flatMap(({ partition, spans }) =>
        spans.flatMap(({ start, end }) =>
          Array.from({ length: end - start }, (_, index) => `${partition}:${start + index}`),
        ),
      );
      assert.ok(names.length <= maxHistoryOffsets);
      return {
        type: 'history',
        histories: names.slice(0, 700).map((publisher) => ({ publisher, deliveries: [] })),
      };
    });
    const positions = Array.from({ length: 1_500 }, (_, index) => [
      toPosition(1_500 - index),
      { topic: 't'.repeat(249), partition: 1 + (index % 200), offset: 1e15 + index },
    ]).flat();
    positions.push(toPosition(7));
    assert.deepEqual(
      (await reader.readHistories(positions)).map(({ publisher }) => publisher),
      positions.map(({ partition, offset }) => `${partition}:${offset}`),
    );
  });

  for (const skewMs of [-3_600_000, 0, 3_600_000])
    it(`converts the times of copies from a clock that differs by ${skewMs} ms`, async () => {
      const startedAt = Date.now();
      const reader = connect(() => {
        const now = Date.now() + skewMs;
        const unlinked = { ...toPosition(0), at: now };
        const unread = [{ ...unlinked, oldestAt: now }];
        const topics = [{ topic, owner: undefined, hasDeadLetters: false, unlinked, unread }];
        return { type: 'failures', overview: { topics, earlyCommitters: [] }, now };
      });
      const [{ unlinked, unread = [] } = {}] = (await reader.readFailures()).topics;
      for (const at of [unlinked?.at, unread[0]?.at, unread[0]?.oldestAt])
        assert.ok(at !== undefined && at >= startedAt && at <= Date.now(), `${at}`);
    });

  it('lists the exceptions of more topics than fit in one request', async () => {
    const reader = connect((request) => {
      assert.equal(request.type, 'listExceptions');
      const partitions = request.topics.map((name) => ({
        topic: name,
        partition: 0,
        spans: [],
        completeFrom: 1,
      }));
      return { type: 'exceptions', partitions };
    });
    const topics = Array.from({ length: 50 }, (_, index) => String(index).padEnd(249, 't'));
    assert.deepEqual(
      (await reader.listExceptions(topics))?.map((item) => item.topic),
      topics,
    );
  });

  const rejectWith = (name: 'INVALID_REQUEST' | 'CLUSTER_AUTHORIZATION_FAILED') =>
    connect(() => {
      throw new KafkaError({ code: -1, name, retriable: false, message: name });
    });

  it('uses the offsets after a denial', async () => {
    const reader = rejectWith('CLUSTER_AUTHORIZATION_FAILED');
    assert.deepEqual((await reader.readHistories([toPosition(1)]))[0]?.deliveries, [
      { group: 'stock', state: 'committed', count: undefined, isExceptional: false, gap: 'notRecorded' },
    ]);
    assert.equal(await reader.listExceptions([topic]), undefined);
  });

  it('reports a rejected query', async () => {
    await assert.rejects(rejectWith('INVALID_REQUEST').readHistories([toPosition(1)]), /INVALID_REQUEST/);
    await assert.rejects(rejectWith('INVALID_REQUEST').readFailures(), /INVALID_REQUEST/);
  });

  const failure = { name: 'NOT_COORDINATOR', message: '', retriable: true };
  const assignment = [{ topic: 'refunds', partitions: [0] }];
  const members = [{ memberId: 'a', clientId: 'a', host: '', assignment, subscribedTopics: ['refunds'] }];
  const cases: readonly (readonly [string, GroupDetail, string])[] = [
    ['a commit', createGroup(), 'committed,waiting'],
    ['no commit', createGroup({ committed: undefined }), 'unknown,unknown'],
    ['a commit beyond the end', createGroup({ committed: 50 }), 'unknown,unknown'],
    ['a share group', createGroup({ type: 'share' }), 'committed,unknown'],
    ['a failed description', { ...createGroup(), partitions: [], failure }, 'unknown,unknown'],
    ['a group that has unsubscribed', { ...createGroup(), members }, 'committed'],
    ['a group of other topics', { ...createGroup(), partitions: [] }, ''],
  ];
  for (const [name, group, expected] of cases) {
    it(`reports only what the offsets of another Kafka prove, for ${name}`, async () => {
      let describes = 0;
      const describeGroups = async () => {
        describes++;
        return [group];
      };
      const reader = new HistoryReader({ eddy: async () => undefined, describeGroups });
      const histories = await Promise.all([1, 2].map((offset) => reader.readHistories([toPosition(offset)])));
      const states = histories.flat().flatMap(({ deliveries }) => deliveries.map(({ state }) => state));
      assert.deepEqual([states.join(), describes], [expected, 1]);
    });
  }
});

describe('listUncommittedRanges', () => {
  it('starts at the commit, if that is within the log', () => {
    const offsets = [{ topic, partition: 0, low: 1, high: 3 }];
    const starts = [2, 0, 50, undefined].map(
      (committed) => listUncommittedRanges(createGroup({ committed }), offsets)[0]?.offset,
    );
    assert.deepEqual(starts, [2, 1, 1, 1]);
  });
});
