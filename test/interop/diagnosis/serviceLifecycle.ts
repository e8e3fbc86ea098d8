/**
 * Runs a service on its own cluster, and records the warnings that the views would show.
 *
 * A service reads `parcels`, and works on each message for the milliseconds in its value. It publishes a
 * result to `labels`, and prints its group ID and the message's key. It shuts down when its input closes.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import { needsAttention } from '../../../src/cluster/diagnosis/progress/needsAttention.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { eventually } from '../../conformance/support.ts';

export interface Service {
  readonly name: string;
  readonly groupIds: readonly string[];
  /** The address of the broker is appended. */
  getCommand(isFirstInstance: boolean): readonly [string, ...string[]];
}

const topic = 'parcels';
const partitions = [0, 1];
const timeoutMs = 120_000;
/** Longer than the silence after which a member counts as stopped. */
const outageMs = 8_000;

export class ServiceLifecycle {
  /** Labels the warnings and timeouts. */
  phase = 'start';
  readonly warnings = new Set<string>();
  readonly #service: Service;
  readonly #server: KafkaServer;
  readonly #address: string;
  readonly #instances: ChildProcess[] = [];
  /** One line for each call of a handler. */
  readonly #log: string[] = [];
  readonly #timer = setInterval(() => this.#recordWarnings(), 250);
  #endOffset = 0;

  static async create(service: Service): Promise<ServiceLifecycle> {
    const defaults = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const topics = [topic, 'labels'].map((name) => ({ name, partitions: partitions.length }));
    const server = await startCluster(
      { ...defaults, ports: [0], memoryLimitMebibytes: 64, topics, fastRejoin: true },
      {
        onFailure: assert.ifError,
        log: (line) => assert.doesNotMatch(line, /the diagnosis failed/),
        memoryChanged() {},
      },
    );
    return new ServiceLifecycle(service, server);
  }

  private constructor(service: Service, server: KafkaServer) {
    this.#service = service;
    this.#server = server;
    this.#address = `127.0.0.1:${server.listening[0]?.port}`;
  }

  startInstance(): void {
    const [command, ...args] = this.#service.getCommand(this.#log.length === 0);
    const instance = spawn(command, [...args, this.#address], { stdio: ['pipe', 'pipe', 'ignore'] });
    createInterface(instance.stdout).on('line', (line) => this.#log.push(line));
    this.#instances.push(instance);
  }

  async stopOldestInstance(): Promise<void> {
    const [instance = assert.fail('No instance is running.')] = this.#instances;
    instance.stdin?.end();
    await this.#waitFor('the exit', () => instance.exitCode !== null);
    assert.equal(instance.exitCode, 0);
    this.#instances.shift();
    this.#recordWarnings();
  }

  async restartBroker(): Promise<void> {
    this.#server.killNode(1);
    await sleep(outageMs);
    await this.#server.startNode(1);
    await this.#waitFor('the broker', () => this.#server.isReady);
  }

  /** Publishes `count` messages to each partition. A key contains the partition and the offset. */
  async publish(count: number, workMs: number): Promise<void> {
    const kafka = new Kafka({ clientId: 'counter', brokers: [this.#address], logLevel: logLevel.NOTHING });
    const producer = kafka.producer();
    const offsets = Array.from({ length: count }, () => this.#endOffset++);
    const messages = partitions.flatMap((partition) =>
      offsets.map((offset) => ({ partition, key: `${partition}@${offset}`, value: String(workMs) })),
    );
    await producer.connect();
    await producer.send({ topic, messages }).finally(() => producer.disconnect());
  }

  /** Waits until each group has handled this number of different messages. */
  waitForHandled(count = this.#endOffset * partitions.length): Promise<void> {
    const hasHandled = (groupId: string): boolean =>
      new Set(this.#log.filter((line) => line.startsWith(`${groupId} `))).size >= count;
    return this.#waitFor(`${count} handled messages`, () => this.#service.groupIds.every(hasHandled));
  }

  /** Waits until each instance has a partition in each group. */
  waitForAssignment(): Promise<void> {
    return this.#waitFor('the assignment', () =>
      this.#server.monitor.groups.update().groups.every(({ state, members }) => {
        const owners = members.filter(({ assignment }) => assignment.length > 0);
        return state === 'Stable' && owners.length === this.#instances.length;
      }),
    );
  }

  /** Returns the marked deliveries of messages that the service's log does not show several times. */
  listFalseMarks(): readonly string[] {
    const spans = [{ start: 0, end: this.#endOffset }];
    return partitions.flatMap((partition) => {
      const histories = this.#server.monitor.readHistory([{ topic, partition, spans }]);
      assert.equal(histories.length, this.#endOffset);
      return histories.flatMap(({ deliveries }, offset) => {
        assert.equal(deliveries.length, this.#service.groupIds.length);
        return deliveries.flatMap(({ group, isExceptional, state, repeat }) => {
          const call = `${group} ${partition}@${offset}`;
          const wasRepeated = this.#log.indexOf(call) !== this.#log.lastIndexOf(call);
          return isExceptional && !wasRepeated ? `${call}: ${repeat?.reason ?? state}` : [];
        });
      });
    });
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    for (const instance of this.#instances) instance.kill('SIGKILL');
    await this.#server.close();
  }

  async #waitFor(subject: string, isMet: () => boolean): Promise<void> {
    await eventually(`${subject} (${this.phase})`, async () => isMet() || undefined, timeoutMs);
  }

  #recordWarnings(): void {
    const { monitor } = this.#server;
    for (const { rule } of monitor.diagnose().findings) this.warnings.add(`${this.phase}: ${rule}`);
    for (const group of monitor.groups.readProgress(undefined)) {
      for (const { status, fact } of [group, ...group.partitions].filter(needsAttention)) {
        // A missing leader is a correct warning about the cluster.
        if (fact?.type !== 'noLeader')
          this.warnings.add(`${this.phase}: ${group.groupId} ${status} ${fact?.type}`);
      }
    }
  }
}
