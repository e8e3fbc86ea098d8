/** Creates the notes about the IDs of a message that is based on a recent one. */
import type { MessageId } from '../ids/findIds.ts';
import type { ShapeText } from './compareShape.ts';
import { hasNewValue } from './freshExample.ts';
import type { TopicShape } from './topicShape.ts';

const maxNames = 8;

/** Names the new and the copied IDs of an example. The form has its own line for them. */
export function describeIds({ ids = [] }: TopicShape): readonly ShapeText[] {
  const duplicates = listDuplicateIds(ids, hasNewValue);
  const references = ids.filter((id) => !hasNewValue(id) && !duplicates.includes(id));
  return [
    ...nameIds({ template: 'These IDs have new values: {0}.' }, ids.filter(hasNewValue)),
    ...nameIds({ template: 'These IDs were copied from a recent message: {0}.' }, references),
    ...describeDuplicateIds(ids, hasNewValue),
  ];
}

export function describeDuplicateIds(
  ids: readonly MessageId[],
  isRenewed: (id: MessageId) => boolean,
): readonly ShapeText[] {
  const note = { template: 'These IDs were copied, so a consumer may skip the message as a duplicate: {0}.' };
  return nameIds(note, listDuplicateIds(ids, isRenewed));
}

/**
 * Returns the undecided IDs, and the own IDs of an unknown style. If no ID is new, a consumer can recognise
 * the message by any.
 */
function listDuplicateIds(
  ids: readonly MessageId[],
  isRenewed: (id: MessageId) => boolean,
): readonly MessageId[] {
  const copied = ids.filter((id) => !isRenewed(id) && id.places.some(({ field }) => field !== 'key'));
  return ids.some(isRenewed)
    ? copied.filter((id) => id.isUndecided || (id.isNew && !hasNewValue(id)))
    : copied;
}

function nameIds(note: Pick<ShapeText, 'template'>, ids: readonly MessageId[]): readonly ShapeText[] {
  const names = [...new Set(ids.flatMap(({ places }) => places.map(({ name }) => name)))];
  if (names.length === 0) return [];
  const shown = names.length > maxNames ? [...names.slice(0, maxNames), '…'] : names;
  return [{ ...note, values: [shown.join(', ')], fullValues: [names.join(', ')] }];
}
