/**
 * Tracks the rows whose refresh VS Code has not started yet. VS Code queues refreshes without a limit, and
 * reads a row only when its turn comes. One waiting refresh per row is therefore enough to show the newest
 * state.
 */

/** Keeps a row updating even if VS Code has lost its refresh. */
const maxPendingMs = 10_000;

export class PendingRefreshes {
  /** The time of each request, by row. */
  readonly #requestedAt = new WeakMap<object, number>();

  /** Returns the changed rows that need a refresh, and marks them as pending. */
  request<Row extends object>(rows: readonly Row[], now: number): Row[] {
    const due = rows.filter((row) => {
      const requestedAt = this.#requestedAt.get(row);
      return requestedAt === undefined || now - requestedAt >= maxPendingMs;
    });
    for (const row of due) this.#requestedAt.set(row, now);
    return due;
  }

  markRead(row: object): void {
    this.#requestedAt.delete(row);
  }
}
