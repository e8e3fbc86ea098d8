/** Waits until all in-sync replicas have a batch that the broker itself appended. */
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { Purgatory } from './purgatory.ts';
import type { Partition } from './replica/partition.ts';
import type { Timers } from './timers.ts';

interface ReplicationWaitHost {
  readonly timers: Timers;
  readonly purgatory: Purgatory;
}

/** @param done receives REQUEST_TIMED_OUT if replication takes longer than `timeoutMs` */
export function whenReplicated(
  { timers, purgatory }: ReplicationWaitHost,
  partition: Partition,
  { leaderEpoch, lastOffset }: { readonly leaderEpoch: number; readonly lastOffset: number },
  timeoutMs: number,
  done: (errorCode: number) => void,
): void {
  const operation = {
    tryComplete: () => {
      const outcome = partition.checkReplication(leaderEpoch, lastOffset + 1);
      if (outcome !== undefined) done(outcome);
      return outcome !== undefined;
    },
    expire: () => done(errorCodes.REQUEST_TIMED_OUT),
  };
  purgatory.tryCompleteElseWatch(operation, [partition.key], timers.now + timeoutMs);
}
