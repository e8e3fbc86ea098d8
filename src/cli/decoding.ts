/** Selects the schemas that `read` decodes with, and reports decoding failures. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { englishLocalizer } from '../base/localizer.ts';
import { escapeUnprintable } from '../base/textWidth.ts';
import { RecordDecoder } from '../client/schemas/recordDecoder.ts';
import type { RegistryService } from '../client/schemas/registryService.ts';
import { findTopicChoice, originToChoice, type SchemaChoice } from '../client/schemas/topicChoices.ts';
import type { StoredRecord } from '../messages/message.ts';
import { parseSchemaOrigin } from '../schema/origin.ts';
import type { RecordSide } from '../schema/wire.ts';
import { UsageError } from '../server/usageError.ts';
import { printError } from './output.ts';
import type { ReadArguments } from './readArguments.ts';
import { findNearestChoices } from './schemaOptions.ts';

interface Decoding extends Pick<RecordDecoder, 'forgetSchemas'> {
  decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]>;
}

/**
 * The maximum number of distinct failure reasons to print. Each reason is printed only for the first message
 * that has it.
 */
const maxReasons = 5;

/**
 * Returns undefined if messages are not decoded: with `--raw`, or for JSON and CSV output without a schema or
 * registry.
 * @throws {UsageError}
 */
export async function createDecoding(
  query: ReadArguments,
  registry: RegistryService | undefined,
): Promise<Decoding | undefined> {
  if (query.raw) return undefined;
  const teamChoices = await findNearestChoices();
  for (const problem of teamChoices.problems) printError(escapeUnprintable(problem));
  const choose = (side: RecordSide): SchemaChoice | undefined => {
    const { schema, message } = query.schemas[side];
    const choice =
      schema === undefined
        ? findTopicChoice(teamChoices, query.topic, side)
        : { ...originToChoice(parseSchemaOrigin(schema), resolve()), protoPaths: teamChoices.protoPaths };
    if (schema !== undefined && choice?.file !== undefined && !existsSync(choice.file)) {
      throw new UsageError(`--${side}-schema ${schema}: file not found`);
    }
    return message === undefined ? choice : { ...choice, message };
  };
  const choices = { key: choose('key'), value: choose('value') };
  // Without a schema or registry, the decoder could only report that the registry is missing. Programs that
  // read JSON or CSV output do not need that hint, so the decoder is skipped to save time.
  if (query.format !== 'text' && (registry ?? choices.key ?? choices.value) === undefined) return undefined;
  const decoder = new RecordDecoder({ registry, choices, l10n: englishLocalizer });
  const reportedReasons = new Set<string>();
  const decode: Decoding['decode'] = async (records) => {
    const decoded = await decoder.decode(records);
    for (const record of decoded) reportFailures(record, reportedReasons);
    const { schemaProblem } = decoder;
    if (schemaProblem !== undefined && !reportedReasons.has(schemaProblem)) {
      reportedReasons.add(schemaProblem);
      printError(escapeUnprintable(schemaProblem));
    }
    return decoded;
  };
  return { decode, forgetSchemas: () => decoder.forgetSchemas() };
}

function reportFailures({ partition, offset, decoded }: StoredRecord, reportedReasons: Set<string>): void {
  for (const side of ['key', 'value'] as const) {
    const reason = decoded?.[side]?.reason;
    if (reason === undefined || reportedReasons.has(reason) || reportedReasons.size > maxReasons) continue;
    printError(
      reportedReasons.add(reason).size > maxReasons
        ? 'more messages could not be decoded, for other reasons'
        : `${side} not decoded, first at ${partition}:${offset}: ${escapeUnprintable(reason)}`,
    );
  }
}
