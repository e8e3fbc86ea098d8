/** Derives the words that a shell can complete from the definition of a command. */
import type { CommandDefinition } from '../definitions/commandDefinition.ts';

export interface CommandCompletion {
  readonly command: string;
  readonly summary: string;
  readonly subcommands: readonly string[];
  readonly options: readonly string[];
  /** The values of the options that have a fixed set of them. */
  readonly values: Readonly<Record<string, readonly string[]>>;
}

export function toCompletion(command: string, definition: CommandDefinition): CommandCompletion {
  const options = Object.entries(definition.options).filter(([, { isUnused }]) => !isUnused);
  const values = options.flatMap(([name, { choices }]) =>
    choices === undefined ? [] : [[`--${name}`, choices.filter((word) => word !== word.toUpperCase())]],
  );
  return {
    command,
    summary: definition.summary,
    subcommands: /^[a-z]+(?:\|[a-z]+)+/.exec(definition.usage)?.[0].split('|') ?? [],
    options: [...options.map(([name]) => `--${name}`), '--help'],
    values: Object.fromEntries(values),
  };
}
