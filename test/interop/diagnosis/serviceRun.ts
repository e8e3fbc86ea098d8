/** Runs the instances of a sorter on their own cluster, and logs what really happens. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners, type Producer } from 'kafkajs';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import type { ServiceEvent } from '../../unit/cluster/diagnosis/table/recording.ts';
import type { Service } from './sorters.ts';

const topic = 'parcels';
const timeoutMs = 240_000;
const pollIntervalMs = 200;
/** Longer than the silence after which a member counts as stopped. */
const outageMs = 8_000;

export class ServiceRun {
  readonly service: Service;
  readonly server: KafkaServer;
  readonly events: ServiceEvent[] = [];
  /** One line for each completed call of a handler. */
  readonly log: string[] = [];
  /** The end offset of each partition. */
  readonly endOffsets: number[];
  readonly #address: string;
  readonly #instances: ChildProcess[] = [];
  readonly #client: ClusterClient;
  #producer: Producer | undefined;
  #publishedCount = 0;

  static async create(service: Service, partitions: number, brokerCount = 1): Promise<ServiceRun> {
    const server = await startServiceCluster([topic, 'labels'], partitions, brokerCount);
    return new ServiceRun(service, server, partitions);
  }

  private constructor(service: Service, server: KafkaServer, partitions: number) {
    this.service = service;
    this.server = server;
    this.endOffsets = new Array(partitions).fill(0);
    const bootstrapServers = server.listening.map(({ port }) => `127.0.0.1:${port}`);
    this.#address = bootstrapServers[0] ?? assert.fail();
    this.#client = new ClusterClient({ profile: { id: 'counter', name: 'Counter', bootstrapServers } });
  }

  /** Resolves when the instance has requested to join a group. */
  async startInstance({ start = 'earliest', publishes = false } = {}): Promise<void> {
    const listMemberIds = () =>
      this.#listGroups().flatMap(({ members }) => members.map(({ memberId }) => memberId));
    const previousIds = listMemberIds();
    const [command, ...args] = this.service.command;
    const env = { ...process.env, SORTER_START: start, SORTER_LABELS: String(publishes) };
    const instance = spawn(command, [...args, this.#address], { env, stdio: ['pipe', 'pipe', 'ignore'] });
    createInterface(instance.stdout).on('line', (line) => {
      const key = /^\w+ (\d+@\d+)$/.exec(line)?.[1];
      if (key === undefined) return;
      this.log.push(line);
      this.#addEvent('handled', key);
    });
    instance.on('exit', () => this.#addEvent('exited'));
    this.#instances.push(instance);
    this.#addEvent('started');
    await waitFor('a new member', () => listMemberIds().some((memberId) => !previousIds.includes(memberId)));
  }

  async stopOldestInstance(): Promise<void> {
    const [instance = assert.fail('No instance is running.')] = this.#instances;
    this.#addEvent('stopping');
    instance.stdin?.end();
    await waitFor('the exit', () => instance.exitCode !== null);
    assert.equal(instance.exitCode, 0);
    this.#instances.shift();
  }

  signal(event: 'killed' | 'frozen' | 'resumed'): void {
    const signals = { killed: 'SIGKILL', frozen: 'SIGSTOP', resumed: 'SIGCONT' } as const;
    this.#addEvent(event);
    for (const instance of this.#instances) instance.kill(signals[event]);
  }

  async restartBroker(nodeId = 1, downMs = outageMs): Promise<void> {
    await this.#disconnectProducer();
    this.#addEvent('brokerDown');
    this.server.killNode(nodeId);
    await sleep(downMs);
    await this.server.startNode(nodeId);
    await waitFor('the broker', () => this.server.isReady);
    this.#addEvent('brokerUp');
  }

  /** Returns the coordinator of the first group, and the leader of a partition on another broker. */
  async findBrokers(): Promise<Record<'coordinator' | 'leader', number>> {
    const { coordinator } = await this.#client.describeGroup(this.service.groupIds[0]);
    const leaders = this.endOffsets.map(
      (_, partition) => this.server.inspector.findLeader({ topic, partition })?.leader,
    );
    const leader = leaders.find((nodeId) => nodeId !== coordinator);
    assert.ok(typeof coordinator === 'number' && leader !== undefined);
    return { coordinator, leader };
  }

  async addPartitions(count: number): Promise<void> {
    await this.#disconnectProducer();
    this.endOffsets.push(...new Array(count).fill(0));
    this.#addEvent('partitionsAdded');
    const admin = this.#createClient().admin();
    await admin.connect();
    const topicPartitions = [{ topic, count: this.endOffsets.length }];
    await admin.createPartitions({ topicPartitions }).finally(() => admin.disconnect());
    const { groups } = this.server.monitor;
    await waitFor('the leaders', () => groups.countMessages([topic]).length === this.endOffsets.length);
  }

  /** Publishes to the partitions in turn. A key contains the partition and the offset. */
  async publish(
    count: number,
    value: number | string,
    event: 'published' | 'trap' = 'published',
  ): Promise<void> {
    this.#producer ??= this.#createClient().producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await this.#producer.connect();
    const messages = Array.from({ length: count }, () => {
      const partition = this.#publishedCount % this.endOffsets.length;
      return { partition, key: this.#addMessage(partition, event), value: String(value) };
    });
    await this.#producer.send({ topic, messages });
  }

  /** Uses Eddy's client, because KafkaJS can lose or repeat a message when its leader fails. */
  async publishTo(partition: number, count: number, workMs: number): Promise<void> {
    const value = Buffer.from(String(workMs));
    const keys = Array.from({ length: count }, () => Buffer.from(this.#addMessage(partition, 'published')));
    await this.#client.produce(keys.map((key) => ({ topic, partition, key, value })));
  }

  /** Waits until each group has handled this number of different messages. */
  waitForHandled(count = this.#publishedCount): Promise<void> {
    const hasHandled = (groupId: string): boolean =>
      new Set(this.log.filter((line) => line.startsWith(`${groupId} `))).size >= count;
    return waitFor(`${count} handled messages`, () => this.service.groupIds.every(hasHandled));
  }

  /** Waits until each group has committed the end of this number of partitions. */
  waitForCommits(partitionCount = this.endOffsets.length): Promise<void> {
    return waitFor('the commits', () => {
      const offsets = this.#listGroups().flatMap((group) => group.offsets);
      const atEnd = offsets.filter(({ partition, offset }) => offset === this.endOffsets[partition]);
      return atEnd.length >= partitionCount * this.service.groupIds.length;
    });
  }

  /** Waits until each instance is a member of each group, and as many as possible have a partition. */
  waitForAssignment(): Promise<void> {
    const ownerCount = Math.min(this.#instances.length, this.endOffsets.length);
    return waitFor('the assignment', () =>
      this.#listGroups().every(({ state, members }) => {
        const owners = members.filter(({ assignment }) => assignment.length > 0);
        return (
          state === 'Stable' && members.length === this.#instances.length && owners.length === ownerCount
        );
      }),
    );
  }

  async close(): Promise<void> {
    this.signal('killed');
    await this.#disconnectProducer();
    await this.#client.close();
    await this.server.close();
  }

  /** Returns the key of the partition's next message. */
  #addMessage(partition: number, event: 'published' | 'trap'): string {
    const offset = this.endOffsets[partition] ?? 0;
    const key = `${partition}@${offset}`;
    this.endOffsets[partition] = offset + 1;
    this.#publishedCount++;
    this.#addEvent(event, key);
    return key;
  }

  #listGroups() {
    return this.server.monitor.groups.readHistorySource().groups;
  }

  #createClient(): Kafka {
    return new Kafka({
      clientId: 'counter',
      brokers: [this.#address],
      connectionTimeout: timeoutMs,
      logLevel: logLevel.NOTHING,
    });
  }

  async #disconnectProducer(): Promise<void> {
    await this.#producer?.disconnect();
    this.#producer = undefined;
  }

  #addEvent(type: ServiceEvent['type'], key?: string): void {
    this.events.push({ type, at: Date.now(), key });
  }
}

export function startServiceCluster(
  topicNames: readonly string[],
  partitions: number,
  brokerCount = 1,
): Promise<KafkaServer> {
  const defaults = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: brokerCount };
  const topics = topicNames.map((name) => ({ name, partitions }));
  return startCluster(
    {
      ...defaults,
      ports: new Array(brokerCount).fill(0),
      memoryLimitMebibytes: 64,
      topics,
      fastRejoin: true,
    },
    {
      onFailure: assert.ifError,
      log: (line) => assert.doesNotMatch(line, /the diagnosis failed/),
      memoryChanged() {},
    },
  );
}

export async function waitFor(subject: string, isMet: () => boolean): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  while (!isMet()) {
    assert.ok(Date.now() < deadline, `Timed out while waiting for ${subject}.`);
    await sleep(pollIntervalMs);
  }
}
