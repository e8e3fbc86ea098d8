/** Tracks the single processes and consumers whose timeouts the brokers postpone. */
import { BoundedMap } from '../../../base/boundedMap.ts';
import type { ClientProcess } from '../connections/clientProcess.ts';
import type { ClientActivity } from '../events.ts';
import { getOverlapMs, type Period } from './debuggerPauses.ts';

/** Members send a heartbeat every 3 s, or every 5 s with the consumer protocol. */
export const maxHeartbeatAgeMs = 7_000;
const maxEntries = 1_000;

export class HoldIndex {
  /** The latest period of uninterrupted heartbeats of each held process. Undefined before the first one. */
  readonly #processes = new BoundedMap<number, Period | undefined>(maxEntries);
  /** The client IDs that the user holds in each group. The server limits their number. */
  readonly #clientIds = new BoundedMap<string, Set<string>>(maxEntries);

  observe(activity: ClientActivity): void {
    if (activity.type === 'processHoldChanged') {
      const { process, isHeld } = activity;
      if (isHeld) this.#processes.set(process.id, this.#processes.get(process.id));
      else this.#processes.delete(process.id);
    } else if (activity.type === 'consumerHoldChanged') {
      const { groupId, clientId, isHeld } = activity;
      const clientIds = this.#clientIds.getOrCreate(groupId, () => new Set());
      if (isHeld) clientIds.add(clientId);
      else clientIds.delete(clientId);
      if (clientIds.size === 0) this.#clientIds.delete(groupId);
    }
  }

  addHeartbeat({ id }: ClientProcess, at: number): void {
    if (!this.#processes.has(id)) return;
    const running = this.#processes.get(id);
    const from = running === undefined || at - running.until > maxHeartbeatAgeMs ? at : running.from;
    this.#processes.set(id, { from, until: at });
  }

  /** After a member has left, its missing heartbeats are no sign of a pause. */
  clearHeartbeats({ id }: ClientProcess): void {
    if (this.#processes.has(id)) this.#processes.set(id, undefined);
  }

  hasProcess({ id }: ClientProcess): boolean {
    return this.#processes.has(id);
  }

  /** The brokers do not wait for a silent member while the rest of its process keeps running. */
  holdsProcess({ id }: ClientProcess, memberActiveAt: number): boolean {
    const running = this.#processes.get(id);
    if (running === undefined) return this.#processes.has(id);
    return getOverlapMs(running, { from: memberActiveAt, until: Infinity }) <= maxHeartbeatAgeMs;
  }

  /** Returns the time since the last pause of a held process. Only its heartbeats reveal a pause. */
  findRunningMs({ id }: ClientProcess, now: number): number | undefined {
    const running = this.#processes.get(id);
    if (running === undefined) return undefined;
    return now - running.until > maxHeartbeatAgeMs ? 0 : now - running.from;
  }

  holdsConsumer(groupId: string, clientId: string): boolean {
    return this.#clientIds.get(groupId)?.has(clientId) ?? false;
  }

  listClientIds(groupId: string): readonly string[] {
    return [...(this.#clientIds.get(groupId) ?? [])];
  }
}
