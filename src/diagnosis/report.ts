/** The result of a diagnosis, as a cluster or a client returns it. */
import type { Finding } from './rule.ts';

export interface DiagnosisReport {
  readonly findings: readonly Finding[];
  /** The IDs of the rules that cannot run, because the cluster does not report client activity. */
  readonly unavailableRules: readonly string[];
  /** True while injected faults or a broker failure would make a correct application look faulty. */
  readonly isPaused: boolean;
}
