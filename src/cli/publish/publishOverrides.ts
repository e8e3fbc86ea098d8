/** Parses the options of `publish` that set the key, the headers and the partition. */
import { UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { parseSeparator } from '../../formats/messages/csv/csvText.ts';
import {
  type MessageOverrides,
  parseHeaderOption,
  splitsLines,
} from '../../formats/messages/input/messageOverrides.ts';
import type { publishDefinition } from '../definitions/sendDefinitions.ts';

const keyOptions = ['key', 'key-field', 'key-separator'] as const;

type OverrideArguments = OptionValues<typeof publishDefinition.options>;

/** @throws {UsageError} */
export function parseOverrides(values: OverrideArguments): MessageOverrides {
  const [first, second] = keyOptions.filter((name) => values[name] !== undefined);
  if (second !== undefined) throw new UsageError(`use either --${first} or --${second}`);
  if (first !== undefined && values[first] === '') throw new UsageError(`--${first} must not be empty`);
  const overrides: MessageOverrides = {
    key: values.key,
    keyField: values['key-field'],
    keySeparator: values['key-separator'],
    parsesHeaders: values['parse-headers'],
    nullMarker: values['null-marker'],
    partition: parsePartition(values),
    headers: values.header?.map((text) => {
      const header = parseHeaderOption(text);
      if (header === undefined)
        throw new UsageError(`--header ${text}: expected NAME=VALUE, such as source=web`);
      return header;
    }),
  };
  const { format = 'text' } = values;
  if (splitsLines(overrides) && format !== 'text')
    throw new UsageError(
      `--key-separator, --parse-headers and --null-marker read plain lines; remove --format ${format}`,
    );
  return overrides;
}

export function parseSeparatorOption(values: OverrideArguments): string | undefined {
  const { separator, format = 'csv' } = values;
  if (separator === undefined) return undefined;
  if (!['csv', 'csv-messages', 'values'].includes(format) || splitsLines(parseOverrides(values)))
    throw new UsageError('--separator applies only to a table; for lines with a key, use --key-separator');
  const parsed = parseSeparator(separator);
  if (parsed !== undefined) return parsed;
  throw new UsageError(`--separator ${separator}: expected one character, or \\t for a tab`);
}

function parsePartition({
  partition,
  'keep-partition': keepsPartition,
}: OverrideArguments): number | undefined {
  if (partition === undefined) return undefined;
  if (keepsPartition) throw new UsageError('use either --partition or --keep-partition');
  if (!/^\d{1,9}$/.test(partition))
    throw new UsageError(`--partition ${partition}: expected one partition number, such as 0`);
  return Number(partition);
}
