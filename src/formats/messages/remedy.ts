/**
 * The remedies of an error or a warning, as data. Shared code never writes an option into a sentence, because
 * each front end has other names for its options, and lacks some of them.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { RecordSide } from '../schema/wire.ts';

/** The options that a remedy can name. The names are those of the command line, if it has the option. */
export type OptionName =
  | 'format'
  | 'encoding'
  | 'separator'
  | 'pad-rows'
  | 'key-separator'
  | 'parse-headers'
  | 'null-marker'
  | `${RecordSide}-${'format' | 'schema' | 'message'}`
  | 'header-format'
  | 'schema-registry'
  | 'register'
  | 'schema-id'
  | 'no-schema-id'
  | 'map-schema-ids'
  | 'no-map-schema-ids'
  | 'partitioner'
  | 'partition'
  | 'keep-partition'
  | 'compression'
  | 'where'
  | 'key'
  | 'headers'
  | 'allow-mismatch';

export interface Remedy {
  readonly option: OptionName;
  /** Undefined for a switch, or if the user must choose the value. */
  readonly value?: string | undefined;
  /**
   * An English template for localization, such as "To send it whole, …". Its only placeholder becomes a
   * clause such as "add --format values". Without a goal, the clause is the whole sentence.
   */
  readonly goal?: string | undefined;
}

export interface OptionWording {
  readonly name: string;
  /** Returns a localized clause, such as "add --format csv". */
  describeUse(value: string | undefined): string;
}

/**
 * The options of one front end. An entry is undefined if the front end lacks that option. Every entry is
 * required, so that a new option cannot be forgotten in one of them.
 */
export type OptionTable = Readonly<Record<OptionName, OptionWording | undefined>>;

/**
 * Appends a sentence for each remedy that the front end has. Remedies with the same goal are alternatives in
 * one sentence.
 */
export function appendRemedies(
  text: string,
  remedies: readonly Remedy[] | undefined,
  options: OptionTable,
  l10n: Localizer,
): string {
  const clauses = new Map<string | undefined, string>();
  for (const { option, value, goal } of remedies ?? []) {
    const clause = options[option]?.describeUse(value);
    if (clause === undefined) continue;
    const earlier = clauses.get(goal);
    clauses.set(goal, earlier === undefined ? clause : l10n.t('{0}, or {1}', earlier, clause));
  }
  const sentences = [...clauses].map(([goal, clause]) =>
    goal === undefined ? `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.` : l10n.t(goal, clause),
  );
  return [text, ...sentences].join(' ');
}
