/** Describes the options of a command, for the help and for the manual. */
import type { Option, OptionTable } from '../../base/process/optionTable.ts';

export interface OptionRow {
  /** The option with its value, such as `--flush os|always`. */
  readonly syntax: string;
  readonly description: string;
}

/** Returns one paragraph for each group of options, and one for the unused options. */
export function describeOptions(
  options: OptionTable,
  formatRows: (rows: readonly OptionRow[]) => string,
): readonly string[] {
  const groups: { readonly heading: string; readonly rows: OptionRow[] }[] = [{ heading: '', rows: [] }];
  const unused: string[] = [];
  for (const [name, option] of Object.entries(options)) {
    if (option.heading !== undefined) groups.push({ heading: `${option.heading}\n`, rows: [] });
    if (option.isUnused) unused.push(`--${name}`);
    else groups.at(-1)?.rows.push(toRow(name, option));
  }
  const paragraphs = groups.map(({ heading, rows }) => heading + formatRows(rows));
  if (unused.length === 0) return paragraphs;
  const pronoun = unused.length === 1 ? 'it' : 'them';
  return [...paragraphs, `This command also accepts ${unused.join(' and ')}, but does not use ${pronoun}.`];
}

function toRow(name: string, option: Option): OptionRow {
  const parts = [option.description];
  const defaultValue = option.default ?? option.fallback;
  if (option.multiple && !option.isSingle) parts.push('can be repeated');
  if (defaultValue !== undefined) parts.push(`default: ${defaultValue}`);
  return { syntax: `--${name} ${option.placeholder ?? ''}`.trimEnd(), description: parts.join('; ') };
}
