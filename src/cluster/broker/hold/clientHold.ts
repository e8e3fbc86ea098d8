/**
 * The hold for clients that are paused in a debugger, which Kafka does not have. Time during the hold does
 * not count toward the timeouts of a client that is connected but silent. Afterward, the client has the rest
 * of its timeout, so a slow handler still times out. All nodes share one instance.
 */
import type { Timers } from '../timers.ts';
import { ClientPresence } from './clientPresence.ts';
import { maxReconnectMs } from './closedConnections.ts';

/** How often a postponed deadline is checked again, for example to detect a closed connection. */
export const holdCheckIntervalMs = 500;
/** Each step in a debugger starts a period. Beyond this limit, the two oldest periods are merged. */
const maxPeriods = 1_000;

export interface ClientDeadline {
  readonly deadline: 'session' | 'rebalance' | 'recordLock' | 'transaction';
  /** The group ID, or the transactional ID. */
  readonly id: string;
  /** Omitted for a transaction. */
  readonly memberId?: string;
}

/** A deadline at which Kafka would have acted. `at` is in milliseconds since the epoch. */
export interface ClientHeldEvent extends ClientDeadline {
  readonly type: 'clientHeld';
  readonly at: number;
  readonly clientId: string;
}

/** The times are those of `Timers.awakeMs`. */
interface HoldPeriod {
  startMs: number;
  /** Infinity until the hold ends. */
  endMs: number;
}

export class ClientHold {
  readonly presence: ClientPresence;
  readonly #timers: Timers;
  readonly #onHeld: (event: ClientHeldEvent) => void;
  readonly #periods: HoldPeriod[] = [];

  constructor(timers: Timers, onHeld: (event: ClientHeldEvent) => void) {
    this.presence = new ClientPresence(timers);
    this.#timers = timers;
    this.#onHeld = onHeld;
  }

  set(isOn: boolean): void {
    const { awakeMs } = this.#timers;
    const last = this.#periods.at(-1);
    if (last?.endMs === Infinity) {
      if (!isOn) last.endMs = awakeMs;
      return;
    }
    if (isOn) this.#periods.push({ startMs: awakeMs, endMs: Infinity });
    const [first, second] = this.#periods;
    if (this.#periods.length <= maxPeriods || first === undefined || second === undefined) return;
    second.startMs -= first.endMs - first.startMs;
    this.#periods.shift();
  }

  /** Returns for how much of the last `spanMs` the hold was on. */
  getHeldMs(spanMs: number): number {
    const { awakeMs } = this.#timers;
    let heldMs = 0;
    for (const { startMs, endMs } of this.#periods)
      heldMs += Math.max(0, Math.min(endMs, awakeMs) - Math.max(startMs, awakeMs - spanMs));
    return heldMs;
  }

  /**
   * Returns true if an expired timeout must not take effect yet, and reports that once. The caller checks
   * again after `holdCheckIntervalMs`.
   */
  postpones(target: ClientDeadline, timeoutMs: number, overdueMs: number): boolean {
    const elapsedMs = timeoutMs + overdueMs;
    if (this.getHeldMs(elapsedMs) <= Math.max(0, overdueMs)) return false;
    const { deadline, id, memberId } = target;
    const clients = this.presence.find(id, memberId);
    const [first] = clients;
    if (first === undefined) return false;
    // An expired session proves the silence. Heartbeats do not show whether locked records are processed.
    const needsSilence = deadline === 'rebalance' || deadline === 'transaction';
    const { now, awakeMs } = this.#timers;
    const isReported = (first.reportedAtMs.get(deadline) ?? -Infinity) > awakeMs - elapsedMs;
    if (isReported) return true;
    if (needsSilence && !clients.every((client) => this.presence.wasSilent(client, elapsedMs))) return false;
    for (const client of clients) client.reportedAtMs.set(deadline, awakeMs);
    this.#onHeld({ type: 'clientHeld', at: now, clientId: first.clientId, ...target });
    return true;
  }

  /** Returns true if a member is replacing its coordinator connection during or just after a pause. */
  awaitsReconnect(groupId: string, memberId: string): boolean {
    return this.wasInterrupted(maxReconnectMs) && this.presence.isReconnecting(groupId, memberId);
  }

  /** Returns true if the hold was on or the machine slept in the last `spanMs`. */
  wasInterrupted(spanMs: number): boolean {
    return this.getHeldMs(spanMs) > 0 || this.#timers.now - this.#timers.wokeAtMs < spanMs;
  }
}
