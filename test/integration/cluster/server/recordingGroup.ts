/** A group of KafkaJS consumers that record what their handlers receive, independently of the cluster. */
import assert from 'node:assert/strict';
import { connect, Socket } from 'node:net';
import kafkajs, { type Consumer, type EachBatchPayload } from 'kafkajs';
import type { RepeatReason } from '../../../../src/cluster/diagnosis/history/messageHistory.ts';
import { eventually } from '../../../conformance/support.ts';

export const partitions = [0, 1];
/** No session expires unless the test advances the cluster's clock. */
export const sessionTimeoutMs = 120_000;

export interface RecordedMessage {
  readonly partition: number;
  readonly isAborted: boolean;
  offset: number;
  /** True if an offset reset has passed it. */
  isSkipped?: boolean;
  /** The number of times that the handler has yet to fail. */
  failures: number;
  /** For each call of the handler, the latest event that could have caused a repeat. */
  readonly calls: RepeatReason[];
}

interface Member {
  readonly consumer: Consumer;
  readonly sockets: Socket[];
  /** The messages that were handled since the latest rebalance. */
  readonly handled: Set<RecordedMessage>;
  assignment: readonly number[];
  isKilled: boolean;
}

export class RecordingGroup {
  /** The value of a message is its index in this list. */
  readonly messages: RecordedMessage[] = [];
  committed = partitions.map(() => 0);
  cause: RepeatReason = 'unknown';
  readonly #brokers: string[];
  readonly #name: string;
  readonly #members: Member[] = [];

  /** @param name the name of the group and of its topic */
  constructor(brokers: string[], name: string) {
    this.#brokers = brokers;
    this.#name = name;
  }

  async addMember(): Promise<void> {
    const kafka = new kafkajs.Kafka({
      clientId: `${this.#name}-${this.#members.length}`,
      brokers: this.#brokers,
      logLevel: kafkajs.logLevel.NOTHING,
      connectionTimeout: 30_000,
      socketFactory: ({ host, port, onConnect }) => {
        if (member.isKilled) return new Socket().destroy(new Error('The member was killed.'));
        const socket = connect({ host, port }, onConnect);
        member.sockets.push(socket);
        return socket;
      },
    });
    const consumer = kafka.consumer({
      groupId: this.#name,
      sessionTimeout: sessionTimeoutMs,
      heartbeatInterval: 50,
      maxWaitTimeInMs: 50,
      retry: { initialRetryTime: 10, maxRetryTime: 50, restartOnFailure: async () => !member.isKilled },
    });
    const member: Member = { consumer, sockets: [], handled: new Set(), assignment: [], isKilled: false };
    this.#members.push(member);
    consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
      member.assignment = payload.memberAssignment[this.#name] ?? [];
      member.handled.clear();
    });
    await consumer.connect();
    await consumer.subscribe({ topics: [this.#name], fromBeginning: true });
    await consumer.run({ autoCommit: false, eachBatch: (payload) => this.#handle(member, payload) });
    await this.settle();
  }

  async stopMember(): Promise<void> {
    await this.#members.pop()?.consumer.disconnect();
    await this.settle();
  }

  /**
   * Closes the member's sockets without a LeaveGroup request.
   * @param whileFrozen runs first, while the sockets are open but the member receives nothing
   */
  async killMember(whileFrozen?: () => Promise<void>): Promise<void> {
    const member = this.#members.pop() ?? assert.fail();
    member.isKilled = true;
    for (const socket of member.sockets) socket.pause();
    await whileFrozen?.();
    for (const socket of member.sockets) socket.destroy(new Error('The member was killed.'));
    await member.consumer.disconnect();
  }

  async commit(partition: number, offset: number): Promise<void> {
    const { consumer } =
      this.#members.find(({ assignment }) => assignment.includes(partition)) ?? assert.fail();
    await consumer.commitOffsets([{ topic: this.#name, partition, offset: String(offset) }]);
    this.committed[partition] = offset;
  }

  isCommitted({ partition, offset }: RecordedMessage): boolean {
    return offset < (this.committed[partition] ?? 0);
  }

  /** Waits until the current members have handled every uncommitted message. */
  async settle(): Promise<void> {
    const members = this.#members;
    if (members.length === 0) return;
    const isDone = (message: RecordedMessage): boolean =>
      message.isAborted || this.isCommitted(message) || members.some(({ handled }) => handled.has(message));
    await eventually('the handlers', () => {
      const isAssigned = members.every(
        ({ assignment }) => assignment.length === partitions.length / members.length,
      );
      return (isAssigned && this.messages.every(isDone)) || undefined;
    });
  }

  async close(): Promise<void> {
    await Promise.all(this.#members.map(({ consumer }) => consumer.disconnect()));
  }

  /** Like Spring's error handler, it seeks back to a failed message and drops the rest of the batch. */
  async #handle({ consumer, handled }: Member, { batch }: EachBatchPayload): Promise<void> {
    for (const { offset, value } of batch.messages) {
      const message = this.messages[Number(value?.toString())] ?? assert.fail();
      message.calls.push(this.cause);
      if (message.failures > 0) {
        message.failures--;
        consumer.seek({ topic: batch.topic, partition: batch.partition, offset });
        return;
      }
      handled.add(message);
    }
  }
}
