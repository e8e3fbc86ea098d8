/** Parses the `--key-format`, `--value-format` and `--header-format` options of `read`. */

import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { isPlainFormat } from '../../formats/messages/formats/decodeToJson.ts';
import { parseReadFormat, type ReadFormat } from '../../formats/messages/formats/readFormats.ts';

/** The name under which `parseHeaderFormats` stores the format for all other headers. */
export const anyHeader = '*';

/** @throws {UsageError} */
export function parseFormatOption(option: string, text: string): ReadFormat {
  const parsed = parseReadFormat(text);
  if ('value' in parsed) return parsed.value;
  throw new UsageError(`${option}: ${englishLocalizer.t(parsed.problem.template, ...parsed.problem.values)}`);
}

/**
 * Returns the formats by header name. Each option is `NAME=FORMAT`, or only a format for all headers.
 * @throws {UsageError}
 */
export function parseHeaderFormats(options: readonly string[]): ReadonlyMap<string, string> {
  return new Map(
    options.map((option) => {
      const separator = option.lastIndexOf('=');
      const text = option.slice(separator + 1);
      const format = parseFormatOption('--header-format', text);
      if (!isPlainFormat(format) && format.name !== 'auto' && format.name !== 'bytes')
        throw new UsageError(`--header-format ${option}: ${text} is a format for keys and values only`);
      return [separator < 0 ? anyHeader : option.slice(0, separator), text];
    }),
  );
}
