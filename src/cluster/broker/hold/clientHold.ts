/**
 * The hold for clients that are paused in a debugger, which Kafka does not have. Time during the hold does
 * not count toward the timeouts of a client that is connected but silent. Afterward, the client has the rest
 * of its timeout, so a slow handler still times out. All nodes share one instance.
 *
 * The host can hold all clients (`set`), one process (`createProcess`) or one consumer (`setConsumer`).
 */

import { maxReconnectMs } from '../../../base/kafka/closureIndex.ts';
import type { ClientConnection } from '../clusterObserver.ts';
import type { Timers } from '../timers.ts';
import { ClientPresence, type PresentClient } from './clientPresence.ts';
import { ProcessHold } from './processHold.ts';

/** How often a postponed deadline is checked again, for example to detect a closed connection. */
export const holdCheckIntervalMs = 500;
/** Each step in a debugger starts a period. Beyond this limit, the two oldest periods are merged. */
const maxPeriods = 1_000;
/** The time that is added to a session after its process has resumed, for quick steps in a debugger. */
const maxSteppingMs = 60_000;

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

/** The user's choice for a group's current and future members with one client ID. */
export interface ConsumerHold {
  readonly groupId: string;
  readonly clientId: string;
  readonly isHeld: boolean;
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
  readonly #consumers = new Map<string, ConsumerHold>();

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

  /** Returns a process that is not held yet. `presence.setProcess` assigns its connections. */
  createProcess(): ProcessHold {
    return new ProcessHold(this.#timers);
  }

  setConsumer(consumer: ConsumerHold): void {
    const key = getConsumerKey(consumer.groupId, consumer.clientId);
    if (consumer.isHeld) this.#consumers.set(key, consumer);
    else this.#consumers.delete(key);
  }

  holdsConsumer(groupId: string, clientId: string): boolean {
    return this.#consumers.has(getConsumerKey(groupId, clientId));
  }

  listConsumers(): readonly ConsumerHold[] {
    return [...this.#consumers.values()];
  }

  /** Returns true if a connection that was idle for `idleMs` must stay open. */
  retainsIdleConnection(connection: ClientConnection, idleMs: number): boolean {
    if (this.getHeldMs(idleMs) > 0 || this.presence.findProcess(connection)?.wasPaused(idleMs)) return true;
    return this.listConsumers().some(({ clientId }) => clientId === connection.clientId);
  }

  /** Returns for how much of the last `spanMs` all clients were held. */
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
    const { deadline, id, memberId } = target;
    const clients = this.presence.find(id, memberId);
    const [first] = clients;
    if (first === undefined) return false;
    const areAllHeld = this.getHeldMs(elapsedMs) > Math.max(0, overdueMs);
    // A member can need many steps for its next heartbeat. The other timeouts start again after a pause.
    const spanMs = deadline === 'session' ? timeoutMs + Math.min(overdueMs, maxSteppingMs) : timeoutMs;
    if (!areAllHeld && !this.#isSelected(id, clients, spanMs)) return false;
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
    return (
      this.presence.isReconnecting(groupId, memberId) &&
      this.wasInterrupted(groupId, memberId, maxReconnectMs)
    );
  }

  /** Returns true if a member was held or the machine slept in the last `spanMs`. */
  wasInterrupted(groupId: string, memberId: string, spanMs: number): boolean {
    if (this.getHeldMs(spanMs) > 0 || this.#timers.now - this.#timers.wokeAtMs < spanMs) return true;
    return this.#isSelected(groupId, this.presence.find(groupId, memberId), spanMs);
  }

  /** Returns true if the hold of a single process or consumer applies to one of the clients. */
  #isSelected(id: string, clients: readonly PresentClient[], spanMs: number): boolean {
    return clients.some(({ role, clientId, process }) => {
      if (process?.hasExited) return false;
      if (process?.wasPaused(spanMs)) return true;
      return role === 'member' && this.holdsConsumer(id, clientId);
    });
  }
}

function getConsumerKey(groupId: string, clientId: string): string {
  return JSON.stringify([groupId, clientId]);
}
