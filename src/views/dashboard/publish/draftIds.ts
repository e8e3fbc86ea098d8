/** Provides the values of the form's IDs: for a suggestion, after a send or a choice, and for each copy. */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { isTemplate } from '../../../formats/kafkaFile/producerText.ts';
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import { isRenewable } from '../../../formats/messages/ids/createId.ts';
import {
  changeId,
  getIdValue,
  listIdCandidates,
  listRecentValues,
} from '../../../formats/messages/ids/findIds.ts';
import { toPlaceKey, writePlaces } from '../../../formats/messages/ids/places.ts';
import type { DeclaredPayload } from '../../../formats/messages/shape/declaredPayload.ts';
import { findEditableIds } from '../../../formats/messages/shape/freshExample.ts';
import { readKey } from '../../../formats/messages/shape/keyField.ts';
import { raiseId } from '../../../formats/messages/shape/raiseId.ts';
import { findOwnType } from '../../../formats/messages/shape/selectTypeShape.ts';
import {
  listValueFields,
  type RecentTraffic,
  type TopicShape,
} from '../../../formats/messages/shape/topicShape.ts';
import type { DashboardHost } from '../host/dashboardHost.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { PlannedDraft } from './draftAdvisor.ts';
import { loadIdChoice, saveIdChoice } from './idChoices.ts';
import { IdCounters } from './idCounters.ts';
import type { IdCheck } from './publishProtocol.ts';
import { type Draft, draftLimits, type PlacedId, type SendRequest } from './publishRequests.ts';
import { groupIds, type IdChange, isRenewed, listUneditedIds, replaceIds } from './replaceIds.ts';
import { spreadCopies } from './spreadCopies.ts';

interface Dependencies extends Pick<DashboardFrame, 'post'> {
  readonly workspaceState: DashboardHost['state'];
  getPayloads(topic: string): readonly DeclaredPayload[];
  getShape(topic: string): TopicShape | undefined;
}

const maxTopics = 20;

export class DraftIds {
  readonly counters: IdCounters;
  readonly #deps: Dependencies;
  readonly #lastSent = new BoundedMap<string, MessageText>(maxTopics);
  #suggested: RecentTraffic | undefined;

  constructor(dependencies: Dependencies) {
    this.#deps = dependencies;
    this.counters = new IdCounters(dependencies.workspaceState);
  }

  /**
   * Returns a suggestion with its IDs, of which the new ones have unused values.
   * @param traffic set if the suggestion is a copy of a recent message
   */
  suggest(planned: PlannedDraft, traffic: RecentTraffic | undefined): Draft {
    this.#suggested = traffic;
    const source = traffic?.source;
    const fitsDraft = source !== undefined && JSON.stringify(source).length <= draftLimits.sourceLength;
    const suggestedIds = this.#find(planned.draft, traffic).map((placed, index) => {
      const marked = { ...placed, isUsed: traffic !== undefined };
      return index === 0 && placed.field === 'key' && fitsDraft ? { ...marked, source } : marked;
    });
    const draft = { ...planned.draft, suggestedIds };
    return replaceIds(draft, this.#listChanges({ ...planned, draft }));
  }

  check(planned: PlannedDraft): IdCheck {
    const { draft } = planned;
    const traffic = this.#getTraffic(draft);
    return {
      foundIds: this.#find(draft, traffic),
      idChanges: this.#listChanges(planned),
      hasRecentIds: traffic !== undefined,
      spreadsKeys: !spreadCopies(draft, traffic?.models ?? []).next().done,
    };
  }

  /** Stores the mode that the user has chosen for an ID, and posts its existing or last sent value. */
  async applyChoice(draft: Draft, group: number): Promise<void> {
    const { topic, suggestedIds = [] } = draft;
    const places = listUneditedIds(draft).filter((placed) => placed.group === group);
    const traffic = this.#getTraffic(draft);
    const suggested = this.#suggested?.typeName === traffic?.typeName ? this.#suggested : traffic;
    const existing = suggestedIds.find(({ source }) => source)?.source ?? (suggested ?? traffic)?.source;
    const model = { new: undefined, existing, same: this.#lastSent.get(topic) }[places[0]?.mode ?? 'new'];
    const modelPlaces = model && listIdCandidates(model);
    const changes = places.map((placed) => ({
      ...placed,
      nextId: modelPlaces?.get(toPlaceKey(placed))?.id ?? '',
    }));
    // A typed text would be invalid JSON in the place of a number.
    if (changes.every(({ id, nextId }) => nextId !== '' && (/\D/.test(id) || !/\D/.test(nextId))))
      this.#deps.post({ type: 'nextIds', topic, changes });
    await saveIdChoice(this.#deps.workspaceState, getScope(draft, traffic), places);
  }

  /** Returns the function that sets the IDs and the key of each copy. The first has what the form shows. */
  createAdjuster(
    planned: PlannedDraft,
    { keyField }: SendRequest,
    isRepeat: boolean,
  ): (text: MessageText) => MessageText {
    const { draft } = planned;
    const { topic } = draft;
    const renewed = draft.copies > 1 || isRepeat ? listNewIds(draft) : [];
    const turns = [undefined, ...spreadCopies(draft, this.#getTraffic(draft)?.models ?? [])];
    this.counters.refresh();
    let count = 0;
    const takeValue = (places: readonly PlacedId[]): string => {
      let value = getIdValue(places);
      if (count > 0) value = this.counters.createNext(topic, places, []);
      else if (isRepeat || this.#isUsed(topic, places)) value = this.#createNext(planned, places);
      this.counters.markUsed(topic, places, value);
      return value;
    };
    return (shown) => {
      const changes = renewed.flatMap((places) => changeId(places, takeValue(places)));
      let copy = writePlaces(turns[count++ % turns.length]?.(shown) ?? shown, changes);
      // A template can give the key and its field different texts.
      if (keyField !== undefined && isTemplate(draft.key)) {
        const fields = listValueFields({ value: Buffer.from(copy.value ?? '') });
        copy = { ...copy, key: readKey(fields, keyField) ?? copy.key };
      }
      // Keep must not combine another message's reference with the data of the form.
      this.#lastSent.set(topic, turns.length > 1 ? writePlaces(shown, changes) : copy);
      return copy;
    };
  }

  /** Skips references and typed IDs, because the form must not continue their counters. */
  markUsed({ draft }: PlannedDraft): void {
    this.counters.refresh();
    for (const places of groupIds(
      listUneditedIds(draft).filter(({ mode, isUsed }) => mode !== 'existing' && !isUsed),
    ))
      this.counters.markUsed(draft.topic, places, getIdValue(places));
  }

  /** Posts the next IDs of the form. Call it before posting a send's result, which enables Publish again. */
  postNext(planned: PlannedDraft): void {
    const changes = this.#listChanges(planned);
    if (changes.length > 0) this.#deps.post({ type: 'nextIds', topic: planned.draft.topic, changes });
  }

  /** Returns the names of the IDs that every send of a saved message would repeat. */
  listConstant(draft: Draft): readonly string[] {
    const ids = [...this.#find(draft, this.#getTraffic(draft)), ...listUneditedIds(draft)];
    return [...new Set(ids.filter(isRenewed).map(({ name }) => name))];
  }

  #find(draft: Draft, traffic: RecentTraffic | undefined): readonly PlacedId[] {
    const found: PlacedId[] = [];
    const ids = findEditableIds(draft, traffic ?? { topic: draft.topic, peers: [], all: [] });
    for (const [group, { places, isNew, isUndecided }] of ids.entries()) {
      const choice = loadIdChoice(this.#deps.workspaceState, getScope(draft, traffic), places);
      let mode: PlacedId['mode'] = traffic === undefined ? 'same' : 'existing';
      if (choice ?? (isNew && isRenewable(getIdValue(places)))) mode = 'new';
      const state = isUndecided && choice === undefined ? { group, mode, isUndecided } : { group, mode };
      // References must leave room for the new IDs.
      const maxPlaces = draftLimits.suggestedIds / (mode === 'new' ? 1 : 2);
      if (found.length + places.length <= maxPlaces)
        found.push(...places.map((place) => ({ ...place, ...state })));
    }
    return found;
  }

  #listChanges(planned: PlannedDraft): readonly IdChange[] {
    this.counters.refresh();
    return listNewIds(planned.draft)
      .filter((places) => this.#isUsed(planned.draft.topic, places))
      .flatMap((places) => changeId(places, this.#createNext(planned, places)));
  }

  #isUsed(topic: string, places: readonly PlacedId[]): boolean {
    return places.some(({ isUsed }) => isUsed) || this.counters.isUsed(topic, places);
  }

  #createNext(planned: PlannedDraft, places: readonly PlacedId[]): string {
    const { topic } = planned.draft;
    const recent = this.#deps.getShape(topic)?.traffic?.all ?? [];
    const recentIds = listRecentValues(places, recent);
    const next = this.counters.createNext(topic, places, recentIds);
    if (recentIds.length === 0) return next;
    return raiseId(
      next,
      places,
      planned,
      this.counters.listLastIds(topic, places),
      this.#deps.getPayloads(topic),
      recent,
    );
  }

  /** Returns the recent messages that have the draft's type. */
  #getTraffic(draft: Draft): RecentTraffic | undefined {
    const shape = this.#deps.getShape(draft.topic);
    if (!shape?.types?.length) return shape?.traffic;
    // Among the types with the same fields, the first one wins.
    const suggested = shape.types.filter(({ name }) => name === this.#suggested?.typeName);
    const headers = draft.headers.map(({ key, value }) => ({ key, value: Buffer.from(value) }));
    return findOwnType({ value: Buffer.from(draft.value), headers }, [...suggested, ...shape.types])?.shape
      .traffic;
  }
}

function listNewIds(draft: Draft): readonly (readonly PlacedId[])[] {
  return groupIds(listUneditedIds(draft).filter(isRenewed));
}

function getScope({ topic }: Draft, traffic: RecentTraffic | undefined): string {
  return `${topic} ${traffic?.typeName ?? ''}`;
}
