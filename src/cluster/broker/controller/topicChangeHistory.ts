/**
 * Records recent topic changes by metadata offset. With this history, code that polls the metadata compares
 * only the changed topics, instead of thousands of topics.
 */

/**
 * The size of the history. It is normally enough for the changes between two polls. If the history overflows,
 * the caller compares all topics.
 */
const maxChanges = 2_000;

export class TopicChangeHistory {
  readonly #changes: { readonly offset: number; readonly topicId: string }[] = [];
  /** The history contains all changes after this offset. */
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
   * Returns the IDs of the topics changed after `offset`, oldest change first, or undefined if the history
   * does not go back that far.
   */
  since(offset: number): ReadonlySet<string> | undefined {
    if (offset < this.#startOffset) return undefined;
    let first = this.#changes.length;
    while ((this.#changes[first - 1]?.offset ?? -1) > offset) first -= 1;
    return new Set(this.#changes.slice(first).map(({ topicId }) => topicId));
  }
}
