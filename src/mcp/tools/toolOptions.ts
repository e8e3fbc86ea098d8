/** The wording of remedies in the responses of the tools. */
import { englishLocalizer } from '../../base/localizer.ts';
import {
  appendRemedies,
  type OptionTable,
  type OptionWording,
  type Remedy,
} from '../../formats/messages/remedy.ts';

export const publishOptions: OptionTable = {
  'key-format': toArgument('keyFormat'),
  'key-schema': toArgument('keySchema'),
  'value-format': toArgument('valueFormat'),
  'value-schema': toArgument('valueSchema'),
  'value-message': toArgument('valueMessage'),
  'schema-id': toArgument('schemaId', 'true'),
  'no-schema-id': { name: 'schemaId', describeUse: () => 'set schemaId to false, with a schema file' },
  'map-schema-ids': toArgument('mapSchemaIds', 'true'),
  'no-map-schema-ids': toArgument('mapSchemaIds', 'false'),
  partitioner: toArgument('partitioner'),
  partition: toArgument('partition'),
  'keep-partition': { name: 'offset', describeUse: () => 'omit offset from each message' },
  compression: toArgument('compression'),
  key: { name: 'key', describeUse: () => 'give each message a key' },
  headers: { name: 'headers', describeUse: (json) => `add "headers":${json}` },
  format: undefined,
  encoding: undefined,
  separator: undefined,
  'pad-rows': undefined,
  'key-separator': undefined,
  'parse-headers': undefined,
  'null-marker': undefined,
  'key-message': undefined,
  'header-format': undefined,
  'schema-registry': undefined,
  register: undefined,
  where: undefined,
  'allow-mismatch': undefined,
};

/** The arguments of `read` and `wait_for`. */
export const readOptions: OptionTable = {
  ...publishOptions,
  'key-schema': undefined,
  'value-schema': undefined,
  'value-message': undefined,
  where: toArgument('filter'),
};

export function appendArguments(text: string, remedies: readonly Remedy[] | undefined): string {
  return appendRemedies(text, remedies, publishOptions, englishLocalizer);
}

function toArgument(name: string, switchValue?: string): OptionWording {
  return {
    name,
    describeUse: (value = switchValue) => (value === undefined ? `set ${name}` : `set ${name} to ${value}`),
  };
}
