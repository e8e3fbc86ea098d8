/**
 * Describes the practice consumers that could not join their group. The group's member list cannot show them.
 */
import type { DashboardStrings, PracticeRow } from '../../src/dashboard/dashboardProtocol.ts';

interface PracticeFailure {
  /** The consumers that failed with this error. */
  readonly names: readonly string[];
  /** Kafka's error name and its message. */
  readonly error: string;
}

/** Returns one entry for each distinct error that keeps practice consumers from joining. */
export function groupPracticeFailures(
  rows: readonly PracticeRow[],
  strings: DashboardStrings,
): readonly PracticeFailure[] {
  const failed = rows.filter(
    (row) => row.phase === 'failed' || (row.phase === 'joining' && row.error !== null),
  );
  const errors = [...new Set(failed.map((row) => describePracticeError(row, strings)))];
  return errors.map((error) => ({
    error,
    names: failed.filter((row) => describePracticeError(row, strings) === error).map((row) => row.name),
  }));
}

/** Returns a consumer's error. Uses Kafka's message, unless there is a more helpful one. */
export function describePracticeError({ error }: PracticeRow, strings: DashboardStrings): string {
  if (error === null) {
    return strings.phaseFailed;
  }
  const message = error.name === 'INCONSISTENT_GROUP_PROTOCOL' ? strings.otherAssignor : error.message;
  return `${error.name}: ${message}`;
}
