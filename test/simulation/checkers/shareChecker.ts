/**
 * Share groups: of two members whose word about a record was heard, one had it after the other, and nobody
 * had it after it was accepted. At the end every record that was acknowledged to its producer has been
 * processed.
 */
import { check } from './violation.ts';

/** What a member did with a record: it had it from the one time to the other, and its word was heard. */
export interface RecordAcquisition {
  readonly member: string;
  readonly from: number;
  readonly until: number;
  readonly isAccepted: boolean;
}

export class ShareChecker {
  /** By partition and offset. */
  readonly #acquisitions = new Map<string, RecordAcquisition[]>();
  readonly #processed = new Set<string>();

  /** A member has done its work, and will say so; whether it is heard or not, the record was not lost. */
  onProcessed(value: string): void {
    this.#processed.add(value);
  }

  /** The leader has answered that the member's word holds. */
  onAcknowledged(partition: string, offset: number, acquisition: RecordAcquisition): void {
    const record = `${partition}/${offset}`;
    const others = this.#acquisitions.get(record) ?? [];
    for (const other of others) {
      const [first, second] = other.from < acquisition.from ? [other, acquisition] : [acquisition, other];
      check(first.until <= second.from, `${first.member} and ${second.member} both had ${record}`);
      check(!first.isAccepted, `${second.member} got ${record}, which ${first.member} had accepted`);
    }
    this.#acquisitions.set(record, [...others, acquisition]);
  }

  /** The first of the records that nobody has processed. */
  findUnprocessed(values: Iterable<string>): string | undefined {
    for (const value of values) if (!this.#processed.has(value)) return value;
    return undefined;
  }
}
