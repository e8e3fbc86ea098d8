/**
 * Decodes keys and values for conditions according to the block's formats: JSON for a schema, a number for
 * `long`, and text for a string encoding. Well-known binary headers are decoded too. No format is detected,
 * because the result of a test must not depend on a guess. Compressed data is unpacked, which succeeds only
 * if it really has that compression.
 */

import { setImmediate as turn } from 'node:timers/promises';
import type { Localizer } from '../../../base/localizer.ts';
import { type DataFormat, decodeWithFormat } from '../../../formats/kafkaFile/formats.ts';
import type { ConsumerPlan } from '../../../formats/kafkaFile/plan.ts';
import type { ExpressionCondition } from '../../../formats/messages/filter/conditions.ts';
import { decodeToJson } from '../../../formats/messages/formats/decodeToJson.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { createBlockDecoder } from '../consumerChoices.ts';
import type { RunContext } from '../runContext.ts';
import { listCompressedSides, type UnpackedRecord, unpackSides } from './compressedSides.ts';
import type { TopicWatchOptions } from './topicWatch.ts';

export function createDecoder(
  plan: ConsumerPlan,
  conditions: readonly ExpressionCondition[],
  context: RunContext,
): TopicWatchOptions['decode'] {
  const { l10n, signal } = context;
  const decoder = createBlockDecoder(plan, context);
  const decode = async (records: readonly StoredRecord[]): Promise<readonly StoredRecord[]> =>
    (await decoder.decode(records))
      .map((record) => applyFormat(record, 'key', plan.keyFormat, l10n))
      .map((record) => applyFormat(record, 'value', plan.valueFormat, l10n));
  // Records are unpacked one at a time, because each can become a thousand times larger.
  return async function* (records) {
    for (const [index, decoded] of (await decode(records)).entries()) {
      const sides = listCompressedSides(decoded, conditions);
      if (sides.length === 0) {
        yield decoded;
        continue;
      }
      await turn();
      if (signal.aborted) return;
      const unpacked = await decode([unpackSides(records[index] as StoredRecord, sides)]);
      yield* unpacked.map((record): UnpackedRecord => ({ ...record, packed: decoded }));
    }
  };
}

function applyFormat(
  record: StoredRecord,
  side: RecordSide,
  format: DataFormat,
  l10n: Localizer,
): StoredRecord {
  const bytes = record[side];
  if (bytes === null || record.decoded?.[side] !== undefined) return record;
  const isUtf8 = format.name === 'string' && format.encoding === 'utf8';
  if (format.name === 'none' || format.name === 'json' || isUtf8) return record;
  const markUndecoded = (reason: string): StoredRecord => ({
    ...record,
    decoded: { ...record.decoded, [side]: { reason } },
  });
  if (format.name === 'schema') {
    return markUndecoded(
      l10n.t('The message has no schema ID. Add "{0}-schema:" with a file or subject.', side),
    );
  }
  const result = format.name === 'string' ? decodeWithFormat(bytes, format) : decodeToJson(bytes, format);
  if ('problem' in result) return markUndecoded(l10n.t(result.problem.template, ...result.problem.values));
  // Text in another encoding replaces the bytes, so that conditions parse it like UTF-8 text.
  return format.name === 'string'
    ? { ...record, [side]: Buffer.from(result.value) }
    : { ...record, decoded: { ...record.decoded, [side]: { json: result.value, format: format.name } } };
}
