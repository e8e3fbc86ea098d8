import assert from 'node:assert/strict';
import type { GroupTopicSnapshot, LagPoint } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { Announcer } from '../../../../webview/frame/announcer.ts';
import * as groups from '../../../../webview/groups/groupsState.ts';
import * as messages from '../../../../webview/messages/messagesState.ts';
import { parseHostMessage } from '../../../../webview/page/host.ts';
import * as watched from '../../../../webview/practice/watchedGroup.ts';
import * as publishing from '../../../../webview/publish/publishState.ts';
import { parseDraft } from '../../../../webview/publish/savedDraft.ts';
import { clusters, receive } from '../../../../webview/state/state.ts';
import { useFakeClock } from '../../fakeClock.ts';
import {
  draft,
  sampleGroupTopicSnapshot,
  sampleHostMessages,
  sends,
  topicName,
} from '../fixtures/sampleData.ts';

function point(at: number): LagPoint {
  return { at, lags: [1], ages: [0], total: 1, received: null, produced: 0, consumed: 0 };
}

function snapshot(at: number, reset: boolean, points: readonly LagPoint[]): GroupTopicSnapshot {
  return { ...sampleGroupTopicSnapshot(), at, reset, points };
}

describe('parseHostMessage', () => {
  it('accepts known messages', () => {
    for (const message of sampleHostMessages()) {
      assert.equal(parseHostMessage(message), message);
    }
    assert.deepEqual(parseHostMessage({ type: 'group', group: null }), { type: 'group', group: null });
    assert.deepEqual(parseHostMessage({ type: 'group' }), { type: 'group' });
  });

  it('ignores unknown or malformed messages', () => {
    for (const other of [
      null,
      'x',
      7,
      {},
      { type: 'toString' },
      { type: 'init' },
      { type: 'vscode-theme', theme: 1 },
    ]) {
      assert.equal(parseHostMessage(other), undefined);
    }
  });
});

describe('dashboard state', () => {
  beforeEach(() => {
    watched.watch.value = { group: 'billing', topic: '' };
    watched.live.value = undefined;
    watched.pausedGroup.value = null;
  });

  it('appends chart points, and replaces them on a reset', () => {
    const at = 1_000_000;
    groups.receive({ type: 'group', group: snapshot(at, true, [point(at - 1_000), point(at)]) });
    groups.receive({ type: 'group', group: snapshot(at + 1_000, false, [point(at + 1_000)]) });
    assert.equal(watched.live.value?.points.length, 3);
    groups.receive({ type: 'group', group: snapshot(at + 2_000, true, [point(at + 2_000)]) });
    assert.equal(watched.live.value?.points.length, 1);
  });

  it('keeps fifteen minutes of points', () => {
    groups.receive({ type: 'group', group: snapshot(1_000_000, true, [point(1_000), point(399_000)]) });
    assert.deepEqual(
      watched.live.value?.points.map((lagPoint) => lagPoint.at),
      [399_000],
    );
  });

  it("keeps a group's error until a snapshot arrives", () => {
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '' };
    groups.receive({ type: 'group', group: null, failure });
    assert.equal(watched.failure.value, failure);
    groups.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    assert.equal(watched.failure.value, undefined);
  });

  it('ignores a snapshot for an earlier selection', () => {
    watched.watch.value = { group: 'shipping', topic: '' };
    groups.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    assert.equal(watched.live.value, undefined);
    watched.watch.value = { group: 'billing', topic: 'another' };
    groups.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    assert.equal(watched.live.value, undefined);
    watched.watch.value = { group: 'billing', topic: topicName };
    groups.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    assert.notEqual(watched.live.value, undefined);
  });

  it('freezes the display while paused and keeps collecting samples', () => {
    groups.receive({ type: 'group', group: sampleGroupTopicSnapshot() });
    watched.pausedGroup.value = watched.live.value ?? null;
    const paused = groups.shownGroup.value;
    groups.receive({ type: 'group', group: snapshot(sampleGroupTopicSnapshot().at + 1_000, false, []) });
    assert.equal(groups.shownGroup.value, paused);
    assert.notEqual(watched.live.value, paused);
  });

  it('shows the result of the current publish only', () => {
    publishing.sending.value = { id: 'a', sent: 0, total: 1 };
    publishing.result.value = null;
    publishing.receive({ type: 'sends', sends, finished: 'b' });
    assert.notEqual(publishing.sending.value, null);
    publishing.receive({ type: 'progress', id: 'b', sent: 5, total: 9 });
    assert.equal(publishing.sending.value?.sent, 0);
    publishing.receive({ type: 'sends', sends, finished: 'a' });
    assert.equal(publishing.sending.value, null);
    assert.equal(publishing.result.value, sends[0]);
  });

  it('shows the result of a schedule that ended by itself', () => {
    publishing.result.value = null;
    publishing.schedule.value = { id: 'a', topic: 'a', intervalMs: 3_000, sent: 2, isStopping: false };
    publishing.receive({ type: 'sends', sends, finished: 'a' });
    publishing.receive({ type: 'schedule', schedule: null });
    assert.equal(publishing.result.value, sends[0]);
  });
});

describe('selecting another cluster', () => {
  for (const kind of ['publish', 'schedule']) {
    it(`shows the late result of a ${kind} only in the history`, () => {
      const original = clusters.value;
      const schedule = { id: 'a', topic: 'a', intervalMs: 3_000, sent: 2, isStopping: false };
      receive({ type: 'clusters', clusters: original });
      if (kind === 'publish') publishing.sending.value = { id: 'a', sent: 0, total: 1 };
      else publishing.receive({ type: 'schedule', schedule });
      receive({ type: 'clusters', clusters: { ...original, selected: 'other' } });
      publishing.receive({ type: 'sends', sends, finished: 'a' });
      const shown = [publishing.result.value, publishing.sending.value, publishing.sends.value];
      receive({ type: 'clusters', clusters: original });
      assert.deepEqual(shown, [null, null, sends]);
    });
  }

  it('clears the selections and the paused data of the views', () => {
    const original = clusters.value;
    const { markedRows, pauseReason, pendingSelection } = messages;
    receive({ type: 'clusters', clusters: original });
    markedRows.value = [];
    pauseReason.value = 'pause';
    pendingSelection.value = 3;
    watched.pausedGroup.value = { snapshot: sampleGroupTopicSnapshot(), points: [] };
    receive({ type: 'clusters', clusters: { ...original, selected: 'other' } });
    receive({ type: 'clusters', clusters: original });
    for (const state of [markedRows, pauseReason, pendingSelection, watched.pausedGroup])
      assert.equal(state.value, null);
  });
});

describe('the result of an action', () => {
  const clock = useFakeClock();
  const failure = { kind: 'exportFailed', message: 'disk full' } as const;

  it('is cleared when another cluster is selected', () => {
    const original = clusters.value;
    publishing.result.value = sends[0] ?? null;
    messages.result.value = failure;
    receive({ type: 'clusters', clusters: { ...original } });
    assert.deepEqual([publishing.result.value, messages.result.value], [sends[0], failure]);
    receive({ type: 'clusters', clusters: { ...original, selected: 'other' } });
    receive({ type: 'clusters', clusters: original });
    assert.deepEqual([publishing.result.value, messages.result.value], [null, null]);
  });

  it('is cleared when a file is published', () => {
    publishing.result.value = sends[0] ?? null;
    const files = sends.map((send) => ({ ...send, id: 'file', file: { name: 'a.json', tombstoneCount: 0 } }));
    publishing.receive({ type: 'sends', sends: files, finished: 'file' });
    assert.equal(publishing.result.value, null);
  });

  it('expires in Messages, unless it is a problem', async () => {
    const exported = { kind: 'exported', count: 1, file: 'a.csv' } as const;
    messages.receive({ type: 'recordsResult', result: exported });
    await clock.advance(10_000);
    assert.equal(messages.result.value, null);
    for (const result of [exported, failure]) messages.receive({ type: 'recordsResult', result });
    await clock.advance(10_000);
    assert.equal(messages.result.value, failure);
  });
});

describe('saved state', () => {
  it('restores a valid draft unchanged', () => {
    assert.deepEqual(parseDraft(JSON.parse(JSON.stringify(draft)), publishing.initialDraft), draft);
  });

  it("restores the position of a draft's dead letter, unless it is incomplete", () => {
    const position = { topic: 'orders-dlt', partition: 0, offset: 7, timestamp: 1_000 };
    const deadLetter = { ...position, sourceId: 'cluster topic', target: 'orders' };
    assert.deepEqual(parseDraft({ deadLetter }, publishing.initialDraft).deadLetter, deadLetter);
    assert.equal(parseDraft({ deadLetter: position }, publishing.initialDraft).deadLetter, undefined);
  });

  it('replaces invalid fields with defaults', () => {
    assert.deepEqual(parseDraft(undefined, publishing.initialDraft), publishing.initialDraft);
    const invalid = { topic: 3, headers: [null, { key: 'a' }], copies: -1, partition: 'x' };
    const parsed = parseDraft(invalid, publishing.initialDraft);
    assert.equal(parsed.topic, '');
    assert.equal(parsed.copies, 1);
    assert.equal(parsed.partition, null);
    assert.deepEqual(parsed.headers, [
      { key: '', value: '' },
      { key: 'a', value: '' },
    ]);
  });
});

describe('Announcer', () => {
  const clock = useFakeClock();

  it('announces at most once every five seconds, using the latest text', async () => {
    const announcer = new Announcer(() => Date.now());
    announcer.announce('first');
    assert.equal(announcer.text.value, 'first');
    await clock.advance(4_990);
    announcer.announce('second');
    announcer.announce('third');
    assert.equal(announcer.text.value, 'first');
    await clock.advance(10);
    assert.equal(announcer.text.value, 'third');
  });
});
