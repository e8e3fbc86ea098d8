/** The periods in which a debugger was paused. The cluster does not know which client it has stopped. */
import type { HoldChanged, HoldMode } from '../events.ts';

export interface Period {
  readonly from: number;
  readonly until: number;
}

/** A pause includes this time after its end, so that a series of steps is one pause. */
export const resumeGraceMs = 5_000;
const maxPeriods = 100;

export class DebuggerPauses {
  mode: HoldMode = 'off';
  /** Oldest first. The current pause lasts until infinity. */
  readonly #periods: { readonly from: number; until: number }[] = [];

  observe({ at, mode }: HoldChanged): void {
    const latest = this.#periods.at(-1);
    const until = Number.POSITIVE_INFINITY;
    this.mode = mode;
    if (mode !== 'debugger') {
      if (latest?.until === until) latest.until = at + resumeGraceMs;
    } else if (latest !== undefined && latest.until >= at) latest.until = until;
    else if (this.#periods.push({ from: at, until }) > maxPeriods) this.#periods.shift();
  }

  includes(at: number): boolean {
    return this.#periods.some(({ from, until }) => from <= at && at < until);
  }

  getPausedMs(period: Period): number {
    return this.#periods.reduce((sum, pause) => sum + getOverlapMs(pause, period), 0);
  }

  getRunningMs(period: Period): number {
    return period.until - period.from - this.getPausedMs(period);
  }
}

export function getOverlapMs(a: Period, b: Period): number {
  return Math.max(0, Math.min(a.until, b.until) - Math.max(a.from, b.from));
}
