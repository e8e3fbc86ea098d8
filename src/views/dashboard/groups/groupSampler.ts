/** Fills the lag history of a group on one topic, or on all its topics. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { GroupDetail, PartitionOffsets, TopicInfo } from '../../../client/model.ts';
import { queryEddy } from '../../../client/queryEddy.ts';
import { historySpanMs } from '../../../cluster/diagnosis/lag/lagSeries.ts';
import { isStale } from '../../../services/clusters/live/clusterSnapshot.ts';
import { createLagSample } from './groupTopicSnapshot.ts';
import { LagHistory, type LagSample, maxSampleGapMs } from './lagHistory.ts';
import { SampleColumns } from './sampleColumns.ts';
import { listShownPartitions, measureRates } from './shownPartitions.ts';
import { splitGroup } from './splitGroup.ts';
import { toLagSamples } from './toLagSamples.ts';

/** The recorded lag takes one request per topic. The chart of a larger group starts when it is opened. */
const maxRecordedTopics = 25;
/** A group with a pattern can read new topics forever. Above this limit, its history starts again. */
const maxUnusedColumns = 2_000;

interface GroupPoll {
  readonly detail: GroupDetail;
  readonly topics: readonly TopicInfo[];
  /** The end offsets that `detail` lacks. */
  readonly ends: readonly PartitionOffsets[];
  readonly at: number;
  readonly isScheduled: boolean | undefined;
}

export class GroupSampler {
  history = new LagHistory();
  columns: SampleColumns | undefined;
  isLagRecorded = false;

  /** @param isJoined true if the samples cover several topics */
  constructor(isJoined: boolean) {
    if (isJoined) this.columns = new SampleColumns();
  }

  add(poll: GroupPoll): void {
    const partitionCount = poll.topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
    if ((this.columns?.size ?? 0) > partitionCount + maxUnusedColumns) {
      this.columns = new SampleColumns();
      this.history = new LagHistory();
    }
    const sample = this.#createSample(poll);
    const isConnected = poll.isScheduled && !isStale(sample, this.history.samples.at(-1)?.at);
    this.history.add(isConnected ? { ...sample, isConnected } : sample);
  }

  /** Adds the lag that the cluster has recorded between the last sample and `until`. */
  async fillGap(
    service: Pick<ClusterService, 'eddy'>,
    groupId: string,
    topics: readonly TopicInfo[],
    now: () => number,
    until = now(),
  ): Promise<void> {
    const getLastTime = (): number => this.history.samples.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
    const spanMs = Math.min(now() - getLastTime(), historySpanMs);
    if (spanMs <= maxSampleGapMs || topics.length > maxRecordedTopics) return;
    const responses = await Promise.all(
      topics.map(({ name: topic }) => queryEddy(service, { type: 'readLag', groupId, topic, spanMs }, 'lag')),
    );
    // With a time for each response, the topics would start one after another, and the total would dip.
    const receivedAt = now();
    const histories = new Map<string, readonly LagSample[]>();
    for (const [index, { name: topic }] of topics.entries()) {
      const response = responses[index];
      this.isLagRecorded = response !== undefined;
      if (response === undefined) return;
      histories.set(topic, toLagSamples(response.periods, receivedAt));
    }
    const samples = this.columns?.joinHistories(histories) ?? [...histories.values()].flat();
    // An overlapping poll may have filled the gap already.
    for (const sample of samples)
      if (sample.at > getLastTime() && sample.at < until) this.history.add(sample);
  }

  #createSample({ detail, topics, ends, at }: GroupPoll): LagSample {
    const narrow = splitGroup(detail);
    const endsByTopic = new Map<string, [number, number][]>();
    for (const { topic, partition, high } of ends) addTo(endsByTopic, topic, [partition, high]);
    const sampleTopic = (topic: TopicInfo): LagSample =>
      createLagSample(narrow(topic.name), topic, new Map(endsByTopic.get(topic.name)), at);
    const samples = new Map(topics.map((topic) => [topic.name, sampleTopic(topic)]));
    const joined = this.columns?.join(samples, at) ?? ([...samples.values()][0] as LagSample);
    if ([...samples.values()].every(({ processedPerSecond }) => processedPerSecond === undefined))
      return joined;
    const partitions = listShownPartitions(detail, topics, this.history.samples, this.columns);
    return { ...joined, processedPerSecond: measureRates(partitions).consumedPerSecond ?? null };
  }
}
