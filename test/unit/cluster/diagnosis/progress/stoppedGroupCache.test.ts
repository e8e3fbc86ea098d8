/** Compares a progress model that caches stopped groups with one that measures them in every update. */
// @slow

import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { GroupState, ProgressSource } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import type { ObservedClient } from '../../../../../src/cluster/diagnosis/events.ts';
import { LagRecorder } from '../../../../../src/cluster/diagnosis/lag/lagRecorder.ts';
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import {
  type ConsumerState,
  ProgressModel,
} from '../../../../../src/cluster/diagnosis/progress/progressModel.ts';
import { StoppedGroupCache } from '../../../../../src/cluster/diagnosis/progress/stoppedGroupCache.ts';
import { rules } from '../../../../../src/cluster/diagnosis/ruleTable.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';
import { playRecording } from '../table/playRecording.ts';
import { type MonitorInput, readRecording, selectCells } from '../table/recording.ts';

const orders = { topic: 'orders', partition: 0 };

class ModelPair {
  readonly cluster = new FakeCluster(rules[0] ?? assert.fail());
  readonly groups = new Map<string, GroupState>();
  readonly #caching = new ProgressModel();
  readonly #actualLag = new LagRecorder();
  readonly #expectedLag = new LagRecorder();
  #connectionCount = 0;

  constructor() {
    this.cluster.createTopic(orders.topic);
    this.cluster.append(orders, {}, {});
  }

  connect(clientId: string): ObservedClient {
    return fakeClient(clientId, undefined, ++this.#connectionCount);
  }

  observe(activity: Parameters<FakeCluster<unknown>['observe']>[0]): void {
    this.cluster.observe(activity);
    this.#caching.observe({ ...activity, at: this.cluster.now });
  }

  /** Asserts that both models agree, and returns the objects of the caching one. */
  compare(elapsedMs: number): readonly GroupProgress[] {
    const { cluster } = this;
    cluster.now += elapsedMs;
    const { now } = cluster;
    const source: ProgressSource = {
      now,
      reportsFetches: true,
      openTransactions: [],
      getRange: (partition) => cluster.getRange(partition),
      countPartitions: (topic) => cluster.countPartitions(topic),
      countMessages: (partition, offset) => cluster.countMessages(partition, offset),
    };
    const groups = [...this.groups.values()];
    const getTopicVersion = (): string => JSON.stringify(cluster.getRange(orders));
    const expected = cluster.progress.update(source, groups);
    const actual = this.#caching.update({ ...source, getTopicVersion }, groups);
    const { stopped } = this.#caching;
    assert.deepEqual(
      actual.groups.map((group) => stopped.withCurrentAges(group, now)),
      expected.groups,
    );
    assert.deepEqual(listWaits(actual), listWaits(expected));

    const measurement = { at: now, aheadMs: 0, source, groups };
    this.#actualLag.record({ ...measurement, progress: actual.groups, stopped });
    this.#expectedLag.record({ ...measurement, progress: expected.groups });
    for (const { groupId } of groups) {
      const read = (recorder: LagRecorder) => recorder.read(groupId, orders.topic, 1_000, now);
      assert.deepEqual(read(this.#actualLag), read(this.#expectedLag));
    }
    return actual.groups;
  }
}

/** One run of an application, with a coordinator connection and a fetch connection. */
class Consumer {
  readonly #pair: ModelPair;
  readonly #ids: { readonly client: ObservedClient; readonly groupId: string; readonly memberId: string };
  #fetcher: ObservedClient | undefined;
  #position: number;

  constructor(pair: ModelPair, groupId: string, clientId: string) {
    const client = pair.connect(clientId);
    this.#pair = pair;
    this.#ids = { client, groupId, memberId: `${clientId}-${client.connectionId}` };
    this.#position = this.#group.offsets[0]?.offset ?? 0;
  }

  join(): void {
    const { client, groupId, memberId } = this.#ids;
    const member = { ...fakeMember(client.clientId, orders), memberId };
    this.#pair.groups.set(groupId, fakeGroup(groupId, [member], this.#group.offsets));
    this.sendHeartbeat();
    this.readOffset();
  }

  sendHeartbeat(): void {
    this.#pair.observe({ type: 'memberActive', ...this.#ids });
  }

  readOffset(): void {
    this.#pair.observe({
      type: 'offsetRead',
      ...this.#ids,
      ...orders,
      offset: this.#group.offsets[0]?.offset,
    });
  }

  fetch(): void {
    this.#fetcher ??= this.#pair.connect(this.#ids.client.clientId);
    const until = this.#pair.cluster.getRange(orders)?.end ?? 0;
    const delivered = until > this.#position ? [{ ...orders, until }] : [];
    this.#pair.observe({ type: 'fetched', client: this.#fetcher, ...orders, offset: this.#position });
    this.#pair.observe({ type: 'fetchCompleted', client: this.#fetcher, delivered });
    this.#position = until;
  }

  commit(isAccepted = true): void {
    const commit = { ...orders, offset: this.#position };
    this.#pair.observe({ type: 'commitSent', ...this.#ids, ...commit });
    if (isAccepted) this.#pair.groups.set(this.#ids.groupId, { ...this.#group, offsets: [commit] });
  }

  remove(cause: 'left' | 'sessionTimeout'): void {
    const { groupId, memberId } = this.#ids;
    if (this.#group.members.length === 0) return;
    if (cause === 'left') this.#pair.observe({ type: 'leaveSent', ...this.#ids });
    this.#pair.observe({ type: 'memberRemoved', groupId, memberId, cause });
    this.#pair.groups.set(groupId, fakeGroup(groupId, [], this.#group.offsets));
  }

  disconnect(): void {
    this.#pair.observe({ type: 'disconnected', client: this.#ids.client });
    if (this.#fetcher !== undefined) this.#pair.observe({ type: 'disconnected', client: this.#fetcher });
  }

  get #group(): GroupState {
    return this.#pair.groups.get(this.#ids.groupId) ?? fakeGroup(this.#ids.groupId, []);
  }
}

function listWaits({ waitingPartitions }: ConsumerState): readonly unknown[] {
  return waitingPartitions.map(({ source, history, measurement }) => [source.now, history.wait, measurement]);
}

/** Returns the number of results that came from the cache. */
function playRandomHistory(seed: number): number {
  const random = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const pair = new ModelPair();
  const consumers = new Map<string, Consumer>();
  let previous: readonly GroupProgress[] = [];
  let cachedCount = 0;
  for (let step = 0; step < 40; step++) {
    const groupId = pick(['billing', 'shipping']);
    const clientId = pick(['kafkajs', 'kafkajs', `consumer-${groupId}-1`]);
    const consumer = consumers.get(groupId) ?? new Consumer(pair, groupId, clientId);
    consumers.set(groupId, consumer);
    const stop = (cause: 'left' | 'sessionTimeout'): void => {
      consumer.remove(cause);
      consumer.disconnect();
      consumers.delete(groupId);
    };
    const runOnce = (): void => {
      consumer.join();
      consumer.fetch();
      if (random() < 0.5) consumer.commit();
      stop('left');
    };
    const action = pick([
      runOnce,
      () => consumer.join(),
      () => consumer.sendHeartbeat(),
      () => consumer.readOffset(),
      () => consumer.fetch(),
      () => consumer.fetch(),
      () => consumer.commit(random() < 0.5),
      () => consumer.remove('sessionTimeout'),
      () => stop('left'),
      () => stop('sessionTimeout'),
      () => pair.cluster.append(orders, { timestamp: pair.cluster.now + pick([0, 20_000]) }),
      () => pair.observe({ type: 'holdChanged', mode: pick(['off', 'off', 'debugger'] as const) }),
      () => pair.observe({ type: 'consumerHoldChanged', groupId, clientId, isHeld: random() < 0.1 }),
    ]);
    action();
    for (const elapsedMs of [pick([1, 1_000]), pick([1_000, 8_000, 200_000])]) {
      const current = pair.compare(elapsedMs);
      cachedCount += current.filter((progress) => previous.includes(progress)).length;
      previous = current;
    }
  }
  return cachedCount;
}

/** Returns what the views read in each second, until a minute after the end of the recording. */
function sampleViews(recording: MonitorInput): readonly unknown[] {
  const samples: unknown[] = [];
  return playRecording(
    { ...recording, endedAt: recording.endedAt + 60_000 },
    (monitor) => samples.push([monitor.diagnose(), monitor.groups.readProgress(undefined)]),
    () => samples,
  );
}

describe('StoppedGroupCache', () => {
  afterEach(() => mock.restoreAll());

  it('changes no status or finding of real clients that have stopped or were killed', () => {
    const recordings = selectCells(['spring-record.stopped', 'kafkajs.killed']).map(readRecording);
    const find = mock.method(StoppedGroupCache.prototype, 'find');
    const cached = recordings.map(sampleViews);
    assert.ok(find.mock.calls.some(({ result }) => result !== undefined));
    find.mock.mockImplementation(() => undefined);
    assert.deepEqual(cached, recordings.map(sampleViews));
  });

  it('does not measure a stopped group again while a consumer with the same client ID is idle', () => {
    const pair = new ModelPair();
    const start = (groupId: string): Consumer => {
      const consumer = new Consumer(pair, groupId, 'kafkajs');
      consumer.join();
      consumer.fetch();
      consumer.commit();
      return consumer;
    };
    const stopped = start('test-run');
    stopped.remove('left');
    stopped.disconnect();
    pair.cluster.append(orders, {});
    const running = start('billing');
    const [first] = pair.compare(10_000);
    assert.deepEqual([first?.status, first?.waiting], ['stopped', 1]);

    running.sendHeartbeat();
    running.fetch();
    running.commit();
    assert.equal(pair.compare(1_000)[0], first);

    pair.cluster.append(orders, {});
    assert.equal(pair.compare(1)[0]?.waiting, 2);
  });

  it('returns the same progress, waits and lag history as a model without a cache', () => {
    let cachedCount = 0;
    for (let seed = 1; seed <= 40; seed++) cachedCount += playRandomHistory(seed);
    assert.ok(cachedCount > 500, `only ${cachedCount} results came from the cache`);
  });
});
