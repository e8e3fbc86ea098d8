/** Decides which message a group is stuck on, both for a send and for the history of a message. */
import { type BlockingMessage, findBlockingMessages, type MeasuredGroup } from './findBlockingMessages.ts';
import type { ProgressFact } from './groupProgress.ts';

interface Stall {
  readonly state: 'stuck' | 'stuckEarlier';
  readonly next?: BlockingMessage;
  readonly fact?: ProgressFact | undefined;
}

/** Returns the stalls of a group, each with the outcome of the next message in its partition. */
export function judgeStalls(group: MeasuredGroup): readonly (BlockingMessage & { readonly stall: Stall })[] {
  const [cause] = findBlockingMessages(group);
  return (group.progress?.partitions ?? []).flatMap(({ topic, partition, next: offset, status, fact }) => {
    const isStalled = status === 'retrying' || status === 'not-committing';
    if (!isStalled || offset === undefined || fact?.type === 'slowOrBlocked') return [];
    const next = { topic, partition, offset };
    return { ...next, stall: judgeNext(next, fact, cause) };
  });
}

function judgeNext(
  next: BlockingMessage,
  fact: ProgressFact | undefined,
  cause: BlockingMessage | undefined,
): Stall {
  // The group cannot be stuck on a message that it has not received.
  if (fact?.type === 'notReceived') return { state: 'stuckEarlier', fact };
  const isBlockedElsewhere = cause?.topic === next.topic && cause.partition !== next.partition;
  return isBlockedElsewhere ? { state: 'stuckEarlier', next: cause } : { state: 'stuck', next, fact };
}
