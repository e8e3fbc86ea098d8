/** The arguments, decoding and wording that the message tools share. */

import { englishLocalizer as l10n } from '../../base/localizer.ts';
import { createTopicDecoder, fullDetection } from '../../client/formats/createTopicDecoder.ts';
import { withoutGuesses } from '../../client/formats/withoutGuesses.ts';
import { compressionChoices } from '../../client/produce/send/batchCompression.ts';
import { partitionerChoices } from '../../client/produce/send/sendSettings.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { compileConditions } from '../../formats/messages/filter/conditions.ts';
import { appendCorrection } from '../../formats/messages/filter/describeFilterWarning.ts';
import { parseReadFormat } from '../../formats/messages/formats/readFormats.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterHandle } from '../mcpClusters.ts';
import { z } from '../mcpLibraries.ts';

export const filterExample = 'key == 13 && value.status == "PAID" && headers["source"] == "web"';
export const nameArgument = z.string().min(1).max(249);
export const filterArgument = z.string().min(1).max(2_000).optional();

/** A format has no argument here, because an argument could name a file outside the workspace. */
const formatArgument = z
  .string()
  .regex(/^[\w-]+$/, 'Expected a format name, such as long')
  .optional();
export const formatArguments = {
  keyFormat: formatArgument.describe('Overrides detection: string, long, integer, uuid, bytes…'),
  valueFormat: formatArgument,
};

/** Decodes with the registry and `.eddy/schemas.json`, and detects other formats. */
export async function loadDecoders(
  { registry }: ClusterHandle,
  root: string,
  formats: { readonly keyFormat?: string | undefined; readonly valueFormat?: string | undefined } = {},
) {
  for (const name of ['keyFormat', 'valueFormat'] as const) {
    const parsed = parseReadFormat(formats[name] ?? 'auto');
    if ('problem' in parsed)
      throw new Error(`${name}: ${l10n.t(parsed.problem.template, ...parsed.problem.values)}`);
  }
  const teamChoices = await findNearestChoices(root, root);
  const override = (field: string) => {
    const format = field === 'key' ? formats.keyFormat : field === 'value' ? formats.valueFormat : undefined;
    return format === undefined ? undefined : { format };
  };
  return {
    problems: teamChoices.problems,
    createDecoder: (topic: string) =>
      createTopicDecoder(topic, { registry, teamChoices, override, detects: true, l10n }),
    createFilterDecoder: (topic: string) =>
      createTopicDecoder(topic, { registry, teamChoices, override, ...fullDetection, l10n }),
  };
}

export function parseFilter(filter: string | undefined) {
  const compiled = filter === undefined ? { conditions: [] } : compileConditions(filter);
  if ('conditions' in compiled) return compiled.conditions;
  const { kind, detail, suggestion } = compiled.error;
  const reason = kind === 'result' ? `The result must be true or false, not ${detail}` : detail;
  if (suggestion === undefined) throw new Error(`Invalid filter: ${reason}. Example: ${filterExample}`);
  throw new Error(appendCorrection(`Invalid filter: ${reason}`, compiled.error, l10n));
}

export const sendArguments = {
  partitioner: z.enum(partitionerChoices).optional().describe("Default auto, which follows the topic's keys"),
  compression: z.enum(compressionChoices).optional(),
};

/** The converted decimals and dates of Kafka Connect could not be edited and published. */
export function withStoredEnvelope(record: StoredRecord): StoredRecord {
  return withoutGuesses(record, (_, format) => format !== 'connect-json');
}
