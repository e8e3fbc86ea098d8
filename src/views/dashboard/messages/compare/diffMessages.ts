/** Finds the differences between two messages, as two texts and as a list of fields. */
import type { Localizer } from '../../../../base/localizer.ts';
import { formatHex } from '../../../../formats/messages/bytes.ts';
import { formatFieldPath } from '../../../../formats/messages/filter/fieldPath.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import type { FieldDifference, MessageDiff } from '../../host/dashboardHost.ts';
import type { InspectedSides } from '../messagesDecoder.ts';
import { type ComparedParts, type FieldNode, formatNode, toComparedParts } from './comparedParts.ts';

export interface InspectedRecord {
  readonly record: StoredRecord;
  readonly inspected: InspectedSides;
}

const maxFields = 200;
const maxCellLength = 300;
/** The number of equal characters that a shortened cell shows before the first difference. */
const contextLength = 40;
const maxShownBytes = 16;

/** The result has no fields only if the keys, headers and values have the same bytes. */
export function diffMessages(left: InspectedRecord, right: InspectedRecord, l10n: Localizer): MessageDiff {
  const leftParts = toComparedParts(left.record, left.inspected, l10n);
  const rightParts = reuseEqualParts(toComparedParts(right.record, right.inspected, l10n), leftParts);
  const paths = [...leftParts.keys(), ...rightParts.keys()].filter((path) => path !== 'value');
  const visible: FieldDifference[] = [];
  // The differences that the text of a part may not show, such as whitespace or a schema ID.
  const hidden: FieldDifference[] = [];
  for (const path of new Set([...paths, 'value'])) {
    const leftPart = leftParts.get(path);
    const rightPart = rightParts.get(path);
    const countBefore = visible.length;
    collectDifferences(path, leftPart, rightPart, visible);
    if (visible.length === countBefore && leftPart?.bytes && rightPart?.bytes)
      hidden.push(...diffBytes(path, leftPart.bytes, rightPart.bytes, l10n));
  }
  const fields = [...visible, ...hidden];
  if (fields.length === 0)
    collectDifferences(l10n.t('Header order'), listHeaderNames(left), listHeaderNames(right), fields);
  const formatSide = (parts: ComparedParts, side: 'left' | 'right'): string => {
    const lines = [...parts].map(([path, part]) => `${path}: ${formatNode(part)}\n`);
    return [...lines, ...hidden.map((field) => `${field.path}: ${field[side]}\n`)].join('');
  };
  return {
    titles: { left: formatTitle(left, l10n), right: formatTitle(right, l10n) },
    texts: { left: formatSide(leftParts, 'left'), right: formatSide(rightParts, 'right') },
    fields: fields.slice(0, maxFields).map(shorten),
    omittedCount: Math.max(0, fields.length - maxFields),
  };
}

/** Two topics can decode the same bytes differently, which is not a difference between the messages. */
function reuseEqualParts(parts: ComparedParts, others: ComparedParts): ComparedParts {
  const result = new Map(parts);
  for (const [path, other] of others) {
    const bytes = parts.get(path)?.bytes;
    if (bytes && other.bytes && Buffer.compare(bytes, other.bytes) === 0) result.set(path, other);
  }
  return result;
}

function formatTitle({ record }: InspectedRecord, l10n: Localizer): string {
  return `${record.topic}, ${l10n.t('partition {0}, offset {1}', record.partition, record.offset)}`;
}

function listHeaderNames({ record }: InspectedRecord): FieldNode {
  return { text: JSON.stringify(record.headers.map(({ key }) => key)) };
}

function collectDifferences(
  path: string,
  left: FieldNode | undefined,
  right: FieldNode | undefined,
  found: FieldDifference[],
): void {
  if (left?.text === right?.text) return;
  if (left?.children === undefined || right?.children === undefined) {
    found.push({ path, left: left?.text ?? null, right: right?.text ?? null });
    return;
  }
  for (const name of new Set([...left.children.keys(), ...right.children.keys()]))
    collectDifferences(
      formatFieldPath([path, name]),
      left.children.get(name),
      right.children.get(name),
      found,
    );
}

function diffBytes(
  path: string,
  left: Uint8Array,
  right: Uint8Array,
  l10n: Localizer,
): readonly FieldDifference[] {
  if (Buffer.compare(left, right) === 0) return [];
  const start = countEqualItems(left, right);
  return [
    {
      path: l10n.t('{0}, bytes from position {1}', path, start),
      left: formatHex(left.subarray(start), maxShownBytes),
      right: formatHex(right.subarray(start), maxShownBytes),
    },
  ];
}

/** Shortens long texts to the part around their first difference. */
function shorten({ path, left, right }: FieldDifference): FieldDifference {
  const start = Math.max(0, countEqualItems(left ?? '', right ?? '') - contextLength);
  return {
    path: excerpt(path, 0),
    left: left && excerpt(left, start),
    right: right && excerpt(right, start),
  };
}

function excerpt(text: string, start: number): string {
  if (text.length <= maxCellLength) return text;
  const end = start + maxCellLength;
  const prefix = start > 0 ? '…' : '';
  const suffix = end < text.length ? '…' : '';
  return `${prefix}${text.slice(start, end)}${suffix}`;
}

function countEqualItems<Item>(left: ArrayLike<Item>, right: ArrayLike<Item>): number {
  let count = 0;
  while (count < left.length && left[count] === right[count]) count++;
  return count;
}
