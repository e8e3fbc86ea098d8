/**
 * Decides whether the consumer behind a current or former member is running. The limit, a reset, a skip and
 * a deletion all use this judgement. Times are real milliseconds, because clients ignore the cluster's clock.
 */
import { maxReconnectMs, rejoinTimeoutMs } from '../../../base/kafka/closureIndex.ts';
import type { ClientProcess } from './clientProcess.ts';

export interface StoppedMembers {
  /** The members whose consumers have stopped. */
  readonly memberIds: readonly string[];
  /** The consumers that take no part in the group, but count as running. */
  readonly absent: readonly AbsentConsumer[];
  /** The time for which absent consumers still count as running, at least. It is 0 if there is none. */
  readonly rejoinWaitMs: number;
}

/** A former member, or a member that sends no heartbeats. The user can declare it stopped. */
export interface AbsentConsumer {
  readonly memberId: string;
  readonly clientId: string;
  readonly process?: ClientProcess | undefined;
  /** The topics that it last subscribed to or owned. */
  readonly topics: readonly string[];
  /**
   * - `closing`: it has just closed its own connection, and may open another one.
   * - `interrupted`: a broker has closed its connection, which is no evidence about the client.
   */
  readonly state: 'connected' | 'closing' | 'interrupted';
  /** The time after which it counts as stopped, unless it returns. Undefined if there is no such time. */
  readonly waitMs?: number;
}

export interface ConsumerEvidence {
  /** True if it has left or was replaced, or if the user has declared it stopped. */
  hasStopped: boolean;
  /** The open connections that have carried its group requests. */
  readonly connections: Set<object>;
  /** The time at which its last connection closed. */
  closedAt: number;
  /** The time at which a broker closed one of its connections, unless it has sent a request since. */
  interruptedAt: number | undefined;
  process: ClientProcess | undefined;
}

interface JudgeContext {
  readonly now: number;
  readonly hasExited: boolean;
  /** Returns true for a paused Java consumer that has yet to replace the connection that it has closed. */
  isReconnecting(): boolean;
}

/** Returns undefined if the consumer has stopped. */
export function judgeConsumer(
  { hasStopped, connections, closedAt, interruptedAt, process }: ConsumerEvidence,
  { now, hasExited, isReconnecting }: JudgeContext,
): Pick<AbsentConsumer, 'state' | 'waitMs'> | undefined {
  if (hasStopped || hasExited) return undefined;
  if (connections.size > 0) return { state: 'connected' };
  if (interruptedAt !== undefined) {
    if (process !== undefined) return { state: 'interrupted' };
    const waitMs = interruptedAt + rejoinTimeoutMs - now;
    return waitMs > 0 ? { state: 'interrupted', waitMs } : undefined;
  }
  const waitMs = closedAt + maxReconnectMs - now;
  if (waitMs > 0) return { state: 'closing', waitMs };
  return isReconnecting() ? { state: 'connected' } : undefined;
}
