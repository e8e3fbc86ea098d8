/** Selects one of a topic's message types, and creates its sample. All front ends use this function. */
import type { ShapeText } from './compareShape.ts';
import { createKnownSample } from './createKnownSample.ts';
import type { CodeLocation, DeclaredPayload, SavedMessage, TopicPayloads } from './declaredPayload.ts';
import { getFileName, listGeneralListeners, listRejecters, measureDistance } from './listeners.ts';
import { isUntestedType, listMessageTypes, type MessageType, outranksGuess } from './messageTypes.ts';
import type { PayloadSample } from './payloadSample.ts';
import { describeMissingHandler } from './sampleNotes.ts';
import type { TopicShape } from './topicShape.ts';

type TypeSample = {
  readonly types: readonly MessageType[];
  /** Undefined if the topic has no known type. */
  readonly type: MessageType | undefined;
  readonly noted: PayloadSample['noted'];
} & (
  | { readonly origin: 'user'; readonly saved: SavedMessage; readonly label: ShapeText }
  | { readonly origin: 'traffic'; readonly shape: TopicShape; readonly notes: readonly ShapeText[] }
  | { readonly origin: 'code'; readonly sample: PayloadSample }
);

interface TypeChoice {
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** A name that no type has is ignored. */
  readonly typeName?: string | undefined;
  /** The listener or handler that should receive the message. */
  readonly preferred?: CodeLocation | undefined;
}

/** @param found undefined if the code has not been read */
export function createTypeSample(
  topic: string,
  found: TopicPayloads | undefined,
  shape: TopicShape | undefined,
  { now, typeName, preferred }: TypeChoice,
): TypeSample {
  const payloads = found?.payloads ?? [];
  const types = listMessageTypes(found, shape);
  const type =
    types.find(({ name }) => name === typeName) ?? findHandledType(types, payloads, preferred) ?? types[0];
  if (type?.saved !== undefined) {
    const label = { template: 'Suggested from {0}', values: [getFileName(type.saved)] };
    return { types, type, noted: [], origin: 'user', saved: type.saved, label };
  }
  if (type?.shape !== undefined) {
    const noted = listRejecters(payloads, type.payloads);
    const notes = [
      ...noted.map((handler) => describeMissingHandler(handler, type.name)),
      ...describeCopy(type.shape),
    ];
    return { types, type, noted, origin: 'traffic', shape: type.shape, notes };
  }
  const sample = createKnownSample(topic, found, { now, preferred, type });
  return { types, type, noted: sample.noted, origin: 'code', sample };
}

function describeCopy({ copiesFailed, copiesUnchecked }: TopicShape): readonly ShapeText[] {
  const notes: ShapeText[] = [];
  if (copiesFailed) notes.push({ template: 'A consumer may have failed on the copied message.', values: [] });
  else if (copiesUnchecked)
    notes.push({
      template: 'Eddy could not check whether a consumer failed on the copied message.',
      values: [],
    });
  return notes;
}

/** Returns the first type that the code nearest to `preferred` handles or publishes. */
function findHandledType(
  types: readonly MessageType[],
  payloads: readonly DeclaredPayload[],
  preferred: CodeLocation | undefined,
): MessageType | undefined {
  const [first] = types;
  // The user has selected this message, although the code shows no handler for it.
  if (first?.saved?.kind === 'kept' && first.payloads.length === 0) return first;
  const distances = payloads.map((payload) => measureDistance(payload, preferred));
  const minDistance = Math.min(...distances);
  if (minDistance === Number.MAX_SAFE_INTEGER) return undefined;
  const nearest = payloads.filter((_, index) => distances[index] === minDistance);
  const receivesAll = listGeneralListeners(payloads).some((listener) => nearest.includes(listener));
  const tested = nearest.filter((payload) => !isUntestedType([payload], payloads));
  const listHandlers = ({ origin }: MessageType) => (origin === 'code' ? tested : nearest);
  return types.find(
    (type) =>
      (receivesAll && type.origin !== 'code') ||
      listHandlers(type).some((item) => type.payloads.includes(item) || outranksGuess(type, item, types)),
  );
}
