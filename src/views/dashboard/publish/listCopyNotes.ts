/** Lists the form's notes about a suggestion that is based on a recent message. */

import type { ShapeText } from '../../../formats/messages/shape/compareShape.ts';
import { renewedIdsNote } from '../../../formats/messages/shape/createTypeSample.ts';
import { isTracingHeader } from '../../../formats/messages/shape/headerKinds.ts';
import { scalarText } from '../../../formats/messages/shape/keyField.ts';
import { listValueFields, type TopicShape } from '../../../formats/messages/shape/topicShape.ts';

/** Matches `sagaId` and `saga_id`, but not `paid`. */
export const idNamePattern = /(?:^|[._-])(?:id|ID)$|Id$|[a-z]ID$/;
const maxNames = 8;

/** Omits the renewed IDs, because the form has its own line for them. */
export function listCopyNotes(notes: readonly ShapeText[], shape: TopicShape): readonly ShapeText[] {
  return [
    ...notes.filter(({ template }) => template !== renewedIdsNote.template),
    ...describeCopiedIds(shape),
  ];
}

/** Names the IDs of a suggestion that repeats a recent message, because all its IDs count as references. */
function describeCopiedIds({ example, renewedIds = [], copiedIds = [] }: TopicShape): readonly ShapeText[] {
  // The sample already has a note about these IDs.
  if (renewedIds.length > 0 || copiedIds.length > 0) return [];
  const paths = listValueFields({ value: Buffer.from(example.value) })
    .filter((field) => !field.path.includes('[]') && scalarText(field))
    .map(({ path }) => path);
  const headerNames = example.headers.map(({ key }) => key).filter((name) => !isTracingHeader(name));
  const names = [...new Set([...paths, ...headerNames])].filter((name) => idNamePattern.test(name));
  if (names.length === 0) return [];
  const shown = names.length > maxNames ? [...names.slice(0, maxNames), '…'] : names;
  const template = 'These IDs were copied, so a consumer may skip the message as a duplicate: {0}.';
  return [{ template, values: [shown.join(', ')] }];
}
