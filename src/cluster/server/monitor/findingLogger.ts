/** Logs each finding when it appears, and again if it returns after it was resolved. */
import { englishLocalizer } from '../../../base/localizer.ts';
import { getFindingId } from '../../diagnosis/diagnoser.ts';
import type { Finding } from '../../diagnosis/rule.ts';
import { explainFinding } from '../../diagnosis/ruleTable.ts';

export class FindingLogger {
  readonly #log: (message: string) => void;
  #loggedIds: ReadonlySet<string> = new Set();

  constructor(log: (message: string) => void) {
    this.#log = log;
  }

  update(findings: readonly Finding[]): void {
    for (const finding of findings) {
      if (this.#loggedIds.has(getFindingId(finding))) continue;
      const { message, fix } = explainFinding(finding, englishLocalizer);
      this.#log(`finding ${finding.rule}: ${message} ${fix}`);
    }
    this.#loggedIds = new Set(findings.map(getFindingId));
  }
}
