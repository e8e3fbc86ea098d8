/**
 * What became of one block or step of a run, in the words that the terminal, JUnit, the Test Explorer and the
 * debugger show. Pure.
 */
import type { Localizer } from '../base/localizer.ts';
import { escapeUnprintable } from '../base/textWidth.ts';
import type { BlockResult } from '../kafkaFile/variables/scope.ts';
import { isReadable, textOf } from '../messages/bytes.ts';
import type { Decoded } from '../messages/decoded.ts';
import type { ReceivedRecord } from '../messages/message.ts';
import type { RunAction } from './actions.ts';

export interface ActionOutcome {
  /** `failed`: an expectation is not met. `errored`: it could not be done or checked, and the run ends. */
  readonly state: 'passed' | 'failed' | 'errored' | 'skipped';
  /** Its first line can stand alone. */
  readonly text: string;
  /** The `messageLines` of some that were sent, or that matched. */
  readonly messages: readonly (readonly string[])[];
}

export interface ActionResult extends ActionOutcome {
  /** `problem` is a reason why the file was not run at all. */
  readonly kind: RunAction['kind'] | 'problem';
  readonly title: string;
  /** From 0. */
  readonly line: number;
  readonly ms: number;
}

/** Why a run cannot go on, in the user's language. */
export class RunError extends Error {}

export const maxReportedMessages = 20;

/** Its place, then `name: text` for key, headers and value. */
export function messageLines(
  { partition, offset, key, value, headers }: BlockResult,
  l10n: Localizer,
): readonly string[] {
  const pairs = headers.map((header) => `${header.key}=${header.value}`);
  return [
    l10n.t('partition {0}  offset {1}', partition, offset < 0 ? '?' : offset),
    ...(key === null ? [] : [`${l10n.t('key')}: ${key}`]),
    ...(pairs.length === 0 ? [] : [`${l10n.t('headers')}: ${pairs.join(', ')}`]),
    `${l10n.t('value')}: ${value ?? l10n.t('(tombstone)')}`,
  ];
}

export function recordLines(record: ReceivedRecord, l10n: Localizer): readonly string[] {
  // Not as hex, in which a secret would not be found.
  const format = (bytes: Uint8Array | null, decoded?: Decoded): string | null =>
    bytes &&
    (decoded?.json ?? (isReadable(bytes) ? textOf(bytes) : l10n.t('(binary, bytes: {0})', bytes.length)));
  const { key, value, decoded } = record;
  const headers = record.headers.map((header) => ({ ...header, value: format(header.value) }));
  return messageLines(
    { ...record, key: format(key, decoded?.key), value: format(value, decoded?.value), headers },
    l10n,
  );
}

const marks = { passed: '✓', failed: '✗', errored: '✗', skipped: '-' } as const;

/** For a terminal, where the control characters of a message must not act. */
export function resultLines({ state, title, text, ms }: ActionResult): readonly string[] {
  const head = `${marks[state]} ${title}${ms === 0 ? '' : ` (${formatSeconds(ms)})`}`;
  return [head, ...(text === '' ? [] : text.split(/\r?\n/)).map((line) => `    ${line}`)].map((line) =>
    escapeUnprintable(line),
  );
}

/** Expectations are the tests of a file; any other action counts only where it goes wrong. */
export function isTestResult({ kind, state }: ActionResult): boolean {
  return kind === 'expectation' || state === 'errored';
}

export function countTests(results: readonly ActionResult[], state: ActionOutcome['state']): number {
  return results.filter((result) => isTestResult(result) && result.state === state).length;
}

export function formatSeconds(ms: number): string {
  return `${Math.round(ms) / 1000}s`;
}
