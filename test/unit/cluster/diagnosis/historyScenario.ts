/** Plays consumers with the same client ID on a topic with two partitions. Each step takes 250 ms. */
import assert from 'node:assert/strict';
import type { ClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import type { GroupState } from '../../../../src/cluster/diagnosis/clusterState.ts';
import type { MemberRemoved, ObservedClient } from '../../../../src/cluster/diagnosis/events.ts';
import { DeliveryHistory } from '../../../../src/cluster/diagnosis/history/deliveryHistory.ts';
import { type GroupRecord, listGroupRecords } from '../../../../src/cluster/diagnosis/history/groupRecord.ts';
import { ProgressModel } from '../../../../src/cluster/diagnosis/progress/progressModel.ts';
import { openTransaction } from '../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from './fakeCluster.ts';

let nextId = 10_000;

export class HistoryScenario {
  readonly topic: string;
  readonly family: ClientFamily;
  readonly history: DeliveryHistory;
  readonly cluster: FakeCluster<unknown>;
  markers: readonly number[] = [];

  constructor({ topic = 'orders', firstOffset = 0, maxSpans = 1_000, family = 'java' as ClientFamily } = {}) {
    this.family = family;
    this.topic = topic;
    this.history = new DeliveryHistory(
      (_, offset) => offset + Number(this.markers.includes(offset)),
      maxSpans,
    );
    this.cluster = new FakeCluster<unknown>(openTransaction, new ProgressModel(this.history));
    this.cluster.createTopic(topic, 2);
    this.cluster.append({ topic, partition: 0 }, {});
    for (const partition of [0, 1]) this.history.addAppend({ topic, partition, leaderEpoch: 0, firstOffset });
  }

  start(groupId = 'billing'): PlayedConsumer {
    return new PlayedConsumer(this, groupId).join();
  }

  findRecord(partition = 0, groupId = 'billing'): GroupRecord {
    const name = { topic: this.topic, partition };
    const records = listGroupRecords(name, this.cluster.progress, this.cluster.groups);
    return records.find((record) => record.read(0, false)?.group === groupId) ?? assert.fail(groupId);
  }

  /** Describes the first messages, with `!` for a mark. It also checks that exactly these are listed. */
  summarize(messageCount: number, partition = 0, groupId = 'billing'): string {
    const record = this.findRecord(partition, groupId);
    const { spans } = record.listExceptions();
    return Array.from({ length: messageCount }, (_, offset) => {
      const { state, count, gap, repeat, isExceptional } =
        record.read(offset, this.markers.includes(offset)) ?? {};
      assert.equal(
        spans.some(({ start, end }) => offset >= start && offset < end),
        isExceptional,
      );
      const words = [
        state,
        String(count ?? gap),
        repeat?.reason,
        repeat?.isShared && 'shared',
        isExceptional && '!',
      ];
      return words.filter(Boolean).join(' ');
    }).join(', ');
  }

  /** Compares the summary of as many messages as `expected` lists. */
  expectStates(expected: string, partition = 0, groupId = 'billing'): void {
    assert.equal(this.summarize(expected.split(', ').length, partition, groupId), expected);
  }
}

class PlayedConsumer {
  readonly #scenario: HistoryScenario;
  readonly #groupId: string;
  #coordinator: ObservedClient;
  #fetcher: ObservedClient;
  readonly #secondFetcher: ObservedClient;
  #memberId = '';

  constructor(scenario: HistoryScenario, groupId: string) {
    this.#scenario = scenario;
    this.#groupId = groupId;
    this.#coordinator = connect(scenario);
    this.#fetcher = connect(scenario);
    this.#secondFetcher = connect(scenario);
  }

  join(): this {
    const { topic } = this.#scenario;
    const memberId = `app-${nextId++}`;
    this.#memberId = memberId;
    this.#setGroup([{ ...fakeMember('app', { topic, partition: 0 }), memberId }]);
    return this.heartbeat().readOffsets();
  }

  heartbeat(): this {
    const member = { groupId: this.#groupId, memberId: this.#memberId };
    return this.#send({ type: 'memberActive', client: this.#coordinator, ...member });
  }

  readOffsets(): this {
    const { topic } = this.#scenario;
    for (const partition of [0, 1]) {
      const offset = this.#group.offsets.find((item) => item.partition === partition)?.offset;
      this.#send({
        type: 'offsetRead',
        client: this.#coordinator,
        groupId: this.#groupId,
        topic,
        partition,
        offset,
      });
    }
    return this;
  }

  /** Receives the same offsets of each partition in one response. */
  fetch(offset: number, until: number, partitions = [0]): this {
    const [{ topic }, client] = [this.#scenario, this.#fetcher];
    for (const partition of partitions)
      this.#send({ type: 'fetched', client, topic, partition, offset, readsCommitted: true });
    const delivered = partitions.map((partition) => ({ topic, partition, until }));
    return this.#send({ type: 'fetchCompleted', client, delivered });
  }

  /** Sends the next fetch, as a Java consumer does when it passes messages to the application. */
  prefetch(offset: number): this {
    const position = { topic: this.#scenario.topic, partition: 0, offset };
    return this.#send({ type: 'fetched', client: this.#fetcher, ...position, readsCommitted: true });
  }

  /** Receives the first message of each partition from its own broker, `gapMs` apart. */
  fetchFromBrokers(partitions: readonly number[], gapMs: number): this {
    const { topic, cluster } = this.#scenario;
    cluster.now += 1_000;
    for (const partition of partitions) {
      const client = partition === 0 ? this.#fetcher : this.#secondFetcher;
      cluster.now += gapMs;
      cluster.observe({ type: 'fetched', client, topic, partition, offset: 0 });
      cluster.observe({ type: 'fetchCompleted', client, delivered: [{ topic, partition, until: 1 }] });
    }
    return this;
  }

  commit(offset: number, partition = 0): this {
    const { topic, history, cluster } = this.#scenario;
    const others = this.#group.offsets.filter((item) => item.partition !== partition);
    this.#setGroup(this.#group.members, [...others, { topic, partition, offset }]);
    history.addCommit({ topic, partition }, this.#groupId, offset, cluster.now);
    return this;
  }

  commitAsNonMember(offset: number, client = fakeClient('eddy', 'eddy', nextId++)): this {
    const position = { groupId: this.#groupId, topic: this.#scenario.topic, partition: 0, offset };
    return this.#send({ type: 'commitSent', client, ...position, isStandalone: true }).commit(offset);
  }

  remove(cause: MemberRemoved['cause'], clientReason?: string): this {
    this.#setGroup([]);
    return this.#send({
      type: 'memberRemoved',
      groupId: this.#groupId,
      memberId: this.#memberId,
      cause,
      clientReason,
    });
  }

  disconnect(): this {
    return this.#send({ type: 'disconnected', client: this.#fetcher });
  }

  /** Broker 3 closes the connection for the group's requests. The next request uses a new one. */
  loseCoordinator(isBrokerDown = true): this {
    const client = { ...this.#coordinator, brokerId: 3 };
    this.#coordinator = connect(this.#scenario);
    return this.#send({ type: 'disconnected', client, isClosedByBroker: true, isBrokerDown });
  }

  reconnect(): this {
    this.#fetcher = connect(this.#scenario);
    return this;
  }

  get #group(): GroupState {
    const { groups } = this.#scenario.cluster;
    return groups.find(({ groupId }) => groupId === this.#groupId) ?? fakeGroup(this.#groupId, []);
  }

  #setGroup(members: GroupState['members'], offsets = this.#group.offsets): void {
    const { cluster } = this.#scenario;
    const others = cluster.groups.filter(({ groupId }) => groupId !== this.#groupId);
    cluster.groups = [...others, fakeGroup(this.#groupId, members, offsets)];
  }

  #send(activity: Parameters<FakeCluster<unknown>['observe']>[0]): this {
    this.#scenario.cluster.now += 250;
    this.#scenario.cluster.observe(activity);
    return this;
  }
}

function connect({ family }: HistoryScenario): ObservedClient {
  return fakeClient('app', family, nextId++);
}

export function repeat(count: number, action: (index: number) => unknown): void {
  for (let index = 0; index < count; index++) action(index);
}
