/**
 * Which topics changed lately, by offset of the metadata log: whoever looks again compares those and not
 * thousands.
 */

/** More than between two looks, unless very many topics change at once; then all are compared. */
const mostKnown = 2_000;

export class RecentTopics {
  readonly #changes: { readonly offset: number; readonly topicId: string }[] = [];
  /** Every change behind this offset is known. */
  #from: number;

  constructor(from: number) {
    this.#from = from;
  }

  changed(topicId: string, offset: number): void {
    this.#changes.push({ offset, topicId });
    if (this.#changes.length <= mostKnown) return;
    const dropped = this.#changes.splice(0, mostKnown / 2);
    this.#from = dropped.at(-1)?.offset ?? this.#from;
  }

  /**
   * Those that changed behind `offset`, the first to change first; undefined when that is too long ago to
   * tell.
   */
  since(offset: number): ReadonlySet<string> | undefined {
    if (offset < this.#from) return undefined;
    let first = this.#changes.length;
    while ((this.#changes[first - 1]?.offset ?? -1) > offset) first -= 1;
    return new Set(this.#changes.slice(first).map(({ topicId }) => topicId));
  }
}
