/** Plays steps on a stored cluster, and reads its raw offsets. Every request comes from KafkaJS. */
import assert from 'node:assert/strict';
import kafkajs, { type Admin, type Kafka, type Producer } from 'kafkajs';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { eventually } from '../../../conformance/support.ts';
import type { LogRange, RawPartition } from './expectLag.ts';
import { SteppedMember } from './steppedMember.ts';
import { groups, type Step, topics } from './steps.ts';

const topicType = kafkajs.ConfigResourceTypes.TOPIC;

export class HistoryPlayer {
  readonly address: string;
  readonly #port: number;
  readonly #directory: string;
  readonly #admin: Admin;
  /** Stays connected, because a closed connection clears the cluster's cache of stopped groups. */
  readonly #producer: Producer;
  /** Every member that has joined, including those that have left. */
  readonly #joined: SteppedMember[] = [];
  #members: readonly SteppedMember[] = [];
  #server: KafkaServer | undefined;

  constructor(port: number, directory: string) {
    this.address = `127.0.0.1:${port}`;
    this.#port = port;
    this.#directory = directory;
    this.#admin = this.#createClient('admin').admin();
    this.#producer = this.#createClient('shop').producer({
      createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    });
  }

  async start(): Promise<void> {
    await this.#startServer();
    for (const topic of topics) await this.#createTopic(topic, 2);
  }

  async close(): Promise<void> {
    await Promise.all([this.#admin, this.#producer, ...this.#members].map((client) => client.disconnect()));
    await this.#server?.close();
  }

  /** Resolves when the step is complete. The offsets and members do not change until the next step. */
  play(step: Step): Promise<void> {
    switch (step.type) {
      case 'publish':
        return this.#publish(step.topic, step.counts);
      case 'commit':
        return this.#commit(step.group, step.topic, step.percents);
      case 'join':
        return this.#join(step.group, step.topics);
      case 'leave':
        return this.#leave(step.group, step.pick);
      case 'rebalance':
        return this.#rebalance(step.group);
      case 'purge':
        return this.#purge(step.topic, step.percent);
      case 'expire':
        return this.#expire(step.topic);
      case 'addPartition':
        return this.#addPartition(step.topic);
      case 'recreate':
        return this.#recreate(step.topic, step.partitionCount);
      case 'restart':
        return this.close().then(() => this.#startServer());
    }
  }

  /** Returns every partition once for each group. */
  async readPartitions(): Promise<readonly RawPartition[]> {
    const ranges = await this.#readRanges(...topics);
    const result: RawPartition[] = [];
    for (const group of groups) {
      const commits = await this.#admin.fetchOffsets({ groupId: group });
      for (const range of ranges) {
        const inTopic = commits.find(({ topic }) => topic === range.topic)?.partitions;
        const commit = inTopic?.find(({ partition }) => partition === range.partition);
        const subscribes = (member: SteppedMember): boolean =>
          member.groupId === group && member.topics.includes(range.topic);
        result.push({
          ...range,
          group,
          committed: commit && Number(commit.offset),
          isSubscribed: this.#members.some(subscribes),
          wasSubscribed: this.#joined.some(subscribes),
        });
      }
    }
    return result;
  }

  async #startServer(): Promise<void> {
    this.#server = await startCluster(
      {
        ports: [this.#port],
        topics: [],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        processLookup: false,
        storage: { directory: this.#directory, flush: 'os' },
        configs: { 'log.retention.check.interval.ms': '20' },
      },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    await this.#admin.connect();
    await this.#producer.connect();
  }

  async #publish(topic: string, counts: readonly number[]): Promise<void> {
    const messages = (await this.#readRanges(topic)).flatMap(({ partition }) =>
      Array.from({ length: counts[partition] ?? 0 }, () => ({ partition, value: 'message' })),
    );
    await this.#producer.send({ topic, messages });
  }

  /** The owners commit in a running group, and a tool resets the offsets of a stopped one. */
  async #commit(group: string, topic: string, percents: readonly number[]): Promise<void> {
    const members = this.#listMembers(group);
    const tool = new SteppedMember(this.#createClient('tool'), group, []);
    for (const range of await this.#readRanges(topic)) {
      const percent = percents[range.partition];
      if (percent === undefined) continue;
      const owner = members.find(({ assignment }) => assignment[topic]?.includes(range.partition));
      const committer = members.length === 0 ? tool : owner;
      await committer?.commit(topic, range.partition, selectOffset(range, percent));
    }
    await tool.disconnect();
  }

  async #join(group: string, subscription: readonly string[]): Promise<void> {
    const member = new SteppedMember(
      this.#createClient(`worker-${this.#joined.length}`),
      group,
      subscription,
    );
    this.#joined.push(member);
    this.#members = [member, ...this.#members];
    await this.#rebalance(group);
  }

  async #leave(group: string, pick: number): Promise<void> {
    const members = this.#listMembers(group);
    const leaving = members[pick % members.length];
    await leaving?.leave();
    this.#members = this.#members.filter((member) => member !== leaving);
    await this.#rebalance(group);
  }

  async #rebalance(group: string): Promise<void> {
    const members = this.#listMembers(group);
    const [newest, ...others] = members;
    if (newest === undefined) return;
    await Promise.all([newest.join(), this.#rejoin(group, others)]);
    const ranges = await this.#readRanges(...topics);
    assignPartitions(members, ranges);
    await Promise.all(members.map((member) => member.sync(members)));
    for (const member of members) await member.fetch(ranges);
  }

  /** Waits until a rebalance has started, because it could otherwise complete without a new member. */
  async #rejoin(group: string, members: readonly SteppedMember[]): Promise<void> {
    if (members.length === 0) return;
    await eventually(`a rebalance of ${group}`, async () => {
      const described = await this.#admin.describeGroups([group]);
      return described.groups[0]?.state === 'PreparingRebalance';
    });
    await Promise.all(members.map((member) => member.join()));
  }

  async #purge(topic: string, percent: number): Promise<void> {
    const partitions = (await this.#readRanges(topic)).map((range) => ({
      partition: range.partition,
      offset: String(selectOffset(range, percent)),
    }));
    await this.#admin.deleteTopicRecords({ topic, partitions });
  }

  async #expire(topic: string): Promise<void> {
    await this.#setRetention(topic, '1');
    await eventually(`the expiry of ${topic}`, async () =>
      (await this.#readRanges(topic)).every(({ start, end }) => start === end),
    );
    await this.#setRetention(topic, '-1');
  }

  async #setRetention(topic: string, value: string): Promise<void> {
    const resource = { type: topicType, name: topic };
    const configEntries = [{ name: 'retention.ms', value }];
    await this.#admin.alterConfigs({ validateOnly: false, resources: [{ ...resource, configEntries }] });
    await eventually(`the retention of ${topic}`, async () => {
      const resources = [{ ...resource, configNames: ['retention.ms'] }];
      const described = await this.#admin.describeConfigs({ includeSynonyms: false, resources });
      return described.resources[0]?.configEntries[0]?.configValue === value;
    });
  }

  async #addPartition(topic: string): Promise<void> {
    const count = (await this.#readRanges(topic)).length + 1;
    await this.#admin.createPartitions({ topicPartitions: [{ topic, count }] });
    await this.#waitForPartitions(topic, count);
  }

  async #recreate(topic: string, partitionCount: number): Promise<void> {
    await this.#admin.deleteTopics({ topics: [topic] });
    await eventually(
      `the deletion of ${topic}`,
      async () => !(await this.#admin.listTopics()).includes(topic),
    );
    await this.#createTopic(topic, partitionCount);
    // A consumer rejoins as soon as a fetch reports that its partition is missing.
    for (const group of groups) await this.#rebalance(group);
  }

  async #createTopic(topic: string, numPartitions: number): Promise<void> {
    await this.#admin.createTopics({ topics: [{ topic, numPartitions }], waitForLeaders: false });
    await this.#waitForPartitions(topic, numPartitions);
  }

  async #waitForPartitions(topic: string, count: number): Promise<void> {
    await eventually(`${count} partitions of ${topic}`, async () => {
      // KafkaJS discards its cached metadata when it disconnects.
      for (const client of [this.#admin, this.#producer]) {
        await client.disconnect();
        await client.connect();
      }
      return (await this.#readRanges(topic)).length === count;
    });
  }

  async #readRanges(...names: readonly string[]): Promise<readonly LogRange[]> {
    const ranges: LogRange[] = [];
    for (const topic of names)
      for (const { partition, low, high } of await this.#admin.fetchTopicOffsets(topic))
        ranges.push({ topic, partition, start: Number(low), end: Number(high) });
    return ranges.sort((a, b) => a.partition - b.partition);
  }

  #listMembers(group: string): readonly SteppedMember[] {
    return this.#members.filter(({ groupId }) => groupId === group);
  }

  #createClient(clientId: string): Kafka {
    const retry = { initialRetryTime: 20, retries: 10 };
    return new kafkajs.Kafka({
      clientId,
      brokers: [this.address],
      logLevel: kafkajs.logLevel.NOTHING,
      retry,
    });
  }
}

function selectOffset({ start, end }: LogRange, percent: number): number {
  return start + Math.round(((end - start) * percent) / 100);
}

function assignPartitions(members: readonly SteppedMember[], ranges: readonly LogRange[]): void {
  for (const member of members) member.assignment = {};
  for (const { topic, partition } of ranges) {
    const subscribers = members.filter((member) => member.topics.includes(topic));
    const owner = subscribers[partition % subscribers.length];
    if (owner !== undefined) owner.assignment[topic] = [...(owner.assignment[topic] ?? []), partition];
  }
}
