/** Parses the `--format` option. */
import { UsageError } from '../../base/errors.ts';

/**
 * The first entry of `formats` is the default.
 * @throws {UsageError}
 */
export function parseFormat<Format extends string>(
  text: string | undefined,
  formats: readonly [Format, ...Format[]],
): Format {
  const format = text === undefined ? formats[0] : formats.find((candidate) => candidate === text);
  if (format !== undefined) return format;
  throw new UsageError(`--format: expected ${formats.join(' or ')}, got "${text}"`);
}
