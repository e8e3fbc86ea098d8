/**
 * Which topics changed lately, by offset of the metadata log: whoever looks again compares those and not
 * thousands.
 */

/** More than between two looks, unless very many topics change at once; then all are compared. */
const maxChanges = 2_000;

export class TopicChangeHistory {
  readonly #changes: { readonly offset: number; readonly topicId: string }[] = [];
  /** Every change behind this offset is known. */
  #startOffset: number;

  constructor(startOffset: number) {
    this.#startOffset = startOffset;
  }

  record(topicId: string, offset: number): void {
    this.#changes.push({ offset, topicId });
    if (this.#changes.length <= maxChanges) return;
    const dropped = this.#changes.splice(0, maxChanges / 2);
    this.#startOffset = dropped.at(-1)?.offset ?? this.#startOffset;
  }

  /**
   * Those that changed behind `offset`, the first to change first; undefined when that is too long ago to
   * tell.
   */
  since(offset: number): ReadonlySet<string> | undefined {
    if (offset < this.#startOffset) return undefined;
    let first = this.#changes.length;
    while ((this.#changes[first - 1]?.offset ?? -1) > offset) first -= 1;
    return new Set(this.#changes.slice(first).map(({ topicId }) => topicId));
  }
}
