/** A consumer of all partitions in virtual time. It commits only the messages that it has handled. */
import type { GroupState } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import type { ObservedClient } from '../../../../../src/cluster/diagnosis/events.ts';
import { fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';
import type { ConsumerSettings } from './generateTraffic.ts';
import { type ModelCluster, type ModelMessage, topic } from './modelCluster.ts';

interface Thread {
  readonly fetched: ModelMessage[];
  batch: ModelMessage[];
  /** The time that the handler has spent on the first message of the batch. */
  spentMs: number;
}

const groupId = 'packer';

export class ModelConsumer {
  isMember = true;
  polledAt: number;
  /** The message on which the handler has hung or crashed. */
  failedOn: ModelMessage | undefined;
  readonly #cluster: ModelCluster;
  readonly #settings: ConsumerSettings;
  readonly #identity: { client: ObservedClient; groupId: string; memberId: string };
  readonly #threads: readonly Thread[];
  readonly #positions: number[];
  readonly #handled: number[];
  #timerAt: number;

  constructor(cluster: ModelCluster, settings: ConsumerSettings, id: number) {
    const client = fakeClient('app', settings.threading === 'pollLoop' ? 'java' : 'go', id);
    const length = settings.threading === 'parallel' ? cluster.logs.length : 1;
    this.#cluster = cluster;
    this.#settings = settings;
    this.#identity = { client, groupId, memberId: `app-${id}` };
    this.#threads = Array.from({ length }, () => ({ fetched: [], batch: [], spentMs: 0 }));
    this.#positions = [...cluster.committed];
    this.#handled = [...cluster.committed];
    this.#timerAt = cluster.now;
    this.polledAt = cluster.now;
    cluster.observe({ type: 'memberActive', ...this.#identity });
    for (const [partition, offset] of cluster.committed.entries()) {
      cluster.observe({ type: 'offsetRead', ...this.#identity, topic, partition, offset });
      cluster.observe({ type: 'fetched', client, topic, partition, offset });
    }
  }

  get group(): GroupState {
    const { client, memberId } = this.#identity;
    const offsets = this.#cluster.committed.map((offset, partition) => ({ topic, partition, offset }));
    const member = { ...fakeMember('app', ...offsets), memberId, family: client.family };
    return fakeGroup(groupId, this.isMember ? [member] : [], offsets);
  }

  runSecond(): void {
    if (!this.isMember) return;
    this.#cluster.observe({ type: 'memberActive', ...this.#identity });
    if (this.#settings.threading !== 'pollLoop') {
      this.#fetch();
      this.#commitOnTimer();
    }
    for (const thread of this.#threads) this.#work(thread);
    if (this.failedOn?.failure === 'crash') this.close();
  }

  leave(clientReason?: string): void {
    this.isMember = false;
    this.#cluster.observe({ type: 'leaveSent', ...this.#identity, clientReason });
    this.#cluster.observe({ type: 'memberRemoved', ...this.#identity, cause: 'left', clientReason });
  }

  close(): void {
    this.leave();
    this.#cluster.observe({ type: 'disconnected', client: this.#identity.client });
  }

  #work(thread: Thread): void {
    const { handlerMs, commits } = this.#settings;
    thread.spentMs += 1_000;
    for (let message = this.#peek(thread); message !== undefined; message = this.#peek(thread)) {
      if (message.failure !== undefined) this.failedOn = message;
      if (message.failure !== undefined || thread.spentMs < handlerMs) return;
      thread.spentMs -= handlerMs;
      thread.batch.shift();
      this.#handled[message.partition] = message.offset + 1;
      if (commits === 'message' || (commits === 'batch' && thread.batch.length === 0)) this.#commit(thread);
    }
    thread.spentMs = 0;
  }

  /** Returns the thread's current message, and polls if its batch has ended. */
  #peek(thread: Thread): ModelMessage | undefined {
    if (thread.batch.length > 0) return thread.batch[0];
    if (this.#settings.threading === 'pollLoop') {
      this.#commitOnTimer();
      if (thread.fetched.length === 0) this.#fetch();
    }
    this.polledAt = this.#cluster.now;
    thread.batch = thread.fetched.splice(0, this.#settings.maxBatchSize);
    return thread.batch[0];
  }

  #fetch(): void {
    const { client } = this.#identity;
    const delivered = [];
    for (const [partition, log] of this.#cluster.logs.entries()) {
      if (this.#positions[partition] === log.length) continue;
      this.#getThread(partition).fetched.push(...log.slice(this.#positions[partition]));
      this.#positions[partition] = log.length;
      delivered.push({ topic, partition, until: log.length });
    }
    this.#cluster.observe({ type: 'fetchCompleted', client, delivered });
    for (const { partition, until: offset } of delivered)
      this.#cluster.observe({ type: 'fetched', client, topic, partition, offset });
  }

  #commitOnTimer(): void {
    const { commits, commitIntervalMs } = this.#settings;
    if (commits !== 'timer' || this.#cluster.now - this.#timerAt < commitIntervalMs) return;
    this.#timerAt = this.#cluster.now;
    for (const thread of this.#threads) this.#commit(thread);
  }

  #commit(thread: Thread): void {
    const { committed, progress, now } = this.#cluster;
    for (const [partition, offset] of this.#handled.entries()) {
      if (this.#getThread(partition) !== thread || committed[partition] === offset) continue;
      committed[partition] = offset;
      progress.observe({ type: 'commitSent', at: now, topic, partition, offset, ...this.#identity });
      progress.deliveries.addCommit({ topic, partition }, groupId, offset, now);
    }
  }

  #getThread(partition: number): Thread {
    return this.#threads[partition % this.#threads.length] as Thread;
  }
}
