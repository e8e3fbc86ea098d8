/** Detects a topic whose serializers put the schema ID in another place than Eddy does. */
import { type RecordSide, readFrame } from '../../schema/wire.ts';
import type { MessageToSend, ReceivedRecord } from '../message.ts';

type FrameStyle = 'prefix' | 'longPrefix' | 'Apicurio' | 'AWS Glue' | 'Azure';
export type FrameStyles = { readonly [side in RecordSide]?: FrameStyle | undefined };

interface FrameWarning {
  readonly field: RecordSide;
  readonly template: string;
  readonly values: readonly string[];
}

/**
 * A side has a style if all its messages agree. Up to half of them can have Confluent's prefix instead,
 * because Eddy may have published those.
 */
export function findFrameStyles(records: readonly ReceivedRecord[]): FrameStyles {
  const find = (side: RecordSide): FrameStyle | undefined => {
    const present = records.filter((record) => record[side] !== null);
    const styles = present
      .map((record) => readFrameStyle(record, side))
      .filter((style) => style !== 'prefix');
    if (styles.length * 2 < present.length) return undefined;
    return new Set(styles).size === 1 ? styles[0] : undefined;
  };
  return { key: find('key'), value: find('value') };
}

/** Returns true if the key or the value has a frame that Eddy writes. */
export function hasIdPrefix(message: MessageToSend): boolean {
  return isPrefix(readFrameStyle(message, 'key')) || isPrefix(readFrameStyle(message, 'value'));
}

function isPrefix(style: FrameStyle | undefined): boolean {
  return style === 'prefix' || style === 'longPrefix';
}

export function checkFrameStyles(message: MessageToSend, styles: FrameStyles = {}): readonly FrameWarning[] {
  const warnings: FrameWarning[] = [];
  for (const field of ['key', 'value'] as const) {
    const expected = styles[field];
    if (expected === undefined || expected === 'prefix') continue;
    const actual = readFrameStyle(message, field);
    if (actual === expected || !isPrefix(actual)) continue;
    if (expected === 'longPrefix') {
      const template =
        'The schema ID of "{0}" has 4 bytes, but the topic uses 8. Publish from the editor, with "8 bytes" in the registry settings.';
      warnings.push({ field, template, values: [field] });
    } else {
      const template =
        'The topic uses the {1} frame for "{0}", which Eddy cannot write. Consumers may fail or use the wrong schema. Publish with their serializer.';
      warnings.push({ field, template, values: [field, expected] });
    }
  }
  return warnings;
}

/** Confluent's header counts as a prefix, because its deserializers accept both. */
function readFrameStyle(message: MessageToSend | ReceivedRecord, side: RecordSide): FrameStyle | undefined {
  const bytes = message[side];
  if (!bytes) return undefined;
  switch (readFrame(side, bytes, message.headers ?? [])?.schema.type) {
    case 'id':
    case 'guid':
      return 'prefix';
    case 'contentId':
    case 'globalId':
      return 'Apicurio';
    case 'glue':
      return 'AWS Glue';
    case 'azure':
      return 'Azure';
    case undefined:
      return readFrame(side, bytes, [], 8) && 'longPrefix';
  }
}
