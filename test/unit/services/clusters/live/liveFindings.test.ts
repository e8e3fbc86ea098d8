/** Tests the polling of findings, and the actions that a finding offers. */
import assert from 'node:assert/strict';
import type { Subject } from '../../../../../src/cluster/diagnosis/rule.ts';
import {
  type ActionContext,
  listFindingActions,
} from '../../../../../src/services/clusters/live/displayedFinding.ts';
import {
  type FindingSource,
  LiveFindings,
  noFindings,
} from '../../../../../src/services/clusters/live/liveFindings.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { advanceSeconds, holdNextResponse } from './liveHarness.ts';

const subject = { role: 'consumer', groupId: 'billing', topic: 'orders', partition: 0, offset: 0 } as const;
const identity = {
  rule: 'stuck-consumer',
  key: 'billing',
  severity: 'error',
  since: 0,
  evidence: {},
} as const;
const stuck = { ...identity, subject, label: 'stuck', message: 'Stuck for 20 s.', fix: 'Skip it.' };
const permissions = { canWrite: true, hasProject: true };

describe('LiveFindings', () => {
  useFakeClock();
  let now: number;
  let live: LiveFindings;
  let report: Awaited<ReturnType<FindingSource['read']>>;
  let readCount: number;

  beforeEach(() => {
    now = Date.now();
    readCount = 0;
    live = new LiveFindings(() => now);
    report = { findings: [stuck], unavailableRules: [], isPaused: false };
  });
  afterEach(() => live.dispose());

  async function read(): Promise<typeof report> {
    readCount++;
    return await Promise.resolve(report);
  }

  async function poll(change: Partial<typeof report> = {}): Promise<readonly string[]> {
    report = { ...report, ...change };
    await live.refresh();
    return live.state.findings.map(({ message }) => message);
  }

  it('polls a local cluster without a watcher, and a remote cluster only with one', async () => {
    live.connect({ ...permissions, isRemote: true, read });
    assert.deepEqual([await poll(), readCount], [[], 0]);
    const watch = live.watch();
    assert.deepEqual(await poll(), [stuck.message]);
    watch.dispose();
    assert.deepEqual(live.state, noFindings);
    live.connect({ ...permissions, isRemote: false, read });
    assert.deepEqual(await poll(), [stuck.message]);
  });

  it('retains a message for a while if only its numbers change, but not if its subject changes', async () => {
    live.connect({ ...permissions, isRemote: false, read });
    await poll();
    let changeCount = 0;
    live.onDidChange(() => changeCount++);
    assert.deepEqual(await poll({ findings: [{ ...stuck, message: 'Stuck for 22 s.' }] }), [stuck.message]);
    assert.equal(changeCount, 0);
    now += 15_000;
    assert.deepEqual(await poll(), ['Stuck for 22 s.']);
    assert.deepEqual(await poll({ findings: [{ ...stuck, subject: { ...subject, offset: 1 } }] }), [
      stuck.message,
    ]);
  });

  it('reports suspended findings only if a pause has removed some', async () => {
    live.connect({ ...permissions, isRemote: false, read });
    await poll();
    const states: boolean[] = [];
    for (const isPaused of [true, true, false, true]) {
      await poll({ findings: [], isPaused });
      states.push(live.state.hasSuspendedFindings);
    }
    assert.deepEqual(states, [true, true, false, false]);
  });

  async function countReads(seconds: number): Promise<number> {
    readCount = 0;
    await advanceSeconds(seconds);
    return readCount;
  }

  it('polls a local cluster every 2 s until it is disposed', async () => {
    live.connect({ ...permissions, isRemote: false, read });
    assert.equal(await countReads(10), 5);
    live.dispose();
    await live.refresh();
    assert.deepEqual([readCount, await countReads(10)], [5, 0]);
  });

  it('polls a remote cluster every 5 s until its last view closes', async () => {
    live.connect({ ...permissions, isRemote: true, read });
    const [first, second] = [live.watch(), live.watch()];
    assert.equal(await countReads(10), 2);
    first.dispose();
    assert.deepEqual([live.state.findings.length, await countReads(10)], [1, 2]);
    second.dispose();
    assert.equal(await countReads(10), 0);
  });

  it('polls less often while the polls fail', async () => {
    live.connect({
      ...permissions,
      isRemote: false,
      read: () => read().then(() => Promise.reject(new Error('down'))),
    });
    assert.equal(await countReads(12), 2);
  });

  it('notifies the views of a report, and clears it when the connection changes', async () => {
    const states: unknown[] = [];
    live.onDidChange(() => states.push(live.state));
    const connect = { connectors: [], workerTopics: [] };
    report = {
      findings: [],
      connect,
      connectGaps: [{ reason: 'notFound' }],
      unavailableRules: ['poll-timeout'],
      isPaused: true,
      omittedTopicCount: 7,
    };
    live.connect({ ...permissions, isRemote: false, read });
    await poll();
    live.connect(undefined);
    assert.deepEqual(states, [
      { ...report, hasSuspendedFindings: false },
      { findings: [], unavailableRules: [], isPaused: false, hasSuspendedFindings: false },
    ]);
  });

  it('retains the message of each finding separately, and only while its words are the same', async () => {
    const audit = { ...stuck, key: 'audit' };
    live.connect({ ...permissions, isRemote: false, read });
    await poll({ findings: [stuck, audit] });
    const findings = [
      { ...stuck, message: 'Stuck for 1 min.' },
      { ...audit, message: 'Stuck for 22 s.' },
    ];
    assert.deepEqual(await poll({ findings }), ['Stuck for 1 min.', stuck.message]);
  });

  it('discards a response that arrives after the last view has closed', async () => {
    live.connect({ ...permissions, isRemote: true, read });
    live.watch().dispose();
    assert.deepEqual([await poll(), readCount], [[], 1]);
  });

  it('does not show the findings of one cluster while the next one is loading', async () => {
    const next = { ...permissions, isRemote: false, read };
    holdNextResponse(next, 'read');
    live.connect({ ...permissions, isRemote: false, read });
    live.connect(next);
    await advanceSeconds(1);
    assert.deepEqual(live.state, noFindings);
  });

  it('reports a failed poll', async () => {
    live.connect({ ...permissions, isRemote: false, read: () => Promise.reject(new Error('Timed out.')) });
    await poll();
    assert.equal(live.state.failure, 'Timed out.');
  });

  it('discards a response from the previous connection', async () => {
    live.connect({ ...permissions, isRemote: false, read });
    live.connect(undefined);
    assert.deepEqual([await poll(), readCount], [[], 1]);
  });
});

describe('listFindingActions', () => {
  it('offers the actions that the subject, the cluster and the workspace allow', () => {
    const list = (place: Subject, context: ActionContext) =>
      listFindingActions({ rule: 'stuck-consumer', subject: place, evidence: {} }, context).join(' ');
    assert.equal(list(subject, permissions), 'openMessage skipMessage goToCode resetOffsets disableRule');
    assert.equal(list({ ...subject, offset: undefined }, permissions), 'goToCode disableRule');
    const missing = { ...subject, offset: undefined, missingTopics: ['orders'] };
    assert.equal(list(missing, permissions), 'createTopics goToCode disableRule');
    assert.equal(list({ ...subject, role: 'producer' }, permissions), 'openMessage goToCode disableRule');
    assert.equal(list(subject, { canWrite: false, hasProject: false }), 'openMessage');
    assert.equal(list(missing, { canWrite: false, hasProject: false }), '');
    assert.equal(list({ ...subject, topic: undefined }, permissions), 'goToCode disableRule');
    assert.equal(list({ ...subject, groupId: undefined }, permissions), 'openMessage goToCode disableRule');
    assert.equal(list({ ...subject, partition: undefined }, permissions), 'goToCode disableRule');
    assert.equal(list({ role: 'producer' }, permissions), 'disableRule');
  });

  it('offers no skip if other messages can have failed', () => {
    const evidence = { suspects: [{ topic: 'orders', partition: 0, first: 3, last: 6 }] };
    const actions = listFindingActions({ rule: 'stuck-consumer', subject, evidence }, permissions);
    assert.equal(actions.join(' '), 'openMessage goToCode resetOffsets disableRule');
  });

  it('offers a reset only for skipped messages, and after the code that skips them', () => {
    const list = (rule: string) =>
      listFindingActions(
        { rule, subject: { ...subject, offset: undefined }, evidence: {} },
        permissions,
      ).join(' ');
    for (const rule of ['skipped-messages', 'ignored-commits'])
      assert.equal(list(rule), 'goToCode resetOffsets disableRule');
    for (const rule of ['unknown-topic', 'never-commits', 'poll-timeout'])
      assert.equal(list(rule), 'goToCode disableRule');
  });
});
