/** Retains the most recent events and request traces of the embedded cluster, for the views. */
import type { ClusterEvent, RequestTrace } from '../../../cluster/server/control.ts';

const maxEvents = 2_000;
const maxRequests = 5_000;

export type GroupTimelineEvent = Extract<
  ClusterEvent,
  { readonly type: 'group' | 'nodeAction' | 'clientHeld' }
>;

export class ClusterEvents {
  #events: readonly ClusterEvent[] = [];
  #requests: readonly RequestTrace[] = [];
  #eventCount = 0;
  #requestCount = 0;

  /** Oldest first. */
  get events(): readonly ClusterEvent[] {
    return this.#events;
  }

  get requests(): readonly RequestTrace[] {
    return this.#requests;
  }

  /**
   * The total number of entries ever added. A view compares these counts with earlier ones to find the new
   * entries.
   */
  get counts(): { readonly events: number; readonly requests: number } {
    return { events: this.#eventCount, requests: this.#requestCount };
  }

  add(events: readonly ClusterEvent[], requests: readonly RequestTrace[]): void {
    this.#events = [...this.#events, ...events].slice(-maxEvents);
    this.#requests = [...this.#requests, ...requests].slice(-maxRequests);
    this.#eventCount += events.length;
    this.#requestCount += requests.length;
  }

  /**
   * Returns the events of a group, together with all broker actions such as a stop or a crash. The oldest
   * event is first.
   */
  getGroupEvents(groupId: string): readonly GroupTimelineEvent[] {
    return this.#events.filter(
      (event): event is GroupTimelineEvent =>
        event.type === 'nodeAction' ||
        (event.type === 'group' && event.event.groupId === groupId) ||
        (event.type === 'clientHeld' && event.deadline !== 'transaction' && event.id === groupId),
    );
  }

  /** Removes all entries when a new cluster starts. */
  clear(): void {
    this.#events = [];
    this.#requests = [];
  }
}
