/**
 * Changes the fields of a PRODUCER block with small edits, so that its comments, pragmas and layout stay as
 * they are. All offsets are relative to the block.
 */
import { formatHeaderPragma, formatTextPragma } from './jsonPragmas.ts';
import { readProducerFields } from './producerFields.ts';
import {
  emptyFormat,
  fitsHeadersProperty,
  fitsOnLine,
  type ProducerText,
  toProducerText,
} from './producerText.ts';
import { findProperty, isVerbatim, type ProducerBlock, type Span } from './syntax.ts';

export interface BlockEdit extends Span {
  readonly newText: string;
}

const formatProperties = {
  keyFormat: 'key-format',
  keySchema: 'key-schema',
  valueFormat: 'value-format',
  valueSchema: 'value-schema',
} as const;

/**
 * Edits at the same offset apply in order. A change to the empty key is not supported and has no edits.
 * @param change can change the formats, the schemas and the value, and can add a key or headers
 */
export function editProducer(
  block: ProducerBlock,
  change: (text: ProducerText) => ProducerText,
): readonly BlockEdit[] {
  const before = toProducerText(block);
  const after = change(before);
  if (after.keyFormat === emptyFormat && before.keyFormat !== emptyFormat) return [];
  const keyEdits =
    after.key === before.key
      ? []
      : [
          fitsOnLine(after.key)
            ? setProperty(block, 'key', after.key)
            : insertLine(block, formatTextPragma('key', after.key)),
        ];
  const formatEdits = Object.entries(formatProperties).flatMap(([name, property]) => {
    const field = name as keyof typeof formatProperties;
    const value = after[field] ?? '';
    return value === (before[field] ?? '') ? [] : setProperty(block, property, value);
  });
  return [
    ...addHeaders(
      block,
      after.headers.filter((header) => !before.headers.includes(header)),
    ),
    ...keyEdits,
    ...formatEdits,
    ...(after.value === before.value ? [] : replaceValue(block, after.value)),
  ];
}

/** Adds a line below the last property. */
export function insertLine({ properties, keyword, label }: ProducerBlock, line: string): BlockEdit {
  const offset = properties.at(-1)?.end ?? Math.max(keyword.end, label.end);
  return { start: offset, end: offset, newText: `\n${line}` };
}

/** An empty value leaves the property with its default. */
function setProperty(block: ProducerBlock, name: string, value: string): BlockEdit {
  const property = findProperty(block, name);
  const line = `${name}: ${value || (name.endsWith('-format') ? 'string' : '')}`.trimEnd();
  if (property === undefined) return insertLine(block, line);
  return { start: property.start, end: property.end, newText: line };
}

function addHeaders(block: ProducerBlock, headers: ProducerText['headers']): readonly BlockEdit[] {
  if (headers.length === 0) return [];
  const existing = findProperty(block, 'headers')?.value.text;
  if (existing || headers.some(({ key, value, format }) => format || !fitsHeadersProperty(key, value)))
    return headers.map(({ key, value, format = '' }) =>
      insertLine(block, formatHeaderPragma(key, value, format)),
    );
  return [setProperty(block, 'headers', headers.map(({ key, value }) => `${key}=${value}`).join(', '))];
}

function replaceValue(block: ProducerBlock, value: string): readonly BlockEdit[] {
  const span = readProducerFields(block, () => undefined).value;
  if (span === undefined) return [];
  return [{ start: span.start, end: span.end, newText: isVerbatim(span) ? value : JSON.stringify(value) }];
}
