/** Converts the key, headers and value of a message into trees of text. Numbers keep all their digits. */
import type { Localizer } from '../../../../base/localizer.ts';
import { decodeLosslessText, formatHex, trimPartialCharacter } from '../../../../formats/messages/bytes.ts';
import { formatFieldPath } from '../../../../formats/messages/filter/fieldPath.ts';
import { RawJson } from '../../../../formats/messages/json/rawJson.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import type { InspectedSides } from '../messagesDecoder.ts';

export interface FieldNode {
  readonly text: string;
  /** The members of an object or the items of an array. Undefined if the node is compared as one text. */
  readonly children?: ReadonlyMap<string | number, FieldNode>;
}

/** The key, the value or one header. */
export interface ComparedPart extends FieldNode {
  readonly bytes: Uint8Array | null;
}

/** The parts by their path, such as `headers.traceparent`. */
export type ComparedParts = ReadonlyMap<string, ComparedPart>;

const maxTextBytes = 1024 * 1024;
const maxHexBytes = 64 * 1024;
const maxHeaders = 500;
const maxHeaderBytes = 8 * 1024;
const maxDepth = 20;
const maxNodes = 100_000;

export function toComparedParts(
  record: StoredRecord,
  inspected: InspectedSides,
  l10n: Localizer,
): ComparedParts {
  const key = toPart(record.key, inspected.key?.decoded.json, l10n.t('none'), l10n);
  const value = toPart(record.value, inspected.value?.decoded.json, l10n.t('tombstone'), l10n);
  return new Map([['key', key], ...toHeaderParts(record, l10n), ['value', value]]);
}

/** Formats a node with one field on each line. */
export function formatNode({ text, children }: FieldNode, indent = ''): string {
  if (children === undefined) return text;
  const inner = `${indent}  `;
  const lines = [...children].map(([name, child]) => {
    const label = typeof name === 'string' ? `${JSON.stringify(name)}: ` : '';
    return `${inner}${label}${formatNode(child, inner)}`;
  });
  return `${text.at(0)}\n${lines.join(',\n')}\n${indent}${text.at(-1)}`;
}

function toHeaderParts({ headers, decoded }: StoredRecord, l10n: Localizer): ComparedParts {
  const parts = new Map<string, ComparedPart>();
  const counts = new Map<string, number>();
  for (const [index, { key, value }] of headers.slice(0, maxHeaders).entries()) {
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    const path = formatFieldPath(['headers', key]);
    const text = value && (decoded?.headers?.[index] ?? formatBytes(value, maxHeaderBytes, l10n));
    parts.set(count === 1 ? path : `${path} (${count})`, { bytes: value, text: text ?? 'null' });
  }
  if (headers.length > maxHeaders) {
    const others = headers
      .slice(maxHeaders)
      .map(({ key, value }) => [key, value && formatHex(value, value.length)]);
    parts.set('headers', {
      bytes: Buffer.from(JSON.stringify(others)),
      text: l10n.t('Headers not shown: {0}', others.length),
    });
  }
  return parts;
}

function toPart(
  bytes: Uint8Array | null,
  decodedJson: string | undefined,
  nullLabel: string,
  l10n: Localizer,
): ComparedPart {
  if (bytes === null) return { bytes, text: `(${nullLabel})` };
  const content = decodedJson === undefined ? bytes : Buffer.from(decodedJson);
  const text = content.length > maxTextBytes ? undefined : decodeLosslessText(content);
  if (text === undefined || RawJson.scan(Buffer.from(text)) === undefined)
    return { bytes, text: formatBytes(content, maxTextBytes, l10n) };
  return { bytes, ...parseNode(text.trim(), 0, { nodes: maxNodes }) };
}

function parseNode(text: string, depth: number, budget: { nodes: number }): FieldNode {
  if (depth === maxDepth || !/^[[{]/.test(text)) return { text };
  const json = RawJson.scan(Buffer.from(text));
  if (json === undefined || json.entries.length === 0 || json.entries.length > budget.nodes) return { text };
  budget.nodes -= json.entries.length;
  const children = new Map<string | number, FieldNode>();
  for (const [index, entry] of json.entries.entries())
    children.set(json.isObject ? entry.name : index, parseNode(json.textOf(entry), depth + 1, budget));
  const hasDuplicateNames = children.size < json.entries.length;
  return hasDuplicateNames ? { text } : { text, children };
}

/** Quotes each line of a text, because a diff editor ignores line endings and trailing spaces. */
function formatBytes(bytes: Uint8Array, maxBytes: number, l10n: Localizer): string {
  let shown = bytes.length > maxBytes ? trimPartialCharacter(bytes.subarray(0, maxBytes)) : bytes;
  let lines = decodeLosslessText(shown)
    ?.split(/(?<=\n)/)
    .map((line) => JSON.stringify(line));
  if (lines === undefined) {
    shown = shown.subarray(0, maxHexBytes);
    const hexLines = formatHex(shown, shown.length).match(/\w\w(?: \w\w){0,15}/g) ?? [];
    lines = [`(${l10n.t('binary')})`, ...hexLines];
  }
  if (shown.length < bytes.length) lines.push(l10n.t('Bytes not shown: {0}', bytes.length - shown.length));
  return lines.join('\n  ');
}
