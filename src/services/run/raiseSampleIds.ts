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
    return changeId(shownPlaces, raiseId(next, shownPlaces, planned, testIds, payloads, recent));
  });
  return writePlaces(planned.draft, changes);
}

/** Other clusters do not identify test messages, so 20,001 to 20,999 count as such, and likewise 200,001. */
function isNearStart(id: string): boolean {
  return String(splitCounter(id)?.value).startsWith('20');
}
