/**
 * A practice consumer is a real group member that reads records at a configurable rate and discards them. It
 * lets users watch lag, rebalances and idle members without writing an application.
 */

import { Emitter, type Event } from '../../base/async/emitter.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { groupByTopic } from '../connection/metadata.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';
import { GroupReader, type GroupReaderOptions } from './groupReader.ts';
import { Pacer } from './pacer.ts';

export interface PracticeConsumerOptions extends Omit<GroupReaderOptions, 'from' | 'isolation'> {
  /** An ID from `practiceClientId`. */
  readonly clientId: string;
  /** The processing rate. At 0, the consumer keeps its partitions but processes nothing. */
  readonly messagesPerSecond: number;
}

/** A member is `idle` if it has no partitions, because the group has more members than partitions. */
export type PracticePhase = 'joining' | 'consuming' | 'idle' | 'closed' | 'killed' | 'failed';

export interface PracticeState {
  readonly phase: PracticePhase;
  readonly memberId: string | undefined;
  readonly assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
  /** The number of records processed since the start. */
  readonly processed: number;
  /** The processed offsets of each partition, from `first` up to, but not including, `next`. */
  readonly ranges: readonly ProcessedRange[];
  readonly messagesPerSecond: number;
  /** The last error. The consumer keeps running unless `phase` is `failed`. */
  readonly error: KafkaError | undefined;
}

export interface ProcessedRange extends TopicPartition {
  readonly first: number;
  readonly next: number;
}

export interface PracticeConsumer {
  readonly options: PracticeConsumerOptions;
  readonly state: PracticeState;
  /** Fires after every change of `state`, which is many times per second while consuming. */
  readonly onChange: Event<PracticeState>;
  setMessagesPerSecond(rate: number): void;
  /**
   * Simulates a crash: no LeaveGroup and no final commit. The coordinator removes the member after the
   * session timeout.
   */
  kill(): Promise<void>;
  /** Commits and leaves the group. */
  close(): Promise<void>;
}

export type StartPracticeConsumer = (options: PracticeConsumerOptions) => PracticeConsumer;

/** Returns immediately in the `joining` phase. Errors are reported in `state`. */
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
          beforeRecord: () => this.#pacer.acquire(),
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
