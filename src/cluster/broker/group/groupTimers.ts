/**
 * The timers of a group coordinator shard, identified by group ID and timer name. Scheduling a timer replaces
 * an existing one with the same group and name. The class uses the broker's `Timers`, so tests can control
 * time.
 */
import { type ClientHold, holdCheckIntervalMs } from '../hold/clientHold.ts';
import type { Timer, Timers } from '../timers.ts';

interface GroupTimer extends Timer {
  readonly dueAtMs: number;
}

interface MemberTimeout {
  readonly deadline: 'session' | 'rebalance';
  /** Returns the IDs of the members that the coordinator is still waiting for. */
  listLateMembers(): readonly string[];
  expire(): void;
}

export class GroupTimers {
  readonly #timers: Timers;
  readonly #hold: ClientHold | undefined;
  readonly #byGroup = new Map<string, Map<string, GroupTimer>>();

  constructor(timers: Timers, hold?: ClientHold) {
    this.#hold = hold;
    this.#timers = timers;
  }

  /** Milliseconds since the epoch. */
  get now(): number {
    return this.#timers.now;
  }

  /** Calls `run` once after `delayMs`, unless the timer is replaced or canceled first. */
  schedule(groupId: string, name: string, delayMs: number, run: () => void): void {
    this.cancel(groupId, name);
    const dueAtMs = this.#timers.now + delayMs;
    const expiry = this.#timers.scheduleExpiry(dueAtMs, () => {
      this.#remove(groupId, name);
      run();
    });
    const timer = { dueAtMs, cancel: () => expiry.cancel() };
    const timers = this.#byGroup.get(groupId);
    if (timers === undefined) this.#byGroup.set(groupId, new Map([[name, timer]]));
    else timers.set(name, timer);
  }

  /** Like `schedule`, but the hold can postpone the timeout (see `hold/clientHold.ts`). */
  scheduleTimeout(groupId: string, name: string, timeoutMs: number, timeout: MemberTimeout): void {
    const { deadline, listLateMembers, expire } = timeout;
    const dueAtMs = this.#timers.awakeMs + timeoutMs;
    const check = (): void => {
      const overdueMs = this.#timers.awakeMs - dueAtMs;
      const heldMembers = listLateMembers().filter((memberId) =>
        this.#hold?.postpones({ deadline, id: groupId, memberId }, timeoutMs, overdueMs),
      );
      if (heldMembers.length === 0) expire();
      else this.schedule(groupId, name, holdCheckIntervalMs, check);
    };
    this.schedule(groupId, name, timeoutMs, check);
  }

  isScheduled(groupId: string, name: string): boolean {
    return this.#byGroup.get(groupId)?.has(name) === true;
  }

  /** Returns the time until a timer is due, or 0. The result is too low if the machine slept in between. */
  remainingMs(groupId: string, name: string): number {
    return Math.max(0, (this.#byGroup.get(groupId)?.get(name)?.dueAtMs ?? 0) - this.now);
  }

  cancel(groupId: string, name: string): void {
    this.#byGroup.get(groupId)?.get(name)?.cancel();
    this.#remove(groupId, name);
  }

  cancelGroup(groupId: string): void {
    for (const timer of this.#byGroup.get(groupId)?.values() ?? []) timer.cancel();
    this.#byGroup.delete(groupId);
  }

  cancelAll(): void {
    for (const groupId of [...this.#byGroup.keys()]) this.cancelGroup(groupId);
  }

  #remove(groupId: string, name: string): void {
    const timers = this.#byGroup.get(groupId);
    timers?.delete(name);
    if (timers?.size === 0) this.#byGroup.delete(groupId);
  }
}
