/** Retains the findings of a cluster after they have ended, for the report at the end of a test run. */
import { getFindingId } from '../../diagnosis/diagnoser.ts';
import type { StalledMessage } from '../../diagnosis/report.ts';
import type { Finding } from '../../diagnosis/rule.ts';

const maxFindings = 200;

export class FindingHistory {
  readonly #findings = new Map<string, Finding>();
  readonly #untypedStalls = new Map<string, StalledMessage>();
  /** True if there were more findings than it retains. */
  isTruncated = false;
  /** True if the rules were paused at any time. */
  wasPaused = false;

  /** The findings in the order of their first report, each with its latest evidence. */
  get findings(): readonly Finding[] {
    return [...this.#findings.values()];
  }

  /** Each group's latest stall at a message without the usual type header. Only settings can confirm it. */
  get untypedStalls(): readonly StalledMessage[] {
    return [...this.#untypedStalls.values()];
  }

  addStalls(stalls: readonly StalledMessage[]): void {
    for (const stall of stalls) {
      const hasRoom = this.#untypedStalls.size < maxFindings || this.#untypedStalls.has(stall.groupId);
      if (hasRoom && stall.evidence.outlier !== undefined) this.#untypedStalls.set(stall.groupId, stall);
    }
  }

  add(finding: Finding): void {
    const id = getFindingId(finding);
    if (this.#findings.size < maxFindings || this.#findings.has(id)) this.#findings.set(id, finding);
    else this.isTruncated = true;
  }
}
