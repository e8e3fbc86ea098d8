/** What became of one block or step of a run, in the words that the terminal, JUnit, the Test Explorer and the debugger show. Pure. */
import type { Localizer } from '../connection/localizer.ts';
import { hexOf, isReadable, textOf } from '../messages/bytes.ts';
import type { Decoded } from '../messages/decoded.ts';
import type { ReceivedRecord } from '../messages/message.ts';

export interface Outcome {
  /** `failed`: an expectation is not met. `errored`: it could not be done or checked, and the run ends. */
  readonly state: 'passed' | 'failed' | 'errored' | 'skipped';
  /** Its first line can stand alone. */
  readonly text: string;
  /** The `messageLines` of the first that were sent, or that matched. */
  readonly messages: readonly (readonly string[])[];
}

/** Why a run cannot go on, in the user's language. */
export class RunError extends Error {}

export const keptMessages = 20;
const longestHex = 64;

type Message = Pick<ReceivedRecord, 'partition' | 'offset' | 'key' | 'value' | 'headers' | 'decoded'>;

/** Its place, then `name: text` for key, headers and value. */
export function messageLines({ partition, offset, key, value, headers, decoded }: Message, l10n: Localizer): readonly string[] {
  const pairs = headers.map((header) => `${header.key}=${shown(header.value)}`);
  return [
    l10n.t('partition {0}  offset {1}', partition, offset),
    ...(key === null ? [] : [`${l10n.t('key')}: ${shown(key, decoded?.key)}`]),
    ...(pairs.length === 0 ? [] : [`${l10n.t('headers')}: ${pairs.join(', ')}`]),
    `${l10n.t('value')}: ${shown(value, decoded?.value)}`,
  ];
}

export function seconds(ms: number): string {
  return `${Math.round(ms) / 1000}s`;
}

function shown(bytes: Uint8Array | null, decoded?: Decoded): string {
  if (bytes === null) return 'null';
  return decoded?.json ?? (isReadable(bytes) ? textOf(bytes) : hexOf(bytes, longestHex));
}
