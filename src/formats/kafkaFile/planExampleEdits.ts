/** Plans the quick fixes that give a PRODUCER block an example key or value from its schema. */
import type { Schema } from '../schema/schema.ts';
import type { BlockEdit } from './editProducer.ts';
import { schemaExampleText } from './schemaExample.ts';
import type { SchemaUse } from './schemaUses.ts';
import { findProperty, isVerbatim, type KafkaFile, type PositionedBlock, shiftSpan } from './syntax.ts';

/**
 * Returns alternative edits, with offsets in the file: the plain example, and the one with random data if it
 * differs. An existing key or value is replaced only if the cursor is in it. A missing one is inserted from
 * anywhere in the block.
 */
export function planExampleEdits(
  file: KafkaFile,
  { block, start, end }: PositionedBlock,
  { side, span, text }: SchemaUse,
  schema: Pick<Schema, 'example' | 'encode'>,
  cursorOffset: number,
): readonly BlockEdit[] {
  if (block.kind === 'consumer') return [];
  const toEdits = (from: number, to: number, prefix: string): readonly BlockEdit[] => {
    const examples = new Set([schemaExampleText(schema, side, false), schemaExampleText(schema, side, true)]);
    return [...examples].map((example) =>
      shiftSpan({ start: from, end: to, newText: prefix + example }, start),
    );
  };
  if (text !== undefined) {
    const hasCursor = start + text.start <= cursorOffset && cursorOffset <= start + text.end;
    return hasCursor && isVerbatim(text) ? toEdits(text.start, text.end, '') : [];
  }
  if (side === 'value') {
    const blockEnd = file.text.slice(start, end).trimEnd().length;
    return toEdits(blockEnd, blockEnd, '\n');
  }
  // An empty `key:` line would override a new line above it.
  const emptyKey = findProperty(block, 'key');
  if (emptyKey !== undefined) return toEdits(emptyKey.start, emptyKey.end, 'key: ');
  return toEdits(span.end, span.end, '\nkey: ');
}
