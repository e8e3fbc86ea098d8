/** Suggests `--where` for a search text that looks like an expression, as Messages does. */
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { isComparison, suggestExpression } from '../../views/dashboard/messages/fieldExpressions.ts';

const maxSampleBatches = 3;

export class ExpressionHint {
  readonly #text: string;
  #expression: string | undefined;
  #batchesToRequest: number;
  #batchesToSample: number;

  constructor(text = '') {
    this.#text = text;
    this.#expression = suggestExpression(text, []);
    // A text such as "status = PAID" is a comparison only if the messages have that field.
    const needsSample = this.#dependsOnFields && isComparison(text);
    this.#batchesToRequest = needsSample ? maxSampleBatches : 0;
    this.#batchesToSample = this.#batchesToRequest;
  }

  /** Returns true if the next batch must skip the prefilter, so that its fields can be sampled. */
  requestBatch(): boolean {
    if (this.#batchesToRequest === 0) return false;
    this.#batchesToRequest -= 1;
    return true;
  }

  sample(records: readonly StoredRecord[]): void {
    if (this.#batchesToSample === 0 || records.length === 0) return;
    this.#batchesToSample -= 1;
    if (this.#dependsOnFields) this.#expression = suggestExpression(this.#text, records) ?? this.#expression;
  }

  /** `size > 5` is valid, but more probably means a field if the values have one with that name. */
  get #dependsOnFields(): boolean {
    return this.#expression === undefined || /^(?:size|timestamp)\b/.test(this.#expression);
  }

  describe(): string | undefined {
    if (this.#expression === undefined) return undefined;
    return `--search finds only text. To compare the field, use --where with this expression: ${escapeUnprintable(this.#expression)}`;
  }
}
