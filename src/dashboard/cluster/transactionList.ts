/** Open transactions as the Cluster view lists them. Pure. */
import type { KnownTransactions } from '../../clusters/live/transactionReading.ts';
import type { TransactionList } from './clusterProtocol.ts';

/** Those that have been open for longest; the others come up as these end. */
const mostRows = 100;

/** @param now milliseconds since the epoch */
export function transactionList(known: KnownTransactions | undefined, now: number): TransactionList {
  const rows = (known?.open ?? []).slice(0, mostRows).map(({ startedAt, ...row }) => ({
    ...row,
    seconds: Math.max(0, Math.round((now - startedAt) / 1_000)),
  }));
  return { rows, refusal: known?.refusal ?? null };
}
