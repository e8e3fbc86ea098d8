/**
 * Joins the samples of several topics into one sample. Each partition has a fixed index in the arrays, so the
 * history remains valid when the group gains or loses a topic.
 */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { formatPartition } from '../../../cluster/diagnosis/clusterState.ts';
import { getSampleStepMs, type LagSample } from './lagHistory.ts';

/** The cluster measures all topics together, but the responses for them arrive at different times. */
const maxSkewMs = 250;

export class SampleColumns {
  readonly #indexes = new Map<string, number>();
  /** A partition that the group no longer reads retains its end offset. An unknown one would be a gap. */
  readonly #lastEnds: number[] = [];

  get size(): number {
    return this.#indexes.size;
  }

  find(partition: TopicPartition): number | undefined {
    return this.#indexes.get(formatPartition(partition));
  }

  /** @param samples the samples by topic name */
  join(samples: ReadonlyMap<string, LagSample>, at: number): LagSample {
    const ends: (number | undefined)[] = [...this.#lastEnds];
    const createValues = (): (number | undefined)[] => ends.map(() => undefined);
    const joined = {
      at,
      ends,
      committed: createValues(),
      lags: createValues(),
      received: createValues(),
      owners: createValues(),
      stopped: [] as (boolean | undefined)[],
      ages: createValues(),
    };
    for (const [topic, sample] of samples) {
      for (const [partition, end] of sample.ends.entries()) {
        if ((end ?? sample.committed[partition] ?? sample.lags[partition]) === undefined) continue;
        const index = this.#getIndex({ topic, partition });
        this.#lastEnds[index] = end ?? this.#lastEnds[index] ?? 0;
        joined.ends[index] = end;
        joined.committed[index] = sample.committed[partition];
        joined.lags[index] = sample.lags[partition];
        joined.received[index] = sample.received?.[partition];
        joined.owners[index] = sample.owners?.[partition];
        joined.stopped[index] = sample.stopped?.[partition];
        joined.ages[index] = sample.ages[partition];
      }
    }
    return joined;
  }

  /** Joins the recorded samples of each topic. A new topic counts from its first sample. */
  joinHistories(histories: ReadonlyMap<string, readonly LagSample[]>): readonly LagSample[] {
    const all = [...histories.values()];
    const partitionCount = all.reduce((sum, samples) => sum + (samples.at(-1)?.ends.length ?? 0), 0);
    const minStepMs = getSampleStepMs(partitionCount) - maxSkewMs;
    const times = all.flatMap((samples) => samples.map(({ at }) => at)).sort((a, b) => a - b);
    const chartedStarts = [...histories]
      .filter(([topic]) => this.find({ topic, partition: 0 }) !== undefined)
      .flatMap(([, samples]) => samples[0]?.at ?? []);
    const completeAt = Math.max(...chartedStarts) - maxSkewMs;
    const joined: LagSample[] = [];
    for (const at of times) {
      if (at < completeAt) continue;
      const previous = joined.at(-1);
      // Without the last time, a gap would precede the next poll.
      if (previous !== undefined && at - previous.at < minStepMs && at !== times.at(-1)) continue;
      const current = new Map<string, LagSample>();
      for (const [topic, samples] of histories) {
        const sample = samples.findLast((candidate) => candidate.at <= at + maxSkewMs);
        if (sample !== undefined) current.set(topic, sample);
      }
      joined.push({ ...this.join(current, at), isConnected: previous !== undefined });
    }
    return joined;
  }

  #getIndex(partition: TopicPartition): number {
    const index = this.find(partition) ?? this.size;
    this.#indexes.set(formatPartition(partition), index);
    return index;
  }
}
