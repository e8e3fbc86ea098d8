// @slow

import assert from 'node:assert/strict';
import { Emitter } from '../../../../../src/base/async/emitter.ts';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ClusterSnapshot } from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import type { ProgressUpdate, PublishResult } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DashboardViewState } from '../../../../../src/views/dashboard/dashboardViewState.ts';
import { ProgressSession } from '../../../../../src/views/dashboard/progress/progressSession.ts';
import { SendFollower } from '../../../../../src/views/dashboard/progress/sendFollower.ts';
import { getChoiceId, PublishHistory } from '../../../../../src/views/dashboard/publish/publishHistory.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';
import { FakeGroupService, topic } from '../../../client/groups/fakeGroupService.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { withProgress } from '../withProgress.ts';

describe('ProgressSession', () => {
  const clock = useFakeClock();
  let service: FakeGroupService;
  let session: ProgressSession;
  let update: ProgressUpdate | undefined;
  let status: 'reading' | 'retrying';
  let confirmSkip: () => Promise<boolean>;
  let topics: { name: string; id: string }[];
  let publishHistory: PublishHistory;
  let sendFollower: SendFollower;
  let clusters: { current: DashboardFrame['connection'] };
  let warnings: string[];
  let watchCount: number;
  const polled = new Emitter();

  beforeEach(() => {
    watchCount = 0;
    warnings = [];
    service = new FakeGroupService();
    update = undefined;
    status = 'reading';
    confirmSkip = async () => true;
    topics = [{ name: topic, id: 'first' }];
    const frame = {
      connection: { service },
      notifyActivity: () => undefined,
      postIfChanged(message: ProgressUpdate) {
        update = message;
      },
    };
    const live = {
      failure: undefined,
      pollCount: 0,
      focus: { listCodeGroups: () => [] },
      onDidChange: polled.event,
      updateDemand: async () => polled.fire(),
      watch() {
        watchCount++;
        return { dispose: () => void watchCount-- };
      },
      describeGroup: () => service.describeGroup(),
      get snapshot() {
        return {
          cluster: { topics },
          groups: [withProgress(service.group, { status, waiting: 1 })],
        } as unknown as ClusterSnapshot;
      },
    };
    publishHistory = new PublishHistory();
    clusters = { current: frame.connection as never };
    sendFollower = new SendFollower({ publishHistory, clusters, live, l10n: englishFormatter });
    session = new ProgressSession(frame as unknown as DashboardFrame, {
      sendFollower,
      l10n: englishFormatter,
      showSendWarning: (text) => warnings.push(text),
      shown: new DashboardViewState(),
      confirmSkip: () => confirmSkip(),
      embedded: () => undefined,
    });
  });

  afterEach(async () => {
    await session.close();
    sendFollower.dispose();
  });

  function disconnect(): void {
    clusters.current = undefined;
    polled.fire();
  }

  function publish(acks = 'all', fields: Partial<PublishResult> = {}): void {
    const partitions = [{ partition: 0, first: 2, last: 2, count: 1 }];
    publishHistory.add(service.profile, {
      id: 'a',
      at: Date.now(),
      topic,
      acks,
      partitions,
      ...fields,
    } as unknown as PublishResult);
  }

  /** Publishes a message on which the group gets stuck, and starts to skip it. */
  async function startSkip(): Promise<void> {
    publish();
    status = 'retrying';
    polled.fire();
    await clock.advance(1);
    void session.receive({ type: 'skipMessage', id: 'a', group: 'stock' });
    await clock.advance(1);
    assert.deepEqual(update?.skips, [
      { id: 'a', group: 'stock', state: 'waiting', members: 1, rejoinSeconds: 0 },
    ]);
  }

  it('does not count a stopped member as running while a skip waits', async () => {
    await startSkip();
    const { group } = service;
    const members = group.members.flatMap((member) => [member, { ...member, memberId: 'stopped' }]);
    service.describeGroup = async () => ({ ...group, members });
    Object.assign(service, {
      eddy: async () => ({ request: async () => ({ memberIds: ['stopped'], absent: [], rejoinWaitMs: 0 }) }),
    });
    await clock.advance(2_000);
    assert.deepEqual(update?.skips, [
      { id: 'a', group: 'stock', state: 'waiting', members: 1, rejoinSeconds: 0 },
    ]);
  });

  it('describes a group on a remote cluster only twice', async () => {
    publish();
    await clock.advance(5_000);
    assert.equal(service.describes, 2);
  });

  for (const [outcome, committed, limitMinutes] of [
    ['committed', 3, 1],
    ['waiting', 2, 30],
  ] as const) {
    it(`polls for ${limitMinutes} min without a dashboard if the group is ${outcome}`, async () => {
      await session.close();
      service.committed = committed;
      publish();
      await clock.advance(limitMinutes * 60_000 - 1_000);
      polled.fire();
      assert.deepEqual([watchCount, sendFollower.progress[0]?.groups[0]?.state], [1, outcome]);
      await clock.advance(2_000);
      polled.fire();
      assert.equal(watchCount, 0);
    });
  }

  it('follows and reports every topic of the newest action', async () => {
    publish('0', { id: 'earlier' });
    publish('all', { actionId: 'back' });
    publish('all', { actionId: 'back', id: 'b', topic: 'refunds' });
    assert.deepEqual(
      sendFollower.newestSends.map(({ id }) => id),
      ['b', 'a'],
    );
    await clock.advance(120_000);
    status = 'retrying';
    polled.fire();
    await clock.advance(1);
    assert.deepEqual([watchCount, warnings.length], [1, 1]);
    publish('0', { id: 'later' });
    assert.equal(sendFollower.newestSends.length, 1);
  });

  it('keeps polling while a committed message waits in a retry topic', async () => {
    const link = { topic: `${topic}-retry`, partition: 0, offset: 0, kind: 'retry' };
    const delivery = { group: 'stock', state: 'committed', count: 1, copies: [{ link }] };
    const histories = [{ deliveries: [delivery], deadLetters: [link] }];
    const response = { partitions: [], histories, overview: { topics: [], earlyCommitters: [] }, now: 0 };
    Object.assign(service, { committed: 3, eddy: async () => ({ request: async () => response }) });
    publish();
    await clock.advance(120_000);
    polled.fire();
    assert.deepEqual([watchCount, sendFollower.progress[0]?.groups[0]?.state], [1, 'retrying']);
  });

  for (const [view, count] of [
    ['messages', 1],
    ['publish', 0],
  ] as const) {
    it(`shows ${count} status lines for a failure while the ${view} view is open`, async () => {
      session.setActiveView(view);
      status = 'retrying';
      publish();
      await clock.advance(1);
      session.setActiveView('flow');
      polled.fire();
      assert.equal(warnings.length, count);
    });
  }

  const confirmations: Readonly<Record<string, () => Promise<boolean>>> = {
    'the user declines': async () => false,
    'another cluster is selected during the confirmation': async () => {
      disconnect();
      return true;
    },
  };
  for (const [reason, confirm] of Object.entries(confirmations)) {
    it(`skips nothing if ${reason}`, async () => {
      confirmSkip = confirm;
      status = 'retrying';
      publish();
      await clock.advance(1);
      service.clientId = undefined;
      await session.receive({ type: 'skipMessage', id: 'a', group: 'stock' });
      assert.deepEqual([service.committed, update?.skips], [2, []]);
    });
  }

  it('does not follow a send with acks=0', async () => {
    publish('0');
    await clock.advance(1);
    assert.deepEqual([update?.sends, watchCount], [[], 0]);
  });

  it('completes a skip while the dashboard is hidden', async () => {
    await startSkip();
    session.setActiveView(null);
    service.clientId = undefined;
    await clock.advance(2_100);
    assert.deepEqual(
      [service.committed, update?.sends[0]?.groups[0]?.state, update?.skips],
      [3, 'skipped', []],
    );
  });

  const cancellations: Readonly<Record<string, () => unknown>> = {
    'the user cancels it': () => session.receive({ type: 'cancelSkip', id: 'a', group: 'stock' }),
    'the history is cleared': () => publishHistory.clear(getChoiceId(service.profile)),
    'another cluster is selected': () => disconnect(),
    'the topic is created again': () => {
      topics[0] = { name: topic, id: 'second' };
      polled.fire();
    },
  };
  for (const [reason, cancel] of Object.entries(cancellations)) {
    it(`ends a skip when ${reason}`, async () => {
      await startSkip();
      await cancel();
      service.clientId = undefined;
      await clock.advance(2_100);
      assert.deepEqual([service.committed, update?.skips], [2, []]);
    });
  }
});
