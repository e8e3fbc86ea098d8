/**
 * Holds the newest message of each dead-letter topic, and the counts of its groups. It reads a topic only if
 * its offsets change.
 */

import { inBackground } from '../../../client/connection/inBackground.ts';
import {
  countDeadLettersByGroup,
  type GroupDeadLetterCount,
  sumOffsets,
} from '../../../client/diagnosis/countDeadLettersByGroup.ts';
import {
  type DeadLetterTail,
  listDeadLetterTopics,
  maxDeadLetterTopics,
  readLatestDeadLetter,
} from '../../../client/diagnosis/latestDeadLetter.ts';
import { HistoryReader, type HistoryService } from '../../../client/history/historyReader.ts';
import type { PartitionOffsets } from '../../../client/model.ts';
import type { FailureOverview } from '../../../cluster/diagnosis/history/deadLetterLinks.ts';
import type { ClusterSnapshot } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { FlowDeadLetter } from '../../../services/flow/flowGraph.ts';
import type { SessionConnection } from '../viewSession.ts';

export interface CountedDeadLetters extends FlowDeadLetter {
  readonly groups: readonly GroupDeadLetterCount[];
}

interface DeadLetterSnapshot extends Pick<ClusterSnapshot, 'cluster' | 'offsets' | 'messageCounts' | 'at'> {
  readonly groups: readonly { readonly groupId: string }[];
}

interface Entry {
  /** The topic's ID and offsets at the time of the read. */
  readonly version: string;
  readonly at: number;
  readonly ranges: readonly PartitionOffsets[];
  readonly tail: DeadLetterTail | undefined;
  letter?: CountedDeadLetters | undefined;
  isRecounted?: boolean;
}

const retryDelayMs = 30_000;
/** The cluster identifies the program of a new producer only after its first message. */
const recountDelayMs = 3_000;
/** On a shared cluster, one changed topic is read again per interval. */
const sharedIntervalMs = 30_000;
/** The cluster builds histories on the brokers' thread, so a large topic is not counted at every poll. */
const largeTopicOffsets = 1_000;
/** A count takes up to 0.5 ms per offset, so it uses about a tenth of this interval. */
const intervalMsPerOffset = 4;
const maxIntervalMs = 20_000;

export class DeadLetterWatcher {
  readonly #entries = new Map<string, Entry>();
  #isReading = false;
  #lastReadAt = 0;
  #failures: { readonly key: string; readonly overview: FailureOverview } | undefined;

  /** Newest first. */
  get letters(): readonly CountedDeadLetters[] {
    return [...this.#entries.values()]
      .flatMap(({ letter }) => letter ?? [])
      .sort((a, b) => b.timestamp - a.timestamp);
  }

  /**
   * Returns true if `letters` may have changed. Never rejects.
   * @param focus the only topics that may be read, on a shared cluster
   */
  async refresh(
    service: Pick<SessionConnection['service'], 'read'> & HistoryService,
    { cluster, groups, offsets, messageCounts, at }: DeadLetterSnapshot,
    focus: ReadonlySet<string> | undefined,
  ): Promise<boolean> {
    if (this.#isReading) return false;
    this.#isReading = true;
    const used = offsets.filter(({ topic, low, high }) => high > low && (focus?.has(topic) ?? true));
    const usedNames = new Set(used.map(({ topic }) => topic));
    const failures = await this.#readFailures(service, usedNames);
    const names = new Set(
      listDeadLetterTopics(cluster.topics, groups, failures).filter((name) => usedNames.has(name)),
    );
    const removed = [...this.#entries.keys()].filter((name) => !names.has(name));
    for (const name of removed) this.#entries.delete(name);
    const changed = cluster.topics
      .filter(({ name }) => names.has(name))
      .map(({ name, id }) => {
        const ranges = used.filter(({ topic }) => topic === name);
        return { name, ranges, version: JSON.stringify([id, ranges]), entry: this.#entries.get(name) };
      })
      .filter(
        ({ entry, version }) =>
          entry?.version !== version || (entry.letter === undefined && at - entry.at > retryDelayMs),
      )
      .sort((a, b) => (a.entry?.at ?? 0) - (b.entry?.at ?? 0));
    const isIntervalOver = at - this.#lastReadAt >= sharedIntervalMs;
    const due = changed
      .filter(({ entry }) => entry === undefined || !isThrottled(entry, at))
      .slice(0, maxDeadLetterTopics)
      .filter(
        ({ entry }, index) => focus === undefined || entry === undefined || (index === 0 && isIntervalOver),
      );
    if (due.length > 0) this.#lastReadAt = at;
    for (const { entry } of changed.filter((topic) => !due.includes(topic)))
      if (entry?.letter !== undefined) entry.letter = { ...entry.letter, staleAt: entry.at, isPartial: true };
    for (const { name, ranges, version } of due) {
      const tail = await inBackground(() => readLatestDeadLetter(service, ranges));
      const entry = { version, at, ranges, tail };
      this.#entries.set(name, { ...entry, letter: await toLetter(service, entry, messageCounts) });
    }
    const recounted = [...this.#entries.values()].filter((entry) => needsRecount(entry, at));
    for (const entry of recounted) {
      entry.isRecounted = true;
      entry.letter = await toLetter(service, entry, messageCounts);
    }
    this.#isReading = false;
    return removed.length + changed.length + recounted.length > 0;
  }

  /** The cluster recognizes a dead-letter topic by its first message. Never rejects. */
  async #readFailures(service: HistoryService, usedNames: ReadonlySet<string>) {
    const key = [...usedNames].join();
    if (this.#failures?.key === key) return this.#failures.overview;
    const overview = await inBackground(() => new HistoryReader(service).readFailures()).catch(
      () => undefined,
    );
    if (overview !== undefined) this.#failures = { key, overview };
    return this.#failures?.overview;
  }
}

function isThrottled({ ranges, at }: Entry, now: number): boolean {
  const offsetCount = sumOffsets(ranges);
  const intervalMs = Math.min(offsetCount * intervalMsPerOffset, maxIntervalMs);
  return offsetCount > largeTopicOffsets && now >= at && now - at < intervalMs;
}

function needsRecount({ letter, isRecounted, at }: Entry, now: number): boolean {
  if (isRecounted || !letter?.isPartial || letter.staleAt !== undefined) return false;
  return now - at >= recountDelayMs;
}

async function toLetter(
  service: HistoryService,
  { tail, ranges }: Entry,
  messageCounts: ClusterSnapshot['messageCounts'] = [],
): Promise<CountedDeadLetters | undefined> {
  if (tail === undefined) return undefined;
  const { recent, ...latest } = tail;
  const { groups, isCovered } = await inBackground(() =>
    countDeadLettersByGroup(new HistoryReader(service), ranges, recent),
  );
  const counts = messageCounts.filter(({ topic }) => topic === tail.topic);
  // Offsets also count transaction markers, so they are only the fallback.
  const total = ranges
    .map(
      ({ partition, low, high }) => counts.find((item) => item.partition === partition)?.count ?? high - low,
    )
    .reduce((sum, count) => sum + count, 0);
  const isPartial = groups.reduce((sum, { count }) => sum + count, 0) < total;
  return { ...latest, groups, isPartial, hasUnchecked: isPartial && !isCovered && recent.length < total };
}
