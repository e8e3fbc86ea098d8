/** Reads the size and the retention of topics. */

import { partitionKey } from '../../../base/kafka/topicPartition.ts';
import { monotonicNow } from '../../../base/time/clock.ts';
import type { AdminService, ConfigEntry } from '../../../client/adminService.ts';
import { findTopicInfo } from '../../../client/connection/metadata.ts';
import type { KafkaError } from '../../../client/errors.ts';
import type { ClusterInfo, TopicInfo } from '../../../client/model.ts';

/** A value is undefined if it is unknown. */
export interface TopicDetails {
  /** The time of the request, from `monotonicNow`. */
  readonly at: number;
  /** The size of the leader replicas. It requires the Describe permission on the cluster. */
  readonly sizeBytes: number | 'denied' | undefined;
  /** It requires the DescribeConfigs permission on the topic. */
  readonly retention: TopicRetention | 'denied' | undefined;
}

/** A limit of -1 means unlimited. */
interface TopicRetention {
  readonly ms: number;
  readonly bytes: number;
  readonly cleanupPolicy: string;
}

export type TopicDetailsAdmin = Pick<AdminService, 'describeLogDirs' | 'describeTopicConfigs'>;

const configNames = ['retention.ms', 'retention.bytes', 'cleanup.policy'];

const maxTopicsPerPoll = 200;

/** Retains the details of one connection. */
export class TopicDetailsCache {
  #details: ReadonlyMap<string, TopicDetails> = new Map();
  #isExpired = false;

  get details(): ReadonlyMap<string, TopicDetails> {
    return this.#details;
  }

  expire(): void {
    this.#isExpired = true;
  }

  /**
   * Reads the topics that are missing or older than `maxAgeMs`.
   * @param unchangedMs the time for which the topics are known to be unchanged, except the internal ones
   */
  async update(
    admin: TopicDetailsAdmin,
    cluster: ClusterInfo,
    names: ReadonlySet<string>,
    maxAgeMs: number,
    unchangedMs = 0,
  ): Promise<void> {
    const isExpired = this.#isExpired;
    this.#isExpired = false;
    const getAgeMs = (name: string): number => monotonicNow() - (this.#details.get(name)?.at ?? -maxAgeMs);
    const topics = [...names].flatMap((name) => findTopicInfo(cluster, name) ?? []);
    const isCurrent = ({ name, internal }: TopicInfo): boolean => {
      if (getAgeMs(name) < maxAgeMs) return true;
      return !internal && isComplete(this.#details.get(name)) && getAgeMs(name) < unchangedMs;
    };
    if (!isExpired && topics.every(isCurrent)) return;
    // All visible topics are read together, so that they are next due in the same request.
    const oldest = topics.toSorted((a, b) => getAgeMs(b.name) - getAgeMs(a.name)).slice(0, maxTopicsPerPoll);
    const retained = [...this.#details].filter(
      ([name]) => !isExpired && findTopicInfo(cluster, name) !== undefined,
    );
    this.#details = new Map([...retained, ...(await readTopicDetails(admin, oldest))]);
  }
}

function isComplete(details: TopicDetails | undefined): boolean {
  return details?.sizeBytes !== undefined && details.retention !== undefined;
}

async function readTopicDetails(
  admin: TopicDetailsAdmin,
  topics: readonly TopicInfo[],
): Promise<ReadonlyMap<string, TopicDetails>> {
  const details = new Map<string, TopicDetails>();
  if (topics.length === 0) return details;
  const at = monotonicNow();
  const names = topics.map(({ name }) => name);
  const [logDirs, configs] = await Promise.all([
    admin.describeLogDirs(names).catch(() => undefined),
    admin.describeTopicConfigs(names, { names: configNames }).catch(() => undefined),
  ]);
  const sizes = new Map<string, number>();
  for (const [broker, dirs] of logDirs?.values ?? []) {
    for (const { topic, partition, bytes, future } of dirs.flatMap(({ replicas }) => replicas))
      if (!future) sizes.set(`${broker}/${partitionKey(topic, partition)}`, bytes);
  }
  const isSizeDenied = [...(logDirs?.errors.values() ?? [])].some(isDenied);
  for (const topic of topics) {
    const { name } = topic;
    const retention = isDenied(configs?.errors.get(name)) ? 'denied' : toRetention(configs?.values.get(name));
    details.set(name, { at, sizeBytes: isSizeDenied ? 'denied' : sumLeaderSizes(topic, sizes), retention });
  }
  return details;
}

function sumLeaderSizes(
  { name, partitions }: TopicInfo,
  sizes: ReadonlyMap<string, number>,
): number | undefined {
  let total = 0;
  for (const { partition, leader } of partitions) {
    const bytes = sizes.get(`${leader}/${partitionKey(name, partition)}`);
    if (bytes === undefined) return undefined;
    total += bytes;
  }
  return total;
}

function toRetention(entries: readonly ConfigEntry[] = []): TopicRetention | undefined {
  const [ms, bytes, cleanupPolicy] = configNames.map(
    (name) => entries.find((entry) => entry.name === name)?.value,
  );
  if (!ms || !bytes || typeof cleanupPolicy !== 'string') return undefined;
  return { ms: Number(ms), bytes: Number(bytes), cleanupPolicy };
}

function isDenied(error: KafkaError | undefined): boolean {
  return error?.name.endsWith('_AUTHORIZATION_FAILED') === true;
}
