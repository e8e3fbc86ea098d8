/**
 * Sends updates to a page in batches, and waits for the acknowledgement of each batch. A state that is still
 * waiting is replaced by its successor, so a slow page receives only the newest one.
 */
import type { DashboardUpdate, UpdateBatch } from './dashboardProtocol.ts';

/** The frequent updates that contain a complete state. All others are delivered in order. */
const replaceableTypes: ReadonlySet<DashboardUpdate['type']> = new Set([
  'cluster',
  'clusterView',
  'topicPicture',
  'clients',
  'transactions',
  'flow',
  'records',
  'recordRows',
  'deliveries',
  'histogram',
  'groupProgress',
  'groupLags',
  'groupDeadLetters',
  'example',
]);

/** A batch of this size is sent without waiting. It limits the memory for a page that never responds. */
const maxPendingUpdates = 1_000;

export class UpdateBatcher {
  readonly #send: (batch: UpdateBatch) => void;
  readonly #pending: DashboardUpdate[] = [];
  #isAwaitingPage = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(send: (batch: UpdateBatch) => void) {
    this.#send = send;
  }

  post(update: DashboardUpdate): void {
    const index = this.#pending.findLastIndex(({ type }) => type === update.type);
    // The page drops a cluster's data when another one is selected, so no update may overtake the selection.
    const selectionIndex = this.#pending.findLastIndex(({ type }) => type === 'clusters');
    const merged = index > selectionIndex ? mergeUpdates(this.#pending[index], update) : undefined;
    if (merged !== undefined) this.#pending[index] = merged;
    else this.#pending.push(update);
    if (this.#pending.length >= maxPendingUpdates) this.flush();
    else if (!this.#isAwaitingPage) this.#timer ??= setTimeout(() => this.flush(), 0);
  }

  /** Sends the waiting updates. Call it when the page has acknowledged a batch, or can no longer do so. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isAwaitingPage = this.#pending.length > 0;
    if (this.#isAwaitingPage) this.#send({ type: 'batch', updates: this.#pending.splice(0) });
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }
}

/** Returns one update with the effect of two updates of the same type, or undefined if both are needed. */
function mergeUpdates(
  older: DashboardUpdate | undefined,
  newer: DashboardUpdate,
): DashboardUpdate | undefined {
  if (older === undefined) return undefined;
  if (replaceableTypes.has(newer.type)) return newer;
  if (older.type !== 'group' || newer.type !== 'group' || !older.group || !newer.group) return undefined;
  if (newer.group.reset) return newer;
  // A snapshot has only the points of the chart that were added since the previous one.
  const points = [...older.group.points, ...newer.group.points];
  if (points.length > maxPendingUpdates) return undefined;
  return { ...newer, group: { ...newer.group, reset: older.group.reset, points } };
}
