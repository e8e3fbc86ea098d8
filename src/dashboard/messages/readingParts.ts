/** What of a topic is read at once, and how that ends. */
import type { Isolation } from '../../client/adminService.ts';
import type { OpenTransactions, ReadRange } from '../../client/clusterService.ts';
import type { Stretch } from '../../client/consume/newestPlan.ts';
import type { StoredRecord } from '../../messages/message.ts';

export interface Position {
  readonly partition: number;
  /** The next offset to read. */
  next: number;
  /** Where what is to be read first ends. */
  end: number;
  /** Where the partition ended. */
  readonly last: number;
  /** Where committed records ended: behind it transactions may be open. */
  readonly stable: number;
}

/** Every partition with the same isolation. */
export interface Part {
  readonly isolation: Isolation;
  readonly ranges: readonly ReadRange[];
}

/** Takes what is read; false = that is enough. */
export type Take = (records: readonly StoredRecord[]) => Promise<boolean>;

/** `over`: it was interrupted, or has failed for good. */
export type Outcome = 'read' | 'enough' | 'over';

export type ReadPart = (part: Part, take: Take, transactions?: OpenTransactions) => Promise<Outcome>;

/** First what is committed or aborted, then what lies behind. */
export function partsOf(
  topic: string,
  stretches: readonly Stretch[],
  positions: readonly Position[],
): readonly Part[] {
  const stables = new Map(positions.map(({ partition, stable }) => [partition, stable]));
  const cut = stretches.map(({ partition, offset, until }) => {
    const border = Math.min(until, Math.max(offset, stables.get(partition) ?? until));
    return {
      settled: { topic, partition, offset, until: border },
      open: { topic, partition, offset: border, until },
    };
  });
  const isFilled = ({ offset, until }: Stretch): boolean => offset < until;
  const parts: readonly Part[] = [
    { isolation: 'read_committed', ranges: cut.map(({ settled }) => settled).filter(isFilled) },
    { isolation: 'read_uncommitted', ranges: cut.map(({ open }) => open).filter(isFilled) },
  ];
  return parts.filter(({ ranges }) => ranges.length > 0);
}
