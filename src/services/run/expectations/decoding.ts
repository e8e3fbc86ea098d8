/**
 * Decodes keys and values for conditions according to the block's formats: JSON for a schema, a number for
 * `long`, and text for a string encoding. Well-known binary headers are decoded too. No format is detected,
 * because the result of a test must not depend on a guess.
 */

import type { Localizer } from '../../../base/localizer.ts';
import { type DataFormat, decodeWithFormat } from '../../../formats/kafkaFile/formats.ts';
import type { ConsumerPlan } from '../../../formats/kafkaFile/plan.ts';
import { decodeToJson } from '../../../formats/messages/formats/decodeToJson.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { createBlockDecoder } from '../consumerChoices.ts';
import type { RunContext } from '../runContext.ts';
import type { TopicWatchOptions } from './topicWatch.ts';

export function createDecoder(plan: ConsumerPlan, context: RunContext): TopicWatchOptions['decode'] {
  const { l10n } = context;
  const decoder = createBlockDecoder(plan, context);
  return async (records) =>
    (await decoder.decode(records))
      .map((record) => applyFormat(record, 'key', plan.keyFormat, l10n))
      .map((record) => applyFormat(record, 'value', plan.valueFormat, l10n));
}

function applyFormat(
  record: StoredRecord,
  side: RecordSide,
  format: DataFormat,
  l10n: Localizer,
): StoredRecord {
  const bytes = record[side];
  const isUtf8 = format.name === 'string' && format.encoding === 'utf8';
  if (bytes === null || format.name === 'none' || isUtf8 || record.decoded?.[side] !== undefined)
    return record;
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
