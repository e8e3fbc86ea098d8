/** Starts the counters of a sample where the Publish form does, and continues them from the topic. */
import type { ProducerText } from '../../formats/kafkaFile/producerText.ts';
import { incrementCounter, splitCounter } from '../../formats/messages/ids/createId.ts';
import {
  changeId,
  getIdValue,
  type IdCandidates,
  listRecentValues,
} from '../../formats/messages/ids/findIds.ts';
import { toPlaceKey, writePlaces } from '../../formats/messages/ids/places.ts';
import type { DeclaredPayload } from '../../formats/messages/shape/declaredPayload.ts';
import { hasNewValue, listEditablePlaces } from '../../formats/messages/shape/freshExample.ts';
import { type PlannedText, raiseId } from '../../formats/messages/shape/raiseId.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';

/** @param newest the newest messages of the topic, including Eddy's own */
export function raiseSampleIds(
  planned: PlannedText,
  { ids = [], traffic }: TopicShape,
  newest: readonly IdCandidates[],
  payloads: readonly DeclaredPayload[],
): ProducerText {
  const recent = traffic?.all ?? [];
  const shown = new Map(listEditablePlaces(planned.draft).map((place) => [toPlaceKey(place), place]));
  const changes = ids.filter(hasNewValue).flatMap(({ places }) => {
    const applicationIds = listRecentValues(places, recent);
    const allIds = [...applicationIds, ...listRecentValues(places, newest)];
    const next = incrementCounter(getIdValue(places), allIds);
    if (next === undefined) return [];
    const testIds = allIds.filter((id) => !applicationIds.includes(id) || isNearStart(id));
    const shownPlaces = places.flatMap((place) => shown.get(toPlaceKey(place)) ?? []);
    const raise = (id: string, usedIds: readonly string[]): string =>
      raiseId(id, shownPlaces, planned, usedIds, payloads, recent);
    const jump = findLastJump(next, allIds);
    const wasRaised = jump !== undefined && raise(jump.from, []) === jump.to;
    return changeId(shownPlaces, wasRaised ? next : raise(next, testIds));
  });
  return writePlaces(planned.draft, changes);
}

/** Returns the first value of the counter's highest gap, and the value after that gap. */
function findLastJump(
  next: string,
  ids: readonly string[],
): { readonly from: string; readonly to: string } | undefined {
  const ascending = [...new Set(ids)]
    .filter((id) => splitCounter(id)?.prefix === splitCounter(next)?.prefix)
    .sort((left, right) => left.localeCompare(right, 'en', { numeric: true }));
  const steps = ascending.flatMap((id, index) => {
    const [from, to] = [incrementCounter(id, []), ascending[index + 1]];
    return from === undefined || to === undefined ? [] : { from, to };
  });
  return steps.findLast(({ from, to }) => from !== to);
}

/** Other clusters do not identify test messages, so 20,001 to 20,999 count as such, and likewise 200,001. */
function isNearStart(id: string): boolean {
  return String(splitCounter(id)?.value).startsWith('20');
}
