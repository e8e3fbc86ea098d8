/** The wording of remedies in the results of a `.kafka` file. */
import type { Localizer } from '../../base/localizer.ts';
import {
  appendRemedies,
  type OptionTable,
  type OptionWording,
  type Remedy,
} from '../../formats/messages/remedy.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';

/** The options of a front end that apply to a whole run. */
export type RunOptions = Partial<Pick<OptionTable, 'partitioner' | 'compression' | 'schema-registry'>>;

export function listBlockOptions(l10n: Localizer, runOptions: RunOptions = {}): OptionTable {
  const toFormatLine = (side: RecordSide): OptionWording => ({
    name: `${side}-format`,
    describeUse: (format) =>
      format === undefined
        ? l10n.t('add "{0}-format:" with the format of the data', side)
        : l10n.t('add "{0}-format: {1}"', side, format),
  });
  const toSchemaLine = (side: RecordSide): OptionWording => ({
    name: `${side}-format`,
    describeUse: () => l10n.t('set "{0}-format:" to avro, protobuf or json-schema', side),
  });
  return {
    'key-format': toFormatLine('key'),
    'key-schema': toSchemaLine('key'),
    'value-format': toFormatLine('value'),
    'value-schema': toSchemaLine('value'),
    'schema-registry': runOptions['schema-registry'],
    // In a block without a format, the pragma would send the text as typed.
    'schema-id': {
      name: '@allow-mismatch',
      describeUse: () => l10n.t('state a format such as avro, and add "-- @allow-mismatch" to the block'),
    },
    'no-schema-id': {
      name: 'value-format',
      describeUse: (side = 'value') => l10n.t('add "{0}-format: {1}"', side, 'avro(FILE)'),
    },
    partitioner: runOptions.partitioner,
    partition: { name: '@partition', describeUse: () => l10n.t('add "-- @partition:" to the block') },
    compression: runOptions.compression,
    'allow-mismatch': {
      name: '@allow-mismatch',
      describeUse: () => l10n.t('add "-- @allow-mismatch" to the block'),
    },
    format: undefined,
    encoding: undefined,
    separator: undefined,
    'pad-rows': undefined,
    'key-separator': undefined,
    'parse-headers': undefined,
    'null-marker': undefined,
    'key-message': undefined,
    'value-message': undefined,
    'header-format': undefined,
    register: undefined,
    'map-schema-ids': undefined,
    'no-map-schema-ids': undefined,
    'keep-partition': undefined,
    where: undefined,
    key: undefined,
    headers: undefined,
  };
}

export function withRemedies(
  text: string,
  remedies: readonly Remedy[] | undefined,
  { l10n, runOptions }: { readonly l10n: Localizer; readonly runOptions?: RunOptions },
): string {
  return appendRemedies(text, remedies, listBlockOptions(l10n, runOptions), l10n);
}
