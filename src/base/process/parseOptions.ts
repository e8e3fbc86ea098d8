/** Parses the options of a command, and suggests the nearest option for a misspelt one. */

import { type ParseArgsConfig, parseArgs } from 'node:util';
import { errorCode, errorMessage, UsageError } from '../errors.ts';
import { isWithinEdits } from '../text/isWithinEdits.ts';

const maxEdits = 6;

/** @throws {UsageError} */
export function parseOptions<Config extends ParseArgsConfig>(
  config: Config,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    const isUnknown = errorCode(error) === 'ERR_PARSE_ARGS_UNKNOWN_OPTION';
    throw new UsageError((isUnknown && suggestOption(config)) || errorMessage(error));
  }
}

/** Returns the error message for the first unknown option, or undefined if no option is similar to it. */
function suggestOption({ args, options = {} }: ParseArgsConfig): string | undefined {
  const names = Object.keys(options);
  const { tokens } = parseArgs({ args, options, strict: false, tokens: true });
  const unknown = tokens.find((token) => token.kind === 'option' && !names.includes(token.name));
  if (unknown?.kind !== 'option') return undefined;
  // Node.js splits a long option with a single dash into letters, so the whole argument is used.
  const [typed = ''] = (args?.[unknown.index] ?? unknown.rawName).split('=');
  const nearest = findNearest(typed.replace(/^-+/, '').toLowerCase(), names);
  return nearest && `unknown option: ${typed}. Did you mean --${nearest}?`;
}

/** Accepts one edit per three letters. Otherwise, one name must be the start of the other. */
function findNearest(typed: string, names: readonly string[]): string | undefined {
  if (typed.length < 2) return undefined;
  for (let edits = 0; edits <= Math.min(maxEdits, typed.length / 3); edits++) {
    const similar = names.find((name) => isWithinEdits(typed, name, edits));
    if (similar !== undefined) return similar;
  }
  const countOtherLetters = (name: string): number => Math.abs(name.length - typed.length);
  return names
    .filter((name) => name.startsWith(typed) || typed.startsWith(`${name}-`))
    .sort((a, b) => countOtherLetters(a) - countOtherLetters(b))[0];
}
