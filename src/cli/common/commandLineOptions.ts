/** The wording of remedies on the command line. */
import { englishLocalizer } from '../../base/localizer.ts';
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import {
  appendRemedies,
  type OptionTable,
  type OptionWording,
  type Remedy,
} from '../../formats/messages/remedy.ts';

/** The options of `publish` and `read`. */
export const commandLineOptions: OptionTable = {
  format: toFlag('--format'),
  encoding: toFlag('--encoding'),
  separator: toFlag('--separator'),
  'pad-rows': toFlag('--pad-rows'),
  'key-separator': toFlag('--key-separator'),
  'parse-headers': toFlag('--parse-headers'),
  'null-marker': toFlag('--null-marker'),
  'key-format': toFlag('--key-format'),
  'key-schema': toFlag('--key-schema'),
  'key-message': toFlag('--key-message'),
  'value-format': toFlag('--value-format'),
  'value-schema': toFlag('--value-schema'),
  'value-message': toFlag('--value-message'),
  'header-format': toFlag('--header-format'),
  'schema-registry': { name: '--schema-registry', describeUse: () => 'add --schema-registry URL' },
  register: { name: 'register', describeUse: (args) => `run "eddy schema register ${args}"` },
  'schema-id': toFlag('--schema-id'),
  'no-schema-id': {
    name: '--no-schema-id',
    describeUse: (side) => (side ? `add --no-schema-id with --${side}-schema FILE` : 'add --no-schema-id'),
  },
  'map-schema-ids': toFlag('--map-schema-ids'),
  'no-map-schema-ids': toFlag('--no-map-schema-ids'),
  partitioner: toFlag('--partitioner'),
  partition: toFlag('--partition'),
  'keep-partition': toFlag('--keep-partition'),
  compression: toFlag('--compression'),
  where: toFlag('--where'),
  key: { name: 'key', describeUse: () => 'send lines such as {"key":…,"value":…}' },
  headers: { name: 'headers', describeUse: (json) => `add "headers":${json}` },
  'allow-mismatch': undefined,
};

export function appendFlags(text: string, remedies: readonly Remedy[] | undefined): string {
  return appendRemedies(text, remedies, commandLineOptions, englishLocalizer);
}

function toFlag(name: string): OptionWording {
  return {
    name,
    describeUse: (value) => (value === undefined ? `add ${name}` : `add ${name} ${quoteArgument(value)}`),
  };
}
