/** Tracks the single processes and consumers whose timeouts the brokers postpone. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { maxReconnectMs } from '../../../base/kafka/closureIndex.ts';
import type { ClientProcess } from '../connections/clientProcess.ts';
import type { ClientActivity } from '../events.ts';
import { getOverlapMs, type Period } from './debuggerPauses.ts';

/** Members send a heartbeat every 3 s, or every 5 s with the consumer protocol. */
export const maxHeartbeatAgeMs = 7_000;
const maxEntries = 1_000;

interface HeldProcess {
  /**
   * The end of the hold, or Infinity while a debugger may be attached. A process resumes when its debugger
   * detaches. As in `ProcessHold`, it then has time for its next request.
   */
  until: number;
  /** The latest period of uninterrupted heartbeats. Undefined before the first one. */
  running?: Period | undefined;
}

export class HoldIndex {
  readonly #processes = new BoundedMap<number, HeldProcess>(maxEntries);
  /** The client IDs that the user holds in each group. The server limits their number. */
  readonly #clientIds = new BoundedMap<string, Set<string>>(maxEntries);

  observe(activity: ClientActivity): void {
    if (activity.type === 'processHoldChanged') {
      const { process, isHeld, at } = activity;
      const held = this.#find(process, at);
      if (isHeld) this.#processes.set(process.id, { running: held?.running, until: Infinity });
      else if (held !== undefined) held.until = Math.min(held.until, at + maxReconnectMs);
    } else if (activity.type === 'processExited') {
      this.#processes.delete(activity.process.id);
    } else if (activity.type === 'consumerHoldChanged') {
      const { groupId, clientId, isHeld } = activity;
      const clientIds = this.#clientIds.getOrCreate(groupId, () => new Set());
      if (isHeld) clientIds.add(clientId);
      else clientIds.delete(clientId);
      if (clientIds.size === 0) this.#clientIds.delete(groupId);
    }
  }

  addHeartbeat(process: ClientProcess, at: number): void {
    const held = this.#find(process, at);
    if (held === undefined) return;
    const { running } = held;
    const from = running === undefined || at - running.until > maxHeartbeatAgeMs ? at : running.from;
    held.running = { from, until: at };
  }

  /** After a member has left, its missing heartbeats are no sign of a pause. */
  clearHeartbeats({ id }: ClientProcess): void {
    const held = this.#processes.get(id);
    if (held !== undefined) held.running = undefined;
  }

  hasProcess(process: ClientProcess, now: number): boolean {
    return this.#find(process, now) !== undefined;
  }

  /** The brokers do not wait for a silent member while the rest of its process keeps running. */
  holdsProcess(process: ClientProcess, memberActiveAt: number, now: number): boolean {
    const held = this.#find(process, now);
    if (held?.running === undefined) return held !== undefined;
    return getOverlapMs(held.running, { from: memberActiveAt, until: Infinity }) <= maxHeartbeatAgeMs;
  }

  /** Returns the time since the last pause of a held process. Only its heartbeats reveal a pause. */
  findRunningMs(process: ClientProcess, now: number): number | undefined {
    const running = this.#find(process, now)?.running;
    if (running === undefined) return undefined;
    return now - running.until > maxHeartbeatAgeMs ? 0 : now - running.from;
  }

  holdsConsumer(groupId: string, clientId: string): boolean {
    return this.#clientIds.get(groupId)?.has(clientId) ?? false;
  }

  listClientIds(groupId: string): readonly string[] {
    return [...(this.#clientIds.get(groupId) ?? [])];
  }

  #find({ id }: ClientProcess, now: number): HeldProcess | undefined {
    const held = this.#processes.get(id);
    return held !== undefined && now < held.until ? held : undefined;
  }
}
