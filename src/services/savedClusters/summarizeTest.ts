/** Decides whether a connection test has passed. A cluster that fails it is saved only after confirmation. */
import type { Localizer } from '../../base/localizer.ts';
import { formatFinding } from './formatFinding.ts';
import type { SavedCluster } from './savedCluster.ts';
import { formatSavedElsewhere } from './savedLocation.ts';
import type { ConnectionTestResult } from './testCluster.ts';

export interface TestSummary {
  /** Undefined if the test has passed. */
  readonly failed: 'brokers' | 'login' | 'registry' | undefined;
  /** The text to show to the user. */
  readonly text: string;
  /** All findings, for the log. */
  readonly lines: readonly string[];
}

export function summarizeTest(
  findings: readonly ConnectionTestResult[],
  saved: SavedCluster,
  currentLocation: string,
  l10n: Localizer,
): TestSummary {
  const lines = findings.map((finding) => formatFinding(finding, l10n));
  if (!findings.some(({ kind }) => kind === 'connected')) {
    const locationHint = formatSavedElsewhere(saved, currentLocation, l10n);
    if (locationHint !== undefined) lines.push(locationHint);
    const isRejected = findings.some(({ kind }) => kind === 'passwordRejected' || kind === 'loginFailed');
    return { failed: isRejected ? 'login' : 'brokers', text: lines.join('\n'), lines };
  }
  const registryFailure = findings.find((finding) => finding.kind === 'registryFailed');
  if (registryFailure !== undefined) return { failed: 'registry', text: registryFailure.reason, lines };
  return { failed: undefined, text: lines.join('\n'), lines };
}
