/** Reads the messages from which publishing takes a topic's schema and partitioner. */
import { setTimeout as sleep } from 'node:timers/promises';
import { monotonicNow } from '../../base/clock.ts';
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

/** The time for which the client waits for the response to any request. */
const requestTimeoutMs = 10_000;
const retryDelayMs = 250;

/** Never rejects. By default, it has the short time limit of a sample. */
export async function readRecentMessages(
  service: SampleSource,
  topic: string,
  limits: { readonly readTimeoutMs?: number } = {},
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

/** Like `readRecentMessages`, but it waits for a slow broker or for the election of a leader. */
export async function awaitRecentMessages(service: SampleSource, topic: string): Promise<RecentMessages> {
  const deadline = monotonicNow() + requestTimeoutMs;
  for (;;) {
    const recent = await readRecentMessages(service, topic, { readTimeoutMs: requestTimeoutMs });
    if (recent.failure === undefined || recent.isDenied || monotonicNow() > deadline) return recent;
    await sleep(retryDelayMs);
  }
}
