/** Retains the offsets of a shared cluster's topics, each with the time of its request. */
import { findTopicInfo, groupByTopic } from '../../../../client/connection/metadata.ts';
import type { KnownStart } from '../../../../client/consume/offsets.ts';
import type { ClusterInfo, PartitionOffsets } from '../../../../client/model.ts';
import type { PollingService } from '../../../../client/pollingService.ts';
import type { MergedDemand } from '../demand.ts';
import { type Candidate, type Round, selectDue } from './planner.ts';

interface CachedTopic {
  readonly id: string;
  readonly at: number;
  /** The time of the start offsets. They change rarely, and cost a request of their own. */
  readonly startsAt: number;
  readonly partitions: ReadonlyMap<number, PartitionOffsets>;
}

/** Longer than the interval of full rounds, so that the rounds between them need no extra request. */
const maxStartAgeMs = 40_000;

export class OffsetCache {
  readonly #polling: PollingService;
  readonly #topics = new Map<string, CachedTopic>();

  constructor(polling: PollingService) {
    this.#polling = polling;
  }

  get offsets(): readonly PartitionOffsets[] {
    return [...this.#topics.keys()].flatMap((topic) => this.get(topic));
  }

  get times(): ReadonlyMap<string, number> {
    return new Map([...this.#topics].map(([topic, { at }]) => [topic, at]));
  }

  get(topic: string): readonly PartitionOffsets[] {
    return [...(this.#topics.get(topic)?.partitions.values() ?? [])];
  }

  /** Discards the offsets of topics that were deleted or created again, and returns their names. */
  prune(cluster: ClusterInfo): readonly string[] {
    const deleted = [...this.#topics]
      .filter(([topic, { id }]) => findTopicInfo(cluster, topic)?.id !== id)
      .map(([topic]) => topic);
    for (const topic of deleted) this.#topics.delete(topic);
    return deleted;
  }

  selectDue(cluster: ClusterInfo, demand: MergedDemand, round: Round): readonly string[] {
    const topics = [...demand.topics].flatMap((name) => findTopicInfo(cluster, name) ?? []);
    const getTier = (name: string): Candidate['tier'] => {
      if (demand.openedTopics.has(name)) return 'opened';
      return demand.screenTopics.has(name) || !this.#topics.has(name) ? 'visible' : 'idle';
    };
    const candidates = topics.map(
      ({ name, partitions }): Candidate => ({
        name,
        tier: getTier(name),
        readAt: this.#topics.get(name)?.at,
        partitionCount: partitions.length,
      }),
    );
    return selectDue(candidates, round);
  }

  /** Returns the topics with a partition whose leader returned no offsets. These offsets are now unknown. */
  async read(
    cluster: ClusterInfo,
    names: readonly string[],
    { kind, now }: Round,
  ): Promise<readonly string[]> {
    if (names.length === 0) return [];
    const findReusable = (topic: string): CachedTopic | undefined => {
      const cached = this.#topics.get(topic);
      return kind !== 'full' && cached && now - cached.startsAt < maxStartAgeMs ? cached : undefined;
    };
    const getStart: KnownStart = ({ topic, partition }) =>
      findReusable(topic)?.partitions.get(partition)?.low;
    // The group list reports an outage of the whole cluster.
    const offsets = await this.#polling.listOffsets(names, getStart).catch(() => []);
    const byTopic = new Map(groupByTopic(offsets).map(({ topic, items }) => [topic, items]));
    const incomplete: string[] = [];
    for (const topic of names.flatMap((name) => findTopicInfo(cluster, name) ?? [])) {
      const { name, id } = topic;
      // A cached start is beyond the end if the topic was created again.
      const valid = byTopic.get(name)?.filter(({ low, high }) => low <= high);
      const partitions = new Map(valid?.map((item) => [item.partition, item]));
      this.#topics.set(name, { id, at: now, startsAt: findReusable(name)?.startsAt ?? now, partitions });
      if (partitions.size < topic.partitions.length) incomplete.push(name);
    }
    return incomplete;
  }
}
