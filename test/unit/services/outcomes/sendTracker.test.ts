import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import type { FailureOverview } from '../../../../src/cluster/diagnosis/history/deadLetterLinks.ts';
import type {
  GroupDelivery,
  MessageHistory,
} from '../../../../src/cluster/diagnosis/history/messageHistory.ts';
import type { PartitionProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import type { HistorySource } from '../../../../src/services/outcomes/sampleSends.ts';
import { SendTracker } from '../../../../src/services/outcomes/sendTracker.ts';
import { summarizeSend } from '../../../../src/views/dashboard/progress/summarizeSend.ts';
import { FakeGroupService, topic } from '../../client/groups/fakeGroupService.ts';
import { withProgress } from '../../views/dashboard/withProgress.ts';

const messages = { topic, partitions: [{ partition: 0, first: 2, last: 2 }], startedAt: 0, at: 0 };
const committed: GroupDelivery = { group: 'stock', state: 'committed', count: 1, isExceptional: false };
const retried: GroupDelivery = {
  ...committed,
  count: 10,
  repeat: { reason: 'seek', at: 0 },
  isExceptional: true,
};

let service: FakeGroupService;
let tracker: SendTracker;
let now: number;
let isHistoryDown: boolean;
/** The histories that differ from an ordinary commit, by offset. Undefined for another Kafka. */
let recorded: Map<number, Partial<MessageHistory>> | undefined;

let failures: FailureOverview;

const history: HistorySource & { readFailures(): Promise<FailureOverview> } = {
  readFailures: async () => failures,
  async listExceptions() {
    if (isHistoryDown) throw new Error('timed out');
    if (recorded === undefined) return undefined;
    const spans = [...recorded.keys()].map((start) => ({ start, end: start + 1 }));
    return [{ topic, partition: 0, spans, completeFrom: 0 }];
  },
  readRecorded: async (positions) =>
    positions.map(({ offset }) => ({
      publisher: undefined,
      deliveries: [committed],
      ...recorded?.get(offset),
    })),
};

function recordDelivery(delivery: GroupDelivery, offset = 2): void {
  recorded = new Map([[offset, { deliveries: [delivery] }]]);
}

const forgetfulListener = {
  name: topic,
  act: 'reads',
  service: 'stock',
  path: 'src/Shelf.java',
  line: 6,
  groupId: { kind: 'inferred', value: 'stock', reason: 'application-name' },
  neverAcknowledges: true,
} as const;
let locations: readonly (typeof forgetfulListener)[];

function createTracker(): void {
  recorded = undefined;
  isHistoryDown = false;
  failures = { topics: [], earlyCommitters: [] };
  locations = [];
  service = new FakeGroupService();
  now = 0;
  tracker = new SendTracker({
    history,
    code: { read: () => ({ locations }) },
    l10n: englishFormatter,
    describeGroup: () => service.describeGroup(),
    listCodeGroups: () => ['warehouse'],
    now: () => now,
  });
  tracker.add('send', messages);
}

/** Returns the state, the elapsed time, the next offset and the note after an update. */
async function progressAt(timeMs: number, progress: Partial<PartitionProgress> = {}) {
  now = timeMs;
  await tracker.update([withProgress(service.group, progress)]);
  const { state, elapsedMs, next, note } = tracker.progress[0]?.groups[0] ?? {};
  return [state, elapsedMs, next?.offset, note] as const;
}

describe('The note of a send', () => {
  beforeEach(createTracker);

  it('names a listener that never acknowledges', async () => {
    locations = [forgetfulListener];
    const fact = { type: 'received', offset: 2, at: 0, hasCommitted: true } as const;
    const [, , , note = ''] = await progressAt(1, { status: 'not-committing', fact });
    assert.match(note, /Shelf\.java:7 never calls acknowledge/);
  });

  it('names the broker failure behind a repeat', async () => {
    recordDelivery({ ...committed, count: 3, repeat: { reason: 'restart', at: 0, failedBroker: 2 } });
    const [state, , , note = ''] = await progressAt(1);
    assert.equal(state, 'committed');
    assert.match(note, /after a failure of broker 2/);
  });
});

describe('SendTracker', () => {
  beforeEach(createTracker);

  it('shows the history of the messages even if the failure topics cannot be read', async () => {
    const host = { l10n: englishFormatter, listCodeGroups: () => [], now: () => now };
    tracker = new SendTracker({
      ...host,
      history: { ...history, readFailures: () => Promise.reject(new Error('rejected')) },
      describeGroup: () => service.describeGroup(),
    });
    tracker.add('send', messages);
    recordDelivery(retried);
    assert.match((await tracker.update([service.group]))?.message ?? '', /rejected/);
    assert.equal(tracker.progress[0]?.groups[0]?.state, 'retried');
  });

  it('retains the time at which it first observed the commit', async () => {
    assert.deepEqual(await progressAt(10), ['waiting', 10, undefined, '']);
    service.committed = 3;
    await progressAt(40);
    assert.deepEqual(await progressAt(5_000), ['committed', 40, undefined, '']);
  });

  it('keeps the failure if its retry copy is deleted before a commit', async () => {
    const link = {
      topic: 'retries',
      partition: 0,
      offset: 0,
      kind: 'retry',
      group: 'stock',
      reason: 'busy',
    } as const;
    recordDelivery({ ...committed, copies: [{ link }] });
    assert.equal((await progressAt(1))[0], 'retrying');
    recordDelivery(committed);
    assert.equal((await progressAt(2))[0], 'retrying');
  });

  it('does not report that no group reads the topic while a group is still unread', async () => {
    await tracker.update([{ ...service.group, members: [], partitions: [], isPending: true }]);
    assert.equal(tracker.progress.length, 0);
    await tracker.update([]);
    assert.deepEqual(tracker.progress[0]?.groups, []);
  });

  it('distinguishes a stall on the message from a stall on an earlier one', async () => {
    assert.deepEqual(await progressAt(1, { status: 'not-committing', next: 1 }), ['stuckEarlier', 1, 1, '']);
    assert.equal((await progressAt(60_000))[0], 'waiting');
    assert.deepEqual(await progressAt(61_000, { status: 'retrying' }), ['stuck', 61_000, 2, '']);
  });

  it('reports a group without members as stopped, and a skip as skipped', async () => {
    await progressAt(1);
    service.clientId = undefined;
    assert.deepEqual(await progressAt(60_000, { status: 'stopped' }), ['stopped', 60_000, undefined, '']);
    service.committed = 3;
    tracker.markSkipped('stock', { topic, partition: 0, offset: 2 });
    recordDelivery(retried);
    assert.equal((await progressAt(61_000))[0], 'skipped');
  });

  it('reports a received message that an offset reset has passed as skipped', async () => {
    recordDelivery({ ...retried, state: 'skipped' });
    assert.equal((await progressAt(1))[0], 'skipped');
  });

  it('shows how a stopped group ended', async () => {
    service.clientId = undefined;
    const fact = { type: 'departed', cause: 'left-uncommitted', offset: 2, at: 0 } as const;
    assert.match(
      (await progressAt(1, { status: 'stopped', fact })).join(),
      /^stopped.*had received offset 2/,
    );
  });

  it('reports a late start, also without a history', async () => {
    service.committed = undefined;
    const fact = { type: 'startedLate', offset: 3, count: 3 } as const;
    assert.equal((await progressAt(1, { fact }))[0], 'missed');
    service.committed = 3;
    assert.equal((await progressAt(2))[0], 'missed');
  });

  it('omits a group that no longer subscribes to the topic', async () => {
    await progressAt(1, { status: 'unassigned', fact: { type: 'unsubscribed', topic } });
    assert.deepEqual(tracker.progress[0]?.groups, []);
  });

  it('shows what a consumer without a commit has received', async () => {
    service.committed = undefined;
    const fact = { type: 'received', offset: 2, at: 0, hasCommitted: false } as const;
    assert.match(
      (await progressAt(1_000, { fact, next: 2 })).join(),
      /^waiting.*Received offset 2 .* committed nothing/,
    );
    assert.match(
      (await progressAt(16_000, { fact, next: 2, status: 'not-committing' })).join(),
      /^stuck,16000,2,Received/,
    );
  });

  it('uses the start offset of a share group, and ignores an offset beyond the end', async () => {
    service.committed = 50;
    assert.equal((await progressAt(0))[0], 'waiting');
    Object.assign(service, { type: 'share', committed: 2 });
    assert.equal((await progressAt(60_000))[0], 'waiting');
    service.committed = 3;
    assert.equal((await progressAt(61_000))[0], 'committed');
  });

  it('finishes the last message of a share group by a lag that it has read after the send', async () => {
    Object.assign(service, { type: 'share', committed: 2 });
    const withLag = (lag: number) => {
      const partitions = service.group.partitions.map((item) => ({ ...item, end: 3, lag }));
      return { ...service.group, partitions };
    };
    const update = async (currentLag: number) => {
      service.describeGroup = async () => withLag(currentLag);
      await tracker.update([withLag(0)]);
      return tracker.progress[0]?.groups[0]?.state;
    };
    assert.equal(await update(1), 'waiting');
    assert.equal(await update(0), 'committed');
    assert.equal(await update(1), 'committed');
  });

  it('samples a group only until it has committed', async () => {
    await progressAt(0);
    await tracker.sample('send', [0, 0, 0, 0], new AbortController().signal, () => {
      service.committed = 3;
    });
    assert.equal(service.describes, 2);
  });

  it('limits the groups, the sends and the time', async () => {
    await tracker.update(
      Array.from({ length: 13 }, (_, index) => ({ ...service.group, groupId: `g${index}` })),
    );
    assert.deepEqual([tracker.progress[0]?.groups.length, tracker.progress[0]?.omittedGroups], [10, 3]);
    for (let index = 0; index < 25; index++) tracker.add(`${index}`, messages);
    await progressAt(0);
    assert.equal(tracker.progress.length, 20);
    assert.deepEqual(await progressAt(30 * 60_000), ['waiting', 0, undefined, '']);
    assert.equal(tracker.progress[0]?.isFollowed, false);
  });
});

describe('SendTracker with the history of an Eddy cluster', () => {
  beforeEach(() => {
    createTracker();
    service.committed = 3;
  });

  const cases: readonly (readonly [string, GroupDelivery, RegExp])[] = [
    ['an upper bound of the recorded commit time', { ...committed, committedAt: 40 }, /^committed,540,,$/],
    ['its own time if the clocks differ', { ...committed, committedAt: -40 }, /^committed,7000,,$/],
    ['a retry', retried, /^retried,.*after 10 deliveries.*after a seek/],
    ['a timeout', { ...retried, repeat: { reason: 'sessionTimeout', at: 0 } }, /^repeated,.*session timeout/],
    [
      'no warning for a normal wait',
      { ...committed, count: 3, repeat: { reason: 'backoff', at: 0 } },
      /^committed/,
    ],
    ['a message that was never received', { ...committed, state: 'skipped', count: 0 }, /^missed/],
    ['no retry of another group', { ...retried, group: 'audit' }, /^committed/],
  ];
  for (const [name, delivery, expected] of cases) {
    it(`reports ${name}`, async () => {
      recordDelivery(delivery);
      assert.match((await progressAt(7_000)).join(), expected);
    });
  }

  it('finds an exception in the middle of a large send, and ignores one before it', async () => {
    tracker.add('send', { ...messages, partitions: [{ partition: 0, first: 2, last: 1e6 }] });
    recordDelivery(retried, 1);
    assert.equal((await progressAt(1))[0], 'committed');
    recordDelivery(retried, 5_000);
    assert.match((await progressAt(2)).join(), /^retried,.*Offset 5000 /);
  });

  it('shows no ordinary commit of a retried message while the history cannot be read', async () => {
    recordDelivery({ ...retried, state: 'received' });
    await progressAt(1);
    isHistoryDown = true;
    assert.equal((await progressAt(2))[0], 'waiting');
  });

  it('retains a result that the history has discarded', async () => {
    recordDelivery(retried);
    await progressAt(1);
    recordDelivery({ ...committed, count: undefined, gap: 'beyondHistory' });
    assert.equal((await progressAt(2))[0], 'retried');
  });
});

describe('SendTracker with dead letters', () => {
  const link = {
    topic: 'dlt',
    partition: 0,
    offset: 0,
    kind: 'deadLetter',
    group: undefined,
    reason: 'No stock',
  } as const;
  const failed: GroupDelivery = { ...committed, isExceptional: true, copies: [{ link }] };
  const failure = { deliveries: [failed], deadLetters: [link] };
  const summarize = () => summarizeSend(tracker.progress[0] ?? assert.fail(), true, englishFormatter);
  beforeEach(createTracker);

  it('counts each failed message of a send once', async () => {
    tracker.add('send', { ...messages, partitions: [{ partition: 0, first: 2, last: 5 }] });
    recorded = new Map([4, 5].map((offset) => [offset, failure]));
    assert.equal((await progressAt(1))[3], 'Failed messages: at least 2.');
  });

  it('reports a failure before its commit, and after the dead letter was deleted', async () => {
    const uncommitted = { ...failure, deliveries: [{ ...failed, state: 'received' }] } as const;
    for (const evidence of [uncommitted, failure, {}]) {
      recorded = new Map([[2, evidence]]);
      await progressAt(1);
      assert.deepEqual(summarize(), { severity: 'warning', text: 'stock failed: No stock' });
      assert.equal(tracker.progress[0]?.deadLetterNote, undefined);
    }
  });

  it('reports a dead letter without an owner under the message, and suspects no group', async () => {
    recorded = new Map([[2, { deadLetters: [link] }]]);
    assert.equal((await progressAt(1))[0], 'committed');
    assert.deepEqual(summarize(), { severity: 'warning', text: 'Dead letter: No stock' });
    recorded.set(2, { possibleDeadLetter: link });
    assert.equal((await progressAt(2))[0], 'committed');
    assert.match(summarize()?.text ?? '', /or another one was forwarded to dlt/);
  });
});

describe('SendTracker with a group that stops', () => {
  beforeEach(createTracker);

  it('reports a stuck group as interrupted until it runs again', async () => {
    const { clientId } = service;
    await progressAt(1, { status: 'not-committing', next: 2 });
    service.clientId = undefined;
    await progressAt(2, { status: 'stopped' });
    assert.deepEqual(await progressAt(3, { status: 'stopped' }), ['interrupted', 3, undefined, '']);
    service.clientId = clientId;
    assert.equal((await progressAt(4))[0], 'waiting');
  });

  it('offers a skip only for a message that blocked the group before it stopped', async () => {
    const blockingAt = async (progress: Partial<PartitionProgress>) => {
      await progressAt(1, { waiting: 1, ...progress });
      return tracker.progress[0]?.groups[0]?.blocking?.offset;
    };
    assert.equal(await blockingAt({ status: 'stopped' }), undefined);
    assert.equal(await blockingAt({ status: 'retrying', next: 1 }), undefined);
    assert.equal(await blockingAt({ status: 'retrying' }), 2);
    assert.equal(await blockingAt({ status: 'stopped' }), 2);
    assert.equal(await blockingAt({ status: 'stopped', next: 0 }), undefined);
  });

  it('names the received messages instead of a skip if the group has stopped after several', async () => {
    await progressAt(1, { status: 'retrying', waiting: 1 });
    service.clientId = undefined;
    const fact = { type: 'departed', cause: 'left', at: 1, offset: 2, count: 3 } as const;
    await progressAt(2, { status: 'stopped', fact, waiting: 3, receivedUntil: 5 });
    assert.deepEqual(tracker.progress[0]?.groups[0]?.suspects, [{ topic, partition: 0, first: 2, last: 4 }]);
    assert.equal(tracker.progress[0]?.groups[0]?.blocking, undefined);
  });

  it('reports a group that has received the message as interrupted', async () => {
    service.clientId = undefined;
    recordDelivery({ ...committed, state: 'received' });
    assert.equal((await progressAt(1, { status: 'stopped' }))[0], 'interrupted');
  });
});

describe('A send to a topic with stopped groups', () => {
  const summarize = () => summarizeSend(tracker.progress[0] ?? assert.fail(), true, englishFormatter)?.text;
  const listStopped = () => tracker.progress[0]?.stoppedGroups?.map(({ groupId }) => groupId);
  const createStopped = (groupId: string, fact?: PartitionProgress['fact']) =>
    withProgress({ ...service.group, groupId, members: [] }, { status: 'stopped', fact, isFine: false });
  beforeEach(createTracker);

  it('reports the running group first, and then the stopped one that the code names', async () => {
    recordDelivery(committed);
    await tracker.update([createStopped('try1'), createStopped('warehouse'), service.group]);
    assert.equal(summarize(), 'stock committed it · warehouse has no running consumers');
    assert.deepEqual(listStopped(), ['warehouse', 'try1']);
    await tracker.update([createStopped('try1'), service.group]);
    assert.equal(summarize(), 'stock committed it');
  });

  it('folds a group that left just before the send, although it was last seen running', async () => {
    await progressAt(1);
    await tracker.update([createStopped('stock', { type: 'departed', cause: 'left', at: -1 })]);
    assert.deepEqual([tracker.progress[0]?.groups, listStopped()], [[], ['stock']]);
  });

  it('retains the commits of applications that stop later', async () => {
    service.committed = 3;
    await tracker.update([service.group, { ...service.group, groupId: 'audit' }]);
    await tracker.update(['stock', 'audit', 'warehouse'].map((groupId) => createStopped(groupId)));
    assert.equal(summarize(), 'stock, audit, warehouse committed it');
  });

  it('does not fold a group that stopped on the message', async () => {
    recordDelivery({ ...committed, state: 'received' });
    await tracker.update([createStopped('stock')]);
    assert.equal(tracker.progress[0]?.groups[0]?.state, 'interrupted');
  });

  it('folds the test runs that have committed the message, and leaves room for the application', async () => {
    service.committed = 3;
    const runs = Array.from({ length: 12 }, (_, index) => createStopped(`test-${index}`));
    await tracker.update([]);
    await tracker.update(runs);
    await tracker.update(runs);
    assert.equal(summarize(), 'test-0 committed it');
    await tracker.update([...runs, service.group]);
    assert.equal(summarize(), 'stock committed it');
    assert.equal(listStopped()?.length, 12);
  });

  it('retains the warning of an application that missed the message and then stopped', async () => {
    recordDelivery({ ...committed, state: 'skipped', count: 0 });
    await progressAt(1);
    await tracker.update([createStopped('stock')]);
    assert.equal(tracker.progress[0]?.groups[0]?.state, 'missed');
  });

  it('leaves room for the application after temporary groups have ended without the message', async () => {
    const runs = Array.from({ length: 12 }, (_, index) => ({
      ...createStopped(`console-consumer-${index}`, { type: 'departed', cause: 'left', at: 5 }),
      isFolded: true,
    }));
    await tracker.update(runs);
    await tracker.update([...runs, service.group]);
    assert.deepEqual([tracker.progress[0]?.groups[0]?.groupId, listStopped()?.length], ['stock', 12]);
  });

  it('gives only one line to later runs that missed the message, whatever their names', async () => {
    const runs = Array.from({ length: 12 }, (_, index) => createStopped(`try${index}`));
    const deliveries = runs.map(
      ({ groupId }) => ({ ...committed, group: groupId, state: 'skipped', count: 0 }) as const,
    );
    recorded = new Map([[2, { deliveries }]]);
    await tracker.update([]);
    await tracker.update(runs);
    await tracker.update([...runs, service.group]);
    const lines = tracker.progress[0]?.groups.map(({ groupId, state }) => `${groupId} ${state}`);
    assert.deepEqual([lines, listStopped()?.length], [['try0 missed', 'stock waiting'], 11]);
  });

  it('retains the outcome of a folded run', async () => {
    service.committed = 3;
    await tracker.update([]);
    await tracker.update([service.group, createStopped('try1')]);
    assert.equal(tracker.progress[0]?.stoppedGroups?.[0]?.state, 'committed');
  });

  it('follows a stopped group that starts again', async () => {
    await tracker.update([createStopped('stock')]);
    assert.equal(summarize(), 'No known group of this topic has running consumers.');
    assert.equal((await progressAt(1))[0], 'waiting');
    assert.deepEqual(listStopped(), []);
  });
});

describe('A copy without a known original', () => {
  beforeEach(createTracker);

  /** Returns the offset of the copy that makes the outcome unknown. */
  async function findDoubtAt(timeMs: number, at: number, owner?: string): Promise<number | undefined> {
    const unlinked = { topic: 'dlq', partition: 0, offset: at, at };
    failures = {
      ...failures,
      topics: [{ topic: 'dlq', owner, hasDeadLetters: false, unlinked, unread: [] }],
    };
    await progressAt(timeMs);
    return tracker.progress[0]?.deadLetter?.offset;
  }

  it('counts if it follows the start of the send, and its topic is not named after another one', async () => {
    assert.equal(await findDoubtAt(10, -1), undefined);
    assert.equal(await findDoubtAt(10, 5, 'refunds'), undefined);
    assert.deepEqual(tracker.progress[0]?.failureTopics, []);
    assert.equal(await findDoubtAt(10, 0, topic), 0);
    assert.equal(await findDoubtAt(10, 6), 6);
  });

  it('counts until shortly after the commit, and is not hidden by a later one', async () => {
    service.committed = 3;
    await progressAt(1_000);
    assert.equal(await findDoubtAt(9_000, 1_501), undefined);
    assert.equal(await findDoubtAt(9_000, 1_500), 1_500);
    assert.equal(await findDoubtAt(9_000, 8_000), 1_500);
  });

  it('counts while it is unread, unless all unread copies are too old or too new', async () => {
    const isInDoubt = async (...times: readonly (readonly [oldestAt: number, at: number])[]) => {
      const unread = times.map(([oldestAt, at]) => ({ topic: 'dlq', partition: 0, offset: 0, at, oldestAt }));
      const dlq = { topic: 'dlq', owner: topic, hasDeadLetters: false, unlinked: undefined, unread };
      failures = { ...failures, topics: [dlq] };
      await progressAt(9_000);
      return tracker.progress[0]?.deadLetter !== undefined;
    };
    service.committed = 3;
    await progressAt(1_000);
    assert.equal(await isInDoubt([-5, 0]), true);
    assert.equal(await isInDoubt([-5, -1], [1_501, 8_000]), false);
    assert.equal(await isInDoubt([1_500, 8_000]), true);
    assert.equal(await isInDoubt(), false);
  });

  it('counts if a group has appeared and committed between two updates', async () => {
    await tracker.update([]);
    service.committed = 3;
    await findDoubtAt(5_000, 4_900);
    assert.equal(await findDoubtAt(5_100, 4_900), 4_900);
  });

  it('counts after the next commit of a group that commits each fetch', async () => {
    const groupIds = [service.group.groupId];
    failures = { ...failures, earlyCommitters: groupIds, fetchCommitters: groupIds };
    service.end = 4;
    service.committed = 4;
    await progressAt(1_000);
    assert.equal(tracker.progress[0]?.groups[0]?.mayBeHandling, true);
    assert.equal(await findDoubtAt(30_000, 25_000), 25_000);
  });

  it('counts until the next commit of a group that commits before its handler ends', async () => {
    failures = { ...failures, earlyCommitters: [service.group.groupId] };
    service.committed = 3;
    await progressAt(1_000);
    assert.equal(tracker.progress[0]?.groups[0]?.mayBeHandling, true);
    service.committed = 4;
    await progressAt(20_000);
    assert.equal(tracker.progress[0]?.groups[0]?.mayBeHandling, false);
    assert.equal(await findDoubtAt(30_000, 25_000), undefined);
    assert.equal(await findDoubtAt(30_000, 19_000), 19_000);
  });
});

describe('A group whose process has exited', () => {
  beforeEach(createTracker);

  for (const [exitDelayMs, runningCount] of [
    [999, 0],
    [1_000, 1],
  ] as const)
    it(`${runningCount ? 'counts if that was after' : 'does not count if that was before'} the send`, async () => {
      await progressAt(10);
      const fact = { type: 'disconnected', at: -1_000, exitDelayMs } as const;
      await progressAt(20, { status: 'stopped', fact });
      assert.equal(tracker.progress[0]?.groups.length, runningCount);
    });
});
