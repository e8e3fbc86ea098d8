/** Holds the newest message of each dead-letter topic. It reads a topic only if its offsets change. */

import { inBackground } from '../../../client/connection/inBackground.ts';
import {
  listDeadLetterTopics,
  maxDeadLetterTopics,
  readLatestDeadLetter,
} from '../../../client/diagnosis/latestDeadLetter.ts';
import type { ClusterSnapshot } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { FlowDeadLetter } from '../../../services/flow/flowGraph.ts';
import type { SessionConnection } from '../viewSession.ts';

interface Entry {
  /** The topic's ID and offsets at the time of the read. */
  readonly version: string;
  readonly at: number;
  letter: FlowDeadLetter | undefined;
}

const retryDelayMs = 30_000;
/** On a shared cluster, one changed topic is read again per interval. */
const sharedIntervalMs = 30_000;

export class DeadLetterWatcher {
  readonly #entries = new Map<string, Entry>();
  #isReading = false;
  #lastReadAt = 0;

  /** Newest first. */
  get letters(): readonly FlowDeadLetter[] {
    return [...this.#entries.values()]
      .flatMap(({ letter }) => letter ?? [])
      .sort((a, b) => b.timestamp - a.timestamp);
  }

  /**
   * Returns true if `letters` may have changed. Never rejects.
   * @param focus the only topics that may be read, on a shared cluster
   */
  async refresh(
    service: Pick<SessionConnection['service'], 'read'>,
    { cluster, groups, offsets, at }: ClusterSnapshot,
    focus: ReadonlySet<string> | undefined,
  ): Promise<boolean> {
    if (this.#isReading) return false;
    const used = offsets.filter(({ topic, low, high }) => high > low && (focus?.has(topic) ?? true));
    const usedNames = new Set(used.map(({ topic }) => topic));
    const names = new Set(listDeadLetterTopics(cluster.topics, groups).filter((name) => usedNames.has(name)));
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
      .slice(0, maxDeadLetterTopics)
      .filter(
        ({ entry }, index) => focus === undefined || entry === undefined || (index === 0 && isIntervalOver),
      );
    if (due.length > 0) this.#lastReadAt = at;
    for (const { entry } of changed.filter((topic) => !due.includes(topic)))
      if (entry?.letter !== undefined) entry.letter = { ...entry.letter, staleAt: entry.at };
    this.#isReading = true;
    for (const { name, ranges, version } of due)
      this.#entries.set(name, {
        version,
        at,
        letter: await inBackground(() => readLatestDeadLetter(service, ranges)),
      });
    this.#isReading = false;
    return removed.length + changed.length > 0;
  }
}
