/** Reads the messages from which publishing takes a topic's schema, partitioner and shape. */
import { setTimeout as sleep } from 'node:timers/promises';
import { monotonicNow } from '../../base/time/clock.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import { toKafkaError } from '../errors.ts';
import { trySampleTopic } from '../formats/loadTopicShape.ts';

export type SampleSource = Pick<ClusterService, 'offsets' | 'read' | 'listOwnRanges' | 'metadata'>;

export interface RecentMessages {
  readonly applications: readonly StoredRecord[];
  /** Reads the newest messages, with those of Eddy. It reads at most once, and only if Eddy has any. */
  readAll(): Promise<readonly StoredRecord[]>;
  /** Set if a part of the topic could not be read. It is empty if the read was only too slow. */
  readonly failure: string | undefined;
  /** True if the login lacks the Read permission. */
  readonly isDenied: boolean;
}

type ReadLimits = { readonly readTimeoutMs?: number };

/** The time for which the client waits for the response to any request. */
const requestTimeoutMs = 10_000;
const retryDelayMs = 250;

/** The recent messages for one command, run or click on Publish. Its methods never reject. */
export class TopicEvidence {
  readonly #service: SampleSource;
  readonly #reads = new Map<string, Promise<RecentMessages>>();

  constructor(service: SampleSource) {
    this.#service = service;
  }

  /**
   * Reads a topic once, by default with the short time limit of a sample. A failed read is not cached,
   * because the cluster may have recovered when the next caller needs the result.
   */
  async read(topic: string, limits: ReadLimits = {}): Promise<RecentMessages> {
    const reading = this.#reads.get(topic) ?? readRecentMessages(this.#service, topic, limits);
    this.#reads.set(topic, reading);
    const recent = await reading;
    if (!isFinal(recent) && this.#reads.get(topic) === reading) this.#reads.delete(topic);
    return recent;
  }

  /** Like `read`, but it waits for a slow broker or for the election of a leader. */
  async readUntilComplete(topic: string): Promise<RecentMessages> {
    const deadline = monotonicNow() + requestTimeoutMs;
    for (;;) {
      const recent = await this.read(topic, { readTimeoutMs: requestTimeoutMs });
      if (isFinal(recent) || monotonicNow() > deadline) return recent;
      await sleep(retryDelayMs);
    }
  }
}

function isFinal({ failure, isDenied }: RecentMessages): boolean {
  return failure === undefined || isDenied;
}

async function readRecentMessages(
  service: SampleSource,
  topic: string,
  limits: ReadLimits,
): Promise<RecentMessages> {
  let hasOwn = false;
  let all: Promise<readonly StoredRecord[]> | undefined;
  const status: { failure: string | undefined; isDenied: boolean } = { failure: undefined, isDenied: false };
  const onIncomplete = (reason?: unknown): void => {
    const error = reason === undefined ? undefined : toKafkaError(reason);
    status.isDenied ||= error?.name === 'TOPIC_AUTHORIZATION_FAILED';
    status.failure ||= error?.message ?? '';
  };
  const applications = await trySampleTopic(service, topic, {
    ...limits,
    onIncomplete,
    countPartitions: async () =>
      (await service.metadata([topic])).topics.find(({ name }) => name === topic)?.partitions.length ?? 0,
    async listSkipped() {
      const ranges = await service.listOwnRanges(topic);
      hasOwn = ranges.length > 0;
      return ranges;
    },
  });
  const readAll = async (): Promise<readonly StoredRecord[]> =>
    hasOwn ? await trySampleTopic(service, topic, limits) : applications;
  return { ...status, applications, readAll: () => (all ??= readAll()) };
}
