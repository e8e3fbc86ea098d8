/**
 * The result of a block or step in a run, and its formatting for the terminal, JUnit, the Test Explorer and
 * the debugger.
 */
import type { Localizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { BlockResult } from '../../formats/kafkaFile/variables/scope.ts';
import { decodeUtf8, isReadableText } from '../../formats/messages/bytes.ts';
import { type DecodedPayload, decodedText } from '../../formats/messages/decoded.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import type { RunAction } from './actions.ts';

export interface ActionOutcome {
  /**
   * `failed` means that an expectation is not met. `errored` means that the action could not be run or
   * checked, which ends the run.
   */
  readonly state: 'passed' | 'failed' | 'errored' | 'skipped';
  /** The description. Its first line is a complete summary. */
  readonly text: string;
  /** Probable mistakes in the block, one line each. They do not affect the state. */
  readonly warnings?: readonly string[];
  /** Some of the published or matching messages, formatted by `messageLines`. */
  readonly messages: readonly (readonly string[])[];
}

export interface ActionResult extends ActionOutcome {
  /** `problem` is an error that prevented the whole file from running. */
  readonly kind: RunAction['kind'] | 'problem';
  readonly title: string;
  /** The zero-based line number. */
  readonly line: number;
  readonly ms: number;
}

/** An error that ends a run. Its message is localized. */
export class RunError extends Error {}

export const maxReportedMessages = 20;

/**
 * Formats a message as its partition and offset, followed by `name: text` lines for the key, headers and
 * value.
 */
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
  // Binary data is not shown as hex, because `maskSecrets` would not find a secret in hex text.
  const format = (bytes: Uint8Array | null, decoded?: DecodedPayload): string | null =>
    bytes &&
    (decodedText(decoded) ??
      (isReadableText(bytes) ? decodeUtf8(bytes) : l10n.t('(binary, bytes: {0})', bytes.length)));
  const { key, value, decoded } = record;
  const headers = record.headers.map((header, index) => ({
    ...header,
    value: decoded?.headers?.[index] ?? format(header.value),
  }));
  return messageLines(
    { ...record, key: format(key, decoded?.key), value: format(value, decoded?.value), headers },
    l10n,
  );
}

const stateSymbols = { passed: '✓', failed: '✗', errored: '✗', skipped: '-' } as const;

/** Returns the description, followed by the warnings. */
export function resultText({ text, warnings = [] }: ActionOutcome): string {
  return [text, ...warnings].join('\n');
}

/** Formats a result for a terminal, with the control characters of messages made printable. */
export function resultLines(result: ActionResult): readonly string[] {
  const { state, title, ms } = result;
  const text = resultText(result);
  const titleLine = `${stateSymbols[state]} ${title}${ms === 0 ? '' : ` (${formatSeconds(ms)})`}`;
  return [titleLine, ...(text === '' ? [] : text.split(/\r?\n/)).map((line) => `    ${line}`)].map((line) =>
    escapeUnprintable(line),
  );
}

/**
 * Returns true if the result counts as a test. Expectations always do, and other actions only if they
 * errored.
 */
export function isTestResult({ kind, state }: ActionResult): boolean {
  return kind === 'expectation' || state === 'errored';
}

export function countTests(results: readonly ActionResult[], state: ActionOutcome['state']): number {
  return results.filter((result) => isTestResult(result) && result.state === state).length;
}

function formatSeconds(ms: number): string {
  return `${Math.round(ms) / 1000}s`;
}
