/**
 * Finds the internal topics of Kafka Connect on a remote cluster. Names only order the candidates, and the
 * content decides. The config topic contains passwords, so no sample is retained.
 */
import { hasElapsed } from '../../../base/time/clock.ts';
import {
  type ConnectRecord,
  parseStatusKey,
  readKeyText,
} from '../../../cluster/diagnosis/connect/connectRecord.ts';
import type { ConnectTopicRole } from '../../../cluster/diagnosis/connect/connectState.ts';
import { findRoleByRecord } from '../../../cluster/diagnosis/connect/topicRole.ts';
import type { ClusterService } from '../../clusterService.ts';
import { unlessForbidden } from '../../errors.ts';
import type { PartitionOffsets, TopicInfo } from '../../model.ts';
import { SampleFetcher } from '../sampleFetcher.ts';

export interface ConnectScope {
  readonly topics: readonly TopicInfo[];
  readonly workerGroupIds: readonly string[];
  readonly now: number;
  /** True for views, which can stay open all day. */
  readonly isBackground: boolean;
}

interface Candidate {
  readonly topic: TopicInfo;
  /** Zero if the name does not suggest Connect. */
  readonly nameScore: number;
}

interface FoundTopic {
  readonly id: string;
  readonly role: ConnectTopicRole;
}

/** The limits of one search. */
const maxDescribedTopics = 500;
const maxCandidates = 30;
const candidatesPerStep = 6;
const sampleSize = 10;
const searchIntervalMs = 10 * 60_000;
/** The default of `status.storage.partitions`. */
const usualPartitionCount = 5;
const nameHints = [/connect|debezium/i, /status/i, /status|config|offset/i];

export class WorkerTopicFinder {
  readonly #service: ClusterService;
  readonly #found = new Map<string, FoundTopic>();
  #queue: readonly Candidate[] = [];
  /** The status topic is empty until the first connector starts. */
  #empty: Candidate[] = [];
  #search: { readonly key: string; readonly at: number } | undefined;

  constructor(service: ClusterService) {
    this.#service = service;
  }

  /** The recognised topics by name. */
  get found(): ReadonlyMap<string, FoundTopic> {
    return this.#found;
  }

  get isSearching(): boolean {
    return this.#queue.length > 0;
  }

  /** Returns true if fewer topics have the role than there are Connect clusters. */
  isMissing(role: ConnectTopicRole, { workerGroupIds }: ConnectScope): boolean {
    return [...this.#found.values()].filter((topic) => topic.role === role).length < workerGroupIds.length;
  }

  /** @throws {KafkaError} if the cluster does not respond */
  async update(scope: ConnectScope): Promise<void> {
    this.#removeDeleted(scope.topics);
    await this.#startSearchIfDue(scope);
    if (!this.isSearching && this.isMissing('status', scope))
      this.#queue = this.#empty.splice(0, candidatesPerStep);
    while (this.isSearching) {
      await this.#sample(this.#queue.slice(0, candidatesPerStep), scope.now);
      this.#queue = this.#queue.slice(candidatesPerStep).filter((next) => this.#isNeeded(next, scope));
      if (scope.isBackground) return;
    }
  }

  #removeDeleted(topics: readonly TopicInfo[]): void {
    const ids = new Map(topics.map(({ name, id }) => [name, id]));
    for (const [name, { id }] of this.#found) {
      if (ids.get(name) === id) continue;
      this.#found.delete(name);
      this.#search = undefined;
    }
  }

  /** Only a missing status topic justifies reading topics whose names do not suggest Connect. */
  #isNeeded({ topic, nameScore }: Candidate, scope: ConnectScope): boolean {
    if (this.#found.has(topic.name)) return false;
    if (this.isMissing('status', scope)) return true;
    return nameScore > 0 && (this.isMissing('config', scope) || this.isMissing('offsets', scope));
  }

  async #startSearchIfDue(scope: ConnectScope): Promise<void> {
    const ranked = rankCandidates(scope);
    // The topic list can be older than the group list, so a new likely topic also starts a search.
    const likely = ranked.slice(0, candidatesPerStep).filter(({ nameScore }) => nameScore > 0);
    const key = [scope.workerGroupIds.length, ...likely.map(({ topic }) => topic.name)].join();
    if (this.#search?.key === key && !hasElapsed(searchIntervalMs, this.#search.at, scope.now)) return;
    const needed = ranked.filter((candidate) => this.#isNeeded(candidate, scope));
    const compacted = await this.#selectCompacted(needed.slice(0, maxDescribedTopics));
    this.#queue = compacted.slice(0, maxCandidates);
    this.#empty = [];
    this.#search = { key, at: scope.now };
  }

  /** A worker starts only with compacted topics. A topic whose policy is unknown remains a candidate. */
  async #selectCompacted(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
    if (candidates.length === 0) return [];
    const names = candidates.map(({ topic }) => topic.name);
    const request = this.#service.admin.describeTopicConfigs(names, { names: ['cleanup.policy'] });
    const configs = await unlessForbidden(request);
    return candidates.filter(({ topic }) => {
      const policy = configs?.values.get(topic.name)?.find(({ name }) => name === 'cleanup.policy')?.value;
      return policy === undefined || policy === 'compact';
    });
  }

  async #sample(candidates: readonly Candidate[], now: number): Promise<void> {
    const offsets = await this.#service.polling.listOffsets(candidates.map(({ topic }) => topic.name));
    const partitions = new Map(
      offsets.filter(({ low, high }) => high > low).map((item) => [item.topic, item]),
    );
    const sampling = new SampleFetcher(this.#service).begin({
      topics: [],
      now,
      getRange({ topic }) {
        const partition = partitions.get(topic);
        return partition && { start: partition.low, end: partition.high, lastStable: partition.high };
      },
    });
    const readTail = (partition: PartitionOffsets): readonly ConnectRecord[] =>
      sampling.readMessages(partition, partition.high - sampleSize, sampleSize) ?? [];
    // The first call only registers the request.
    for (const partition of partitions.values()) readTail(partition);
    await sampling.fetchRequested();
    for (const candidate of candidates) {
      const { name, id } = candidate.topic;
      const partition = partitions.get(name);
      if (partition === undefined) this.#empty.push(candidate);
      const role = partition && readTail(partition).map(findRole).find(Boolean);
      if (role !== undefined) this.#found.set(name, { id, role });
    }
  }
}

/** After a connector was deleted, a sample of the status topic can consist of tombstones. */
function findRole(record: ConnectRecord): ConnectTopicRole | undefined {
  if (record.value === null && parseStatusKey(readKeyText(record)) !== undefined) return 'status';
  return findRoleByRecord(record);
}

function rankCandidates({ topics, workerGroupIds }: ConnectScope): readonly Candidate[] {
  const scoreName = (name: string): number =>
    nameHints.filter((hint) => hint.test(name)).length +
    Number(workerGroupIds.some((groupId) => name.startsWith(groupId)));
  const scoreSize = ({ topic }: Candidate): number => Number(topic.partitions.length === usualPartitionCount);
  return topics
    .map((topic) => ({ topic, nameScore: scoreName(topic.name) }))
    .sort((a, b) => b.nameScore - a.nameScore || scoreSize(b) - scoreSize(a));
}
