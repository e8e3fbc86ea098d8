/**
 * A consumer to watch: a real member of a real group over the wire that does nothing with a record but take
 * its time, so that lag, rebalances and idle members can be seen without writing an application.
 */

import { Emitter, type Event } from '../../base/emitter.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { GroupProtocol } from '../groups/membership.ts';
import type { ClusterProfile, PartitionOffset, TopicPartition } from '../model.ts';
import { GroupReader } from './groupReader.ts';
import { Pacer } from './pacer.ts';

/** The client id of a practice consumer: by it every window knows that a member is one. */
export function practiceClientId(number: number): string {
  return `practice-${number}`;
}

export function isPracticeClientId(clientId: string): boolean {
  return /^practice-[1-9]\d*$/.test(clientId);
}

export interface PracticeConsumerOptions {
  readonly profile: ClusterProfile;
  readonly groupId: string;
  readonly topics: readonly string[];
  /** Shown as the member's; a `practiceClientId`. */
  readonly clientId: string;
  /** How fast it works; 0 = it owns its partitions and does nothing. */
  readonly messagesPerSecond: number;
  /** `classic` unless told. */
  readonly protocol?: GroupProtocol | undefined;
  /** Of a static member. */
  readonly instanceId?: string | undefined;
  /**
   * Milliseconds after which a killed one is noticed; 10 s unless told. In the new protocol the group's
   * config says it.
   */
  readonly sessionTimeout?: number | undefined;
}

/** `idle` = a member without partitions: there are more members than partitions. */
export type PracticePhase = 'joining' | 'consuming' | 'idle' | 'closed' | 'killed' | 'failed';

export interface PracticeState {
  readonly phase: PracticePhase;
  readonly memberId: string | undefined;
  readonly assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
  /** Records processed since it was started. */
  readonly processed: number;
  /**
   * Of each partition that it has processed anything of: from the first of these offsets to before the
   * second.
   */
  readonly ranges: readonly ProcessedRange[];
  readonly messagesPerSecond: number;
  /** The last failure; it goes on unless `phase` is `failed`. */
  readonly error: KafkaError | undefined;
}

export interface ProcessedRange extends TopicPartition {
  readonly first: number;
  readonly next: number;
}

export interface PracticeConsumer {
  readonly options: PracticeConsumerOptions;
  readonly state: PracticeState;
  /** Called after every change of `state` (many times a second while consuming). Returns how to stop that. */
  readonly onChange: Event<PracticeState>;
  setMessagesPerSecond(rate: number): void;
  /**
   * Stops like a crash: no LeaveGroup, nothing more committed; the coordinator notices by session timeout.
   */
  kill(): Promise<void>;
  /** Commits and leaves the group. */
  close(): Promise<void>;
}

export type StartPracticeConsumer = (options: PracticeConsumerOptions) => PracticeConsumer;

/** Returns at once, `joining`; what goes wrong is told by `state`. */
export const startPracticeConsumer: StartPracticeConsumer = (options) => new RunningPracticeConsumer(options);

class RunningPracticeConsumer implements PracticeConsumer {
  readonly options: PracticeConsumerOptions;
  readonly #pacer: Pacer;
  readonly #changed = new Emitter<PracticeState>();
  readonly onChange = this.#changed.event;
  readonly #reader: Promise<GroupReader | undefined>;
  #state: PracticeState;

  constructor(options: PracticeConsumerOptions) {
    this.options = options;
    this.#pacer = new Pacer(options.messagesPerSecond);
    this.#state = {
      phase: 'joining',
      memberId: undefined,
      assignment: [],
      processed: 0,
      ranges: [],
      messagesPerSecond: options.messagesPerSecond,
      error: undefined,
    };
    this.#reader = this.#open();
  }

  get state(): PracticeState {
    return this.#state;
  }

  setMessagesPerSecond(rate: number): void {
    this.#pacer.setRate(rate);
    this.#update({ messagesPerSecond: rate });
  }

  async kill(): Promise<void> {
    this.#finish('killed');
    const reader = await this.#reader;
    const killed = reader?.kill();
    this.#pacer.stop();
    await killed;
  }

  async close(): Promise<void> {
    this.#finish('closed');
    const reader = await this.#reader;
    const closed = reader?.close();
    this.#pacer.stop();
    await closed;
  }

  async #open(): Promise<GroupReader | undefined> {
    try {
      const reader: GroupReader = new GroupReader(
        { ...this.options, from: 'earliest' },
        {
          turn: () => this.#pacer.acquire(),
          onRecord: (record) => this.#onRecord(record),
          onError: (error) => this.#fail(error),
          onRecovered: () => this.#update({ error: undefined }),
          onAssignment: (assignment) => this.#onAssignment(assignment, reader.memberId),
        },
      );
      return reader;
    } catch (error) {
      this.#update({ phase: 'failed', error: toKafkaError(error) });
      return undefined;
    }
  }

  #onRecord({ topic, partition, offset }: PartitionOffset): void {
    const { processed, ranges } = this.#state;
    const isSamePartition = (range: ProcessedRange): boolean =>
      range.topic === topic && range.partition === partition;
    const first = ranges.find(isSamePartition)?.first ?? offset;
    const others = ranges.filter((range) => !isSamePartition(range));
    this.#update({
      processed: processed + 1,
      ranges: [...others, { topic, partition, first, next: offset + 1 }],
    });
  }

  #onAssignment(assignment: readonly TopicPartition[] | undefined, memberId: string | undefined): void {
    if (this.#isStopped) {
      return;
    }
    const phase = assignment === undefined ? 'joining' : assignment.length === 0 ? 'idle' : 'consuming';
    const topics = groupByTopic(assignment ?? []).map(({ topic, items }) => ({
      topic,
      partitions: items.map((item) => item.partition),
    }));
    this.#update({ phase, memberId, assignment: topics, error: undefined });
  }

  #fail(error: KafkaError): void {
    if (!this.#isStopped) {
      this.#update(error.retriable ? { error } : { error, phase: 'failed', assignment: [] });
    }
  }

  #finish(phase: 'closed' | 'killed'): void {
    if (this.#state.phase !== 'closed' && this.#state.phase !== 'killed') {
      this.#update({ phase, assignment: [] });
    }
  }

  get #isStopped(): boolean {
    return this.#state.phase === 'closed' || this.#state.phase === 'killed';
  }

  #update(change: Partial<PracticeState>): void {
    this.#state = { ...this.#state, ...change };
    this.#changed.fire(this.#state);
  }
}
