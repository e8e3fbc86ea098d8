/** Raises a counter of a draft within the same limits as that of a suggestion. */
import { renderSeededText } from '../../../formats/kafkaFile/render.ts';
import { splitCounter } from '../../../formats/messages/shape/createId.ts';
import type { DeclaredPayload } from '../../../formats/messages/shape/declaredPayload.ts';
import { raiseExampleCounters } from '../../../formats/messages/shape/raiseExampleCounters.ts';
import type { Original } from './copyVariation.ts';
import type { RaiseId } from './idCounters.ts';
import type { PlacedId } from './publishRequests.ts';
import { replaceIds } from './replaceIds.ts';

/** @param ids the draft's IDs that get new values */
export function createIdRaiser(
  { draft, plan, functions }: Original,
  ids: readonly PlacedId[],
  payloads: readonly DeclaredPayload[],
): RaiseId {
  return (model, next, usedIds) => {
    const shown = renderSeededText(plan, 1, 0, functions);
    if ('problem' in shown) return next;
    const nextDigits = String(splitCounter(next)?.value);
    // The key `order-7` and the field `7` share their limits, so that they get the same number.
    const changes = ids.flatMap((placed) => {
      const counter = splitCounter(placed.id);
      if (counter === undefined || counter.value !== splitCounter(model)?.value) return [];
      return { ...placed, nextId: counter.prefix + nextDigits.padStart(counter.digits.length, '0') };
    });
    const example = replaceIds({ ...draft, value: shown.value.value ?? '', suggestedIds: ids }, changes);
    const { replacements } = raiseExampleCounters(
      { example, renewedIds: changes.map(({ name }) => name) },
      { listUsedIds: () => usedIds, payloads, encoders: plan.encoders ?? {} },
    );
    return replacements.get(next) ?? next;
  };
}
