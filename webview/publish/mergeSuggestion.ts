/** Decides which fields of the form a suggestion replaces. It never replaces the user's input. */
import type { Draft, MessageFields } from '../../src/views/dashboard/dashboardProtocol.ts';
import { emptyFormat } from './formats.ts';

/** The fields whose edits are tracked. A schema counts as part of its format. */
export const trackedFields = ['key', 'keyFormat', 'value', 'valueFormat', 'headers'] as const;
export type TrackedField = (typeof trackedFields)[number];

/** Returns the fields in which two messages differ. */
export function findDifferences(left: MessageFields, right: MessageFields): readonly TrackedField[] {
  const read = (fields: MessageFields, name: TrackedField): string => {
    if (name === 'headers') return JSON.stringify(fields.headers);
    if (name === 'key' || name === 'value') return fields[name];
    return `${fields[name]} ${fields[name === 'keyFormat' ? 'keySchema' : 'valueSchema'] ?? ''}`;
  };
  return trackedFields.filter((name) => read(left, name) !== read(right, name));
}

/**
 * Typed text gets the suggested format, so that the key `13` becomes a long. A format that the user has
 * selected keeps its text, because the suggested text may be invalid in that format.
 */
export function mergeSuggestion(
  draft: Draft,
  suggested: MessageFields,
  edited: ReadonlySet<TrackedField>,
): Draft {
  let merged = edited.has('headers') ? draft : { ...draft, headers: suggested.headers };
  for (const side of ['key', 'value'] as const) {
    const [format, schema] = [`${side}Format`, `${side}Schema`] as const;
    const changesMeaning = spellsBytes(draft[format]) || spellsBytes(suggested[format]);
    if (edited.has(format) || (edited.has(side) && changesMeaning)) continue;
    const text = edited.has(side) ? draft[side] : suggested[side];
    merged = { ...merged, [side]: text, [format]: suggested[format], [schema]: suggested[schema] };
  }
  return merged;
}

/** Returns true if the field is a notation for bytes, in which ordinary text has another meaning. */
function spellsBytes(format: string): boolean {
  return format === 'string(base64)' || format === 'string(hex)' || format === emptyFormat;
}
