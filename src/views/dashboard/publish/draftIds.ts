/** Provides the IDs that the form shows: those of a suggestion, the next ones after a send, and kept ones. */
import { isTemplate } from '../../../formats/kafkaFile/producerText.ts';
import type { TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import type { DashboardHost } from '../host/dashboardHost.ts';
import type { DashboardFrame } from '../viewSession.ts';
import {
  CopyVariation,
  type GetPayloads,
  listOwnIds,
  listReferenceIds,
  listSuggestedIds,
  type Original,
  type Variation,
  withKeyFromField,
} from './copyVariation.ts';
import type { IdCounters } from './idCounters.ts';
import type { IdCheck, MessageFields } from './publishProtocol.ts';
import type { Draft, PlacedId, PublishRequest, SendRequest } from './publishRequests.ts';
import { replaceIds } from './replaceIds.ts';
import { SentIds } from './sentIds.ts';

interface Dependencies extends Pick<DashboardFrame, 'post'> {
  readonly workspaceState: DashboardHost['state'];
  readonly getPayloads: GetPayloads;
  getShape(topic: string): TopicShape | undefined;
  /** Also loads the schemas. Returns undefined if one is unavailable. */
  plan(draft: Draft): Promise<Original | undefined>;
  planText(draft: Draft): Promise<Original | undefined>;
}

export class DraftIds {
  readonly counters: IdCounters;
  readonly #deps: Dependencies;
  readonly #variation: CopyVariation;
  readonly #sentIds = new SentIds();

  constructor(dependencies: Dependencies) {
    this.#deps = dependencies;
    this.#variation = new CopyVariation(dependencies.workspaceState, dependencies.getPayloads);
    this.counters = this.#variation.counters;
  }

  async handle(request: Extract<PublishRequest, { readonly type: 'keepIds' | 'renewIds' }>): Promise<void> {
    if (request.type === 'keepIds') {
      const draft = this.#sentIds.copyInto(request.draft, request.ids);
      return this.#deps.post({ type: 'keptIds', id: request.id, draft });
    }
    const planned = (await this.#deps.plan(request.draft)) ?? (await this.#deps.planText(request.draft));
    if (planned !== undefined) this.postNext(planned, 'all');
  }

  check(planned: Original): IdCheck {
    const shape = this.#getShape(planned);
    const ownIds = listOwnIds(planned, shape);
    return {
      variedIds: this.#variation.plan(planned, shape)?.ids ?? [],
      ownIds,
      referenceIds: listReferenceIds(planned, shape, ownIds),
      idChanges: this.#variation.listChanges(planned, shape, 'used'),
    };
  }

  /** Returns the function that sets the IDs and the key of each copy. A single message retains its IDs. */
  createAdjuster(
    planned: Original,
    { varies, keyField }: SendRequest,
    isRepeat: boolean,
  ): Variation['apply'] {
    const { topic, key, copies } = planned.draft;
    const renewsIds = varies && (copies > 1 || isRepeat);
    const start = isRepeat ? 'next' : 'shown';
    const variation = renewsIds ? this.#variation.plan(planned, this.#getShape(planned), start) : undefined;
    const templateField = isTemplate(key) ? keyField : undefined;
    return (text) =>
      this.#sentIds.record(topic, withKeyFromField(variation?.apply(text) ?? text, templateField));
  }

  markUsed(planned: Original): void {
    this.#variation.advanceCounters(planned, this.#getShape(planned));
  }

  /** Posts the next IDs of the form. Call it before posting a send's result, which enables Publish again. */
  postNext(planned: Original, scope: 'all' | 'used' = 'used'): void {
    const changes = this.#variation.listChanges(planned, this.#getShape(planned), scope);
    if (changes.length > 0) this.#deps.post({ type: 'nextIds', topic: planned.draft.topic, changes });
  }

  /** Returns the names of the IDs that every send of a saved message would repeat. */
  async listConstant(draft: Draft): Promise<readonly string[]> {
    const planned = await this.#deps.planText(draft);
    if (planned === undefined) return [];
    const shape = this.#getShape(planned);
    const ids = [...listOwnIds(planned, shape), ...this.#variation.listChanges(planned, shape, 'all')];
    return [...new Set(ids.map(({ name }) => name))];
  }

  /** A sample from the code has constant IDs, and a send can use the IDs of any sample while it loads. */
  renewSample(
    fields: Partial<MessageFields>,
    planned: Original | undefined,
  ): { readonly fields: Partial<MessageFields>; readonly ids: readonly PlacedId[] } {
    if (planned === undefined) return { fields, ids: [] };
    const shape = this.#getShape(planned);
    const draft = { ...planned.draft, suggestedIds: listSuggestedIds(planned, shape) };
    const changes = this.#variation.listChanges({ ...planned, draft }, shape, 'used');
    const { key, value, headers, suggestedIds = [] } = replaceIds(draft, changes);
    return { fields: { ...fields, key, value, headers }, ids: suggestedIds };
  }

  #getShape({ draft }: Original): TopicShape | undefined {
    return this.#deps.getShape(draft.topic);
  }
}
