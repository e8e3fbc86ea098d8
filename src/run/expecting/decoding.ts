/**
 * Lets conditions see keys and values as the block's formats say: JSON by a schema, a number for `long`, text
 * in its encoding.
 */

import type { Localizer } from '../../base/localizer.ts';
import { RecordDecoder } from '../../client/schemas/recordDecoder.ts';
import { type DataFormat, decode } from '../../kafkaFile/formats.ts';
import type { ConsumerPlan } from '../../kafkaFile/plan.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { Side } from '../../schema/wire.ts';
import { consumerChoices } from '../consumerChoices.ts';
import type { RunContext } from '../runContext.ts';
import type { WatchOptions } from './topicWatch.ts';

export function decodingFor(plan: ConsumerPlan, context: RunContext): WatchOptions['decode'] {
  const { registry, l10n } = context;
  const decoder = new RecordDecoder({ registry, l10n, choices: consumerChoices(plan, context) });
  return async (records) =>
    (await decoder.decode(records))
      .map((record) => inFormat(record, 'key', plan.keyFormat, l10n))
      .map((record) => inFormat(record, 'value', plan.valueFormat, l10n));
}

function inFormat(record: StoredRecord, side: Side, format: DataFormat, l10n: Localizer): StoredRecord {
  const bytes = record[side];
  const isPlain = format.name === 'none' || (format.name === 'string' && format.encoding === 'utf8');
  if (bytes === null || isPlain || record.decoded?.[side] !== undefined) return record;
  const undecoded = (reason: string): StoredRecord => ({
    ...record,
    decoded: { ...record.decoded, [side]: { reason } },
  });
  if (format.name === 'schema') {
    return undecoded(
      l10n.t('The bytes do not name a schema. Add "{0}-schema:" with a file or subject.', side),
    );
  }
  const read = decode(bytes, format);
  return 'value' in read
    ? { ...record, [side]: Buffer.from(read.value) }
    : undecoded(l10n.t(read.problem.template, ...read.problem.values));
}
