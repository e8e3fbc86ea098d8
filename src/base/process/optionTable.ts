/**
 * Declares the options of a command. The table is the config of `parseOptions`, and the source of the help,
 * the shell completion and the manual's reference.
 */

interface Details {
  /** The value that the parser returns if the option is absent. */
  readonly default?: string;
  /** The default that the command applies, because it must know whether the option is present. */
  readonly fallback?: string;
  readonly multiple?: true;
}

type NoDetails = Record<never, never>;

export interface Option extends Details {
  readonly type: 'string' | 'boolean';
  readonly description: string;
  /** The name of the value, such as `FILE`. */
  readonly placeholder?: string;
  /** The command validates these values. An upper-case entry, such as `TIME`, is a placeholder. */
  readonly choices?: readonly string[];
  /** True if the parser collects several values only so that the command can reject them. */
  readonly isSingle?: boolean;
  /** The text above this option and the following ones. */
  readonly heading?: string;
  /** True if the command accepts the option only so that a script can pass it to every command. */
  readonly isUnused?: boolean;
}

export type OptionTable = Readonly<Record<string, Option>>;

type ValueOf<Declared> = Declared extends { multiple: true } ? readonly string[] : string;

export type OptionValues<Table extends OptionTable> = {
  readonly [Name in keyof Table]?:
    | (Table[Name]['type'] extends 'boolean' ? boolean : ValueOf<Table[Name]>)
    | undefined;
};

export function flag(description: string) {
  return { type: 'boolean', description } as const;
}

export function text<const Given extends Details = NoDetails>(
  placeholder: string,
  description: string,
  details?: Given,
) {
  return { type: 'string' as const, placeholder, description, ...(details as NoInfer<Given>) };
}

/** Declares an option that can be repeated. */
export function list(placeholder: string, description: string) {
  return text(placeholder, description, { multiple: true });
}

/** Declares an option that the command rejects if it is repeated. `text` would use the last value. */
export function single(placeholder: string, description: string) {
  return { ...list(placeholder, description), isSingle: true };
}

export function choice<const Choices extends readonly string[], const Given extends Details = NoDetails>(
  choices: Choices,
  description: string,
  details?: Given,
) {
  return { ...text<Given>(choices.join('|'), description, details), choices };
}
