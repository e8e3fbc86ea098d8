/**
 * Decides which sinks prove a direction. The analysis does not follow an object from its creation to its use.
 * It assumes that the code that stores a topic in an object, such as an outbox row, causes the use. That
 * assumption fails if producers and consumers both use the class. Its sinks, and the sinks that only lead to
 * them, still show that a value is a topic name, but they have no direction.
 */
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { sinkId, storageId } from '../../scan/code/sinks.ts';
import type { FileAnalysis, UnresolvedUse } from '../analysis/fileAnalysis.ts';

export class SinkDirections {
  /** The IDs of the sinks that prove no direction. */
  readonly #unproven = new Set<string>();

  constructor(analyses: readonly FileAnalysis[]) {
    const twoWaySinks = findTwoWaySinks(analyses);
    if (twoWaySinks.size === 0) return;
    const sinksByTarget = new Map<string, string[]>();
    for (const { sink, target } of analyses.flatMap(({ sinkLinks }) => sinkLinks)) {
      this.#unproven.add(sink);
      if (!twoWaySinks.has(sink)) addTo(sinksByTarget, target, sink);
    }
    // Starts at the calls of Kafka libraries. The loop also visits the sinks that it adds.
    const proven = new Set(['']);
    for (const target of proven) {
      this.#unproven.delete(target);
      for (const sink of sinksByTarget.get(target) ?? []) proven.add(sink);
    }
  }

  /**
   * Removes the direction of a use if its sink proves none. The use then no longer replaces the library call
   * on the map.
   */
  readonly verify = (use: UnresolvedUse): UnresolvedUse => {
    if (use.supplies === undefined || !this.#unproven.has(use.supplies)) return use;
    const { supplies: _, ...rest } = use;
    return { ...rest, role: undefined };
  };
}

/** Returns the IDs of the sinks that store a topic which the application uses in both directions. */
function findTwoWaySinks(analyses: readonly FileAnalysis[]): ReadonlySet<string> {
  // A test often reads the topic that the application writes.
  const production = analyses.filter(({ uses }) => !uses.some(({ path }) => isTestPath(path)));
  const twoWaySinks = new Set(production.flatMap(({ contradictedSinks }) => contradictedSinks));
  const idsByStorage = { reads: new Map<string, string[]>(), writes: new Map<string, string[]>() };
  for (const sink of production.flatMap(({ sinks }) => sinks)) {
    if (sink.kind === 'client' || sink.purpose.role === undefined) continue;
    const storage = storageId(sink);
    if (storage !== undefined) addTo(idsByStorage[sink.purpose.role], storage, sinkId(sink));
  }
  for (const [storage, readIds] of idsByStorage.reads) {
    const writeIds = idsByStorage.writes.get(storage);
    if (writeIds !== undefined) for (const id of [...readIds, ...writeIds]) twoWaySinks.add(id);
  }
  return twoWaySinks;
}
