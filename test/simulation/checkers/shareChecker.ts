/**
 * Checks share groups. Two members whose acknowledgements succeeded never held a record at the same time, and
 * no member acquires a record after it was accepted. At the end, every record acknowledged to its producer
 * has been processed.
 */
import { check } from './safetyViolation.ts';

/** The period during which a member held a record that it then acknowledged successfully. */
export interface RecordAcquisition {
  readonly member: string;
  readonly from: number;
  readonly until: number;
  /** Also true for a rejection, which ends the deliveries too. */
  readonly isAccepted: boolean;
}

export class ShareChecker {
  /** The acquisitions of each record, by partition and offset. */
  readonly #acquisitions = new Map<string, RecordAcquisition[]>();
  readonly #processed = new Set<string>();

  /**
   * Records that a member processed a value. The record is then not lost, even if the acknowledgement fails.
   */
  onProcessed(value: string): void {
    this.#processed.add(value);
  }

  /** Checks an acknowledgement that the leader confirmed. */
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

  isProcessed(value: string): boolean {
    return this.#processed.has(value);
  }

  /** Returns the first value that no member has processed. */
  findUnprocessed(values: Iterable<string>): string | undefined {
    for (const value of values) if (!this.#processed.has(value)) return value;
    return undefined;
  }
}
