/**
 * Describes the practice consumers that could not join their group. The group's member list cannot show them.
 */
import * as l10n from '@vscode/l10n';
import type { PracticeRow } from '../../src/views/dashboard/dashboardProtocol.ts';

interface PracticeFailure {
  /** The consumers that failed with this error. */
  readonly names: readonly string[];
  /** Kafka's error name and its message. */
  readonly error: string;
}

/** Returns one entry for each distinct error that keeps practice consumers from joining. */
export function groupPracticeFailures(rows: readonly PracticeRow[]): readonly PracticeFailure[] {
  const failed = rows.filter(
    (row) => row.phase === 'failed' || (row.phase === 'joining' && row.error !== null),
  );
  const errors = [...new Set(failed.map((row) => describePracticeError(row)))];
  return errors.map((error) => ({
    error,
    names: failed.filter((row) => describePracticeError(row) === error).map((row) => row.name),
  }));
}

/** Returns a consumer's error. Uses Kafka's message, unless there is a more helpful one. */
export function describePracticeError({ error }: PracticeRow): string {
  if (error === null) {
    return l10n.t('failed');
  }
  const message =
    error.name === 'INCONSISTENT_GROUP_PROTOCOL'
      ? l10n.t(
          'This group uses an assignor that practice consumers do not support (they use range). Select another group, or stop the consumers of this group first.',
        )
      : error.message;
  return `${error.name}: ${message}`;
}
