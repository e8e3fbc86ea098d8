/** Derives the words that a shell can complete from the help, so that the two cannot differ. */
import type { CommandHelp } from '../help/commandHelp.ts';

export interface CommandCompletion {
  readonly command: string;
  readonly summary: string;
  readonly subcommands: readonly string[];
  readonly options: readonly string[];
  /** The values of the options that have a fixed set of them. */
  readonly values: Readonly<Record<string, readonly string[]>>;
}

export function toCompletion(command: string, { summary, usage, text }: CommandHelp): CommandCompletion {
  // An option's entry can continue on further lines, and can introduce related options.
  const entries = text.match(/^ {2}--.*(?:\n {3,}.*)*/gm) ?? [];
  const values = entries.flatMap((entry) => {
    const [, option = '', placeholder = '', description = ''] = /^ +(\S+) (\S+)\s+(.*)/.exec(entry) ?? [];
    const choices = findChoices(placeholder, description);
    return choices.length > 0 ? [[option, choices] as const] : [];
  });
  return {
    command,
    summary,
    subcommands: /^[a-z]+(?:\|[a-z]+)+/.exec(usage)?.[0].split('|') ?? [],
    options: [...new Set(entries.join('\n').match(/(?<![\w-])--[a-z][a-z-]*/g)), '--help'],
    values: Object.fromEntries(values),
  };
}

/** The help lists choices as `os|always`, or as "text, json or csv" after the default value. */
function findChoices(placeholder: string, description: string): readonly string[] {
  if (placeholder.includes('|')) return placeholder.split('|').filter((word) => /^[a-z][a-z-]*$/.test(word));
  const separator = /,? or |, /;
  const words = /^[a-z]+(?:(?:,? or |, )[a-z]+)+/.exec(description)?.[0].split(separator) ?? [];
  return words[0] === placeholder ? words : [];
}
