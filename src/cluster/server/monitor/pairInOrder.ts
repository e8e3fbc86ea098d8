/** Pairs identical dead letters with identical originals, assuming that each original has failed once. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { FailureOrigin } from '../../../formats/messages/deadLetters/readFailure.ts';

interface Copy {
  readonly link: { readonly topic: string };
  readonly timestamp: number;
  /** The possible originals, oldest first. */
  readonly originals: readonly FailureOrigin[];
  /** True if `originals` is incomplete, so the order proves nothing. */
  readonly isPartial: boolean;
}

/** Returns the copies with their remaining originals. A copy that still has several is ambiguous. */
export function pairInOrder<Item extends Copy>(copies: readonly Item[]): readonly Item[] {
  const results = new Map<Item, readonly FailureOrigin[]>();
  const paired = new Set<string>();
  const rivalsByOldest = new Map<string, Item[]>();
  for (const copy of copies.toSorted((a, b) => a.timestamp - b.timestamp)) {
    if (copy.isPartial) continue;
    // Each group can have its own dead-letter topic. The timestamp distinguishes a recreated topic.
    const toKey = ({ topic, partition, offset, timestamp }: FailureOrigin): string =>
      `${copy.link.topic} ${topic} ${partition} ${offset} ${timestamp}`;
    const unpaired = copy.originals.filter((original) => !paired.has(toKey(original)));
    const [oldest] = unpaired;
    if (oldest === undefined) continue;
    results.set(copy, unpaired);
    addTo(rivalsByOldest, toKey(oldest), copy);
    const rivals = rivalsByOldest.get(toKey(oldest)) ?? [];
    if (rivals.length !== unpaired.length) continue;
    // The counts prove nothing if an earlier copy can also belong to another message.
    const rivalKeys = new Set(rivals.flatMap(({ originals }) => originals.map(toKey)));
    if ([...rivalKeys].filter((key) => !paired.has(key)).length > unpaired.length) continue;
    for (const [index, rival] of rivals.entries()) results.set(rival, unpaired.slice(index, index + 1));
    for (const original of unpaired) paired.add(toKey(original));
  }
  return copies.map((copy) => ({ ...copy, originals: results.get(copy) ?? copy.originals }));
}
