/** What a broker wrote itself is answered for once every replica in sync has it. */
import { errorCodes } from '../protocol/errors.ts';
import type { Purgatory } from './purgatory.ts';
import type { Partition } from './replica/partition.ts';
import type { Timers } from './timers.ts';

interface ReplicationWaitHost {
  readonly timers: Timers;
  readonly purgatory: Purgatory;
}

/** @param done gets REQUEST_TIMED_OUT when the replicas take longer than `patienceMs` */
export function whenReplicated(
  { timers, purgatory }: ReplicationWaitHost,
  partition: Partition,
  { leaderEpoch, lastOffset }: { readonly leaderEpoch: number; readonly lastOffset: number },
  timeoutMs: number,
  done: (errorCode: number) => void,
): void {
  const operation = {
    tryComplete: () => {
      const outcome = partition.replicationOutcome(leaderEpoch, lastOffset + 1);
      if (outcome !== undefined) done(outcome);
      return outcome !== undefined;
    },
    expire: () => done(errorCodes.REQUEST_TIMED_OUT),
  };
  purgatory.tryCompleteElseWatch(operation, [partition.key], timers.now + timeoutMs);
}
