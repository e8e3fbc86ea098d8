/**
 * Checks that fast rejoin removes no running member. The only exception is a member that has closed its own
 * connection after a request timeout, because a broker cannot distinguish that from the exit of a process.
 */
import { check } from './safetyViolation.ts';

/** Longer than a member without requests can stay in its group. */
const maxMembershipMs = 5_000;

export class FastRejoinChecker {
  /** The time until which each `group client` may be removed. */
  readonly #removableUntilMs = new Map<string, number>();

  onClientClosed(groupId: string, clientId: string, cause: 'exit' | 'timeout', now: number): void {
    const untilMs = cause === 'exit' ? Number.POSITIVE_INFINITY : now + maxMembershipMs;
    this.#removableUntilMs.set(`${groupId} ${clientId}`, untilMs);
  }

  onRemoved(groupId: string, clientId: string, now: number): void {
    const untilMs = this.#removableUntilMs.get(`${groupId} ${clientId}`) ?? 0;
    check(now <= untilMs, `fast rejoin removes ${clientId} of ${groupId}, which is running`);
  }
}
