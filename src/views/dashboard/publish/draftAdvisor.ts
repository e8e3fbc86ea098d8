/**
 * Suggests a message for the topic of the Publish form, and warns if the form's message differs from the
 * topic's recent messages or from the types in the code.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Disposable } from '../../../base/async/disposable.ts';
import { loadTopicShape } from '../../../client/formats/loadTopicShape.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import { isTemplate, planProducerText } from '../../../formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../formats/kafkaFile/render.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import { checkMessage } from '../../../formats/messages/shape/checkMessage.ts';
import { withoutGeneratedKey } from '../../../formats/messages/shape/compareShape.ts';
import type {
  CodeLocation,
  DeclaredPayload,
  TopicPayloads,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { describeDuplicateIds } from '../../../formats/messages/shape/describeIds.ts';
import { listShapes, type TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import { type EncoderChooser, withEncoders } from '../../../services/run/planEncoders.ts';
import type { DashboardFrame, SessionConnection } from '../viewSession.ts';
import type { AdvisorDependencies } from './advisorDependencies.ts';
import { AdvisorEncoders, type EncoderFrame } from './advisorEncoders.ts';
import type { CompletionSources } from './completeValue.ts';
import { type CopySource, createSuggestion, type SuggestionRequest } from './createSuggestion.ts';
import { DraftIds } from './draftIds.ts';
import { isSlowScan } from './isSlowScan.ts';
import { localizeWarning } from './localizeWarning.ts';
import { OffsetWatch } from './offsetWatch.ts';
import { PublishedValues } from './publishedValues.ts';
import type { DraftWarning } from './publishProtocol.ts';
import type { Draft } from './publishRequests.ts';
import { type SourcedSuggestion, toDraft } from './suggestDraft.ts';

/** A draft that is ready to be rendered. Its plan has the encoders of its schemas. */
export interface PlannedDraft {
  readonly draft: Draft;
  readonly plan: ProducerPlan;
  readonly functions: TemplateFunctions | undefined;
}

type Frame = EncoderFrame & Pick<DashboardFrame, 'post'>;

export class DraftAdvisor {
  readonly #frame: Frame;
  readonly #deps: AdvisorDependencies;
  readonly #encoders: AdvisorEncoders;
  readonly ids: DraftIds;
  #sample: { connection: SessionConnection; topic: string; shape: TopicShape | undefined } | undefined;
  /** The types in the code do not depend on the connection. `loaded` resolves when `payloads` is set. */
  #declared: { topic: string; payloads: readonly DeclaredPayload[]; loaded: Promise<unknown> } | undefined;
  #suggested:
    | (SuggestionRequest & {
        origin: SourcedSuggestion['origin'];
        saved: TopicPayloads['saved'];
        count: number;
        copied: CopySource | undefined;
        fields: SourcedSuggestion['fields'];
        noted: readonly DeclaredPayload[];
        /** The warnings that the suggestion's notes already contain. */
        differences: readonly string[];
      })
    | undefined;
  readonly #publishedValues = new PublishedValues();
  /** Identifies the latest `suggest` call. Results of earlier calls are discarded. */
  #suggestCount = 0;
  #codeSubscription: Disposable | undefined;
  /** Reading the blocks can start a scan, whose change event must not start the next read. */
  #isReadingSaved = false;
  readonly #offsetWatch = new OffsetWatch();

  constructor(frame: Frame, dependencies: AdvisorDependencies) {
    this.#frame = frame;
    this.#encoders = new AdvisorEncoders(frame, dependencies);
    this.#deps = dependencies;
    this.ids = new DraftIds({
      workspaceState: dependencies.workspaceState,
      post: (update) => frame.post(update),
      getShape: (topic) => this.#getShape(topic),
      getPayloads: (topic) => this.#getPayloads(topic),
    });
  }

  /** Reads the topic and the code again, and posts a suggestion. It also works without a cluster. */
  async suggest(
    topic: string,
    listener?: CodeLocation,
    typeName?: string,
    retainsSource = false,
  ): Promise<void> {
    const { connection } = this.#frame;
    const isCurrent = this.#suggested?.topic === topic && this.#getShape(topic) !== undefined;
    const previous = retainsSource && isCurrent ? this.#suggested?.copied : undefined;
    const count = ++this.#suggestCount;
    const isLatest = (): boolean => count === this.#suggestCount;
    this.#encoders.clear();
    const found = this.#findPayloads(topic, listener);
    const shape = connection && (await this.#loadShape(connection, topic));
    if (!isLatest()) return;
    this.#sample = connection && { connection, topic, shape };
    const request = { topic, listener, typeName };
    const post = async (code: TopicPayloads | undefined): Promise<void> => {
      const { l10n } = this.#deps.formSchemas;
      const { origin, noted, copied, ...suggestion } = await createSuggestion(request, {
        topicShape: shape,
        found: code,
        previous,
        encoders: this.#encoders,
        publishedValues: this.#publishedValues,
        now: this.#frame.now(),
        l10n,
      });
      const isSaved =
        copied === undefined && code?.saved?.some(({ text }) => text.value === suggestion.fields.value);
      const { fields: sampleFields, differences } = isSaved
        ? { fields: suggestion.fields, differences: [] }
        : await this.#checkSample(topic, suggestion.fields, noted);
      // This loads no schema, because the registry may not be running yet.
      const planned = isSaved ? undefined : await this.#planText(toDraft(topic, sampleFields));
      if (!isLatest()) return;
      if (connection !== this.#frame.connection) return await this.suggest(topic, listener, typeName);
      const { fields, ids, notes } = this.#renewSample(sampleFields, planned, copied);
      this.#suggested = {
        ...request,
        origin,
        saved: code?.saved,
        count,
        copied,
        fields,
        noted,
        differences,
      };
      const searchNotes = code?.searchNotes?.map(({ template, values }) => l10n.t(template, ...values)) ?? [];
      const copyNotes = [
        ...notes.map(({ template, values }) => l10n.t(template, ...values)),
        ...differences.map((text) => l10n.t('In the suggestion: {0}', text)),
      ];
      this.#frame.post({
        type: 'suggestion',
        topic,
        suggestion: {
          ...suggestion,
          notes: [...suggestion.notes, ...searchNotes],
          fields,
          ids,
          copyNotes,
          canOpen: origin !== undefined,
        },
      });
    };
    const needsCode = shape === undefined || listener !== undefined || typeName !== undefined;
    if (!needsCode && this.#suggested?.topic !== topic && (await isSlowScan(found))) await post(undefined);
    await post(await found);
  }

  /** Suggests again when the application publishes the topic's first messages, or registers its schema. */
  async followTopic(onNewSchema?: () => Promise<void>): Promise<void> {
    const { connection } = this.#frame;
    if (connection === undefined || this.#suggested === undefined) return;
    const { topic, listener, typeName, count } = this.#suggested;
    if (count !== this.#suggestCount) return;
    await this.#encoders.poll(async () => {
      await onNewSchema?.();
      if (count === this.#suggestCount) await this.suggest(topic, listener, typeName);
    });
    if (count !== this.#suggestCount || this.#getShape(topic) !== undefined) return;
    await this.#offsetWatch.poll(connection.service, topic, async () => {
      const shape = await this.#loadShape(connection, topic);
      if (shape !== undefined && count === this.#suggestCount) await this.suggest(topic, listener, typeName);
    });
  }

  /** While it is enabled, a change of the topic's PRODUCER blocks causes a new suggestion. */
  watchSaved(isEnabled: boolean): void {
    this.#codeSubscription?.dispose();
    if (!isEnabled) return;
    this.#codeSubscription = this.#deps.flowCode.onDidChange(() => {
      if (!this.#isReadingSaved) void this.refreshSaved();
    });
  }

  /** Returns the PRODUCER blocks of the last suggestion. */
  listSaved(topic: string): TopicPayloads['saved'] {
    return this.#suggested?.topic === topic ? this.#suggested.saved : [];
  }

  /**
   * Returns the current blocks. `listSaved` can still have older ones, if another suggestion is loading.
   * @param isOutdated If true, the suggestion is replaced even if the blocks cannot be read.
   */
  async refreshSaved(isOutdated = false): Promise<TopicPayloads['saved']> {
    if (this.#suggested === undefined) return undefined;
    const { topic, listener, typeName, saved = [], count } = this.#suggested;
    this.#isReadingSaved = true;
    const found = await this.#deps.findPayloads(topic, listener);
    this.#isReadingSaved = false;
    if ((found === undefined && !isOutdated) || count !== this.#suggestCount) return found?.saved;
    if (!isDeepStrictEqual(found?.saved ?? [], saved)) await this.suggest(topic, listener, typeName);
    return found?.saved;
  }

  /** Shows the messages, the schema or the class from which the last suggestion came. */
  async openSource(): Promise<void> {
    if (this.#suggested?.origin === undefined) return;
    const { topic, origin } = this.#suggested;
    if (origin === 'messages') this.#frame.post({ type: 'show', view: 'messages', topic });
    else if ('schema' in origin) await this.#deps.formSchemas.open(origin.schema);
    else await this.#deps.openCode(origin.code);
  }

  /** Posts the warnings for a draft. An invalid draft has none, because publishing reports its errors. */
  async check(id: number, draft: Draft): Promise<void> {
    await this.#declared?.loaded;
    const planned = await this.#plan(draft, (topic, side) => this.#encoders.choose(topic, side));
    const warnings = planned ? this.findWarnings(planned) : [];
    this.#frame.post({ type: 'draftWarnings', id, warnings, ...(planned && this.ids.check(planned)) });
  }

  /** @param chosenGroup the ID whose mode the user has selected */
  async renewIds(draft: Draft, chosenGroup: number | undefined): Promise<void> {
    const planned = (await this.#plan(draft)) ?? (await this.#planText(draft));
    if (planned !== undefined) this.ids.postNext(planned);
    if (chosenGroup === undefined) return;
    await this.ids.applyChoice(draft, chosenGroup);
    // Reset to suggestion must not undo the choice.
    const { topic, listener, typeName, count } = this.#suggested ?? {};
    if (topic === draft.topic && count === this.#suggestCount)
      await this.suggest(topic, listener, typeName, true);
  }

  /** Records the value and the IDs of a published draft, because `suggest` skips Eddy's own messages. */
  recordPublished(planned: PlannedDraft): void {
    this.#publishedValues.add(planned.draft);
    this.ids.markUsed(planned);
  }

  /** Returns the types and the messages that `suggest` has read, and the last published draft. */
  getKnownValues(topic: string): Pick<CompletionSources, 'types' | 'samples'> {
    const suggested = this.#suggested?.topic === topic ? this.#suggested : undefined;
    const messages = [
      suggested?.fields,
      { value: this.#publishedValues.get(topic) },
      ...listShapes(this.#getShape(topic)).map(({ example }) => example),
      ...(suggested?.saved ?? []).map(({ text }) => text),
    ];
    return {
      types: this.#getPayloads(topic).flatMap(({ value }) => value ?? []),
      samples: messages.flatMap((message) => message?.value ?? []),
    };
  }

  /** Compares a draft with what `suggest` has read. It sends no request, so it never delays publishing. */
  findWarnings(planned: PlannedDraft): readonly DraftWarning[] {
    if (this.#suggested === undefined || !this.#isSuggested(planned.draft)) return this.#compare(planned, []);
    const { noted, differences } = this.#suggested;
    return this.#compare(planned, noted).filter(({ message }) => !differences.includes(message));
  }

  /**
   * Gives a sample the formats of the traffic, and returns the remaining differences. If the code and the
   * traffic disagree, no sample satisfies both, which is not a mistake of the user.
   */
  async #checkSample(
    topic: string,
    fields: SourcedSuggestion['fields'],
    noted: readonly DeclaredPayload[],
  ): Promise<{ readonly fields: SourcedSuggestion['fields']; readonly differences: readonly string[] }> {
    const draft = toDraft(topic, fields);
    const planned = this.#hasModel(topic) ? await this.#plan(draft) : undefined;
    const warnings = planned ? this.#compare(planned, noted) : [];
    const formatChanges = warnings
      .flatMap(({ fix }) => fix?.change ?? [])
      .filter((change) => 'keyFormat' in change || 'valueFormat' in change);
    const fixedFields: SourcedSuggestion['fields'] = Object.assign({}, fields, ...formatChanges);
    const fixed = formatChanges.length > 0 ? await this.#plan({ ...draft, ...fixedFields }) : undefined;
    if (fixed === undefined || 'problem' in renderRecord(fixed.plan, 0, this.#frame.now(), fixed.functions))
      return { fields, differences: warnings.map(({ message }) => message) };
    return { fields: fixedFields, differences: this.#compare(fixed, noted).map(({ message }) => message) };
  }

  #renewSample(
    fields: SourcedSuggestion['fields'],
    planned: PlannedDraft | undefined,
    copied: CopySource | undefined,
  ) {
    const { shape, encoders = {}, notes = [] } = copied ?? {};
    if (planned === undefined) return { fields, ids: [], notes };
    const plan = { ...planned.plan, encoders };
    const {
      key,
      value,
      headers,
      suggestedIds: ids = [],
    } = this.ids.suggest({ ...planned, plan }, shape?.traffic);
    const duplicateNotes = describeDuplicateIds(shape?.ids ?? [], ({ places }) =>
      ids.some(({ mode, name }) => mode === 'new' && name === places[0]?.name),
    );
    return { fields: { ...fields, key, value, headers }, ids, notes: [...notes, ...duplicateNotes] };
  }

  #compare(
    { draft, plan, functions }: PlannedDraft,
    noted: readonly DeclaredPayload[],
  ): readonly DraftWarning[] {
    const { topic } = draft;
    if (!this.#hasModel(topic)) return [];
    const rendered = renderRecord(plan, 0, this.#frame.now(), functions);
    if ('problem' in rendered) return [];
    const warnings = checkMessage(rendered.value, this.#getShape(topic), this.#getPayloads(topic), noted);
    const { l10n } = this.#deps.formSchemas;
    return warnings.map((warning) => localizeWarning(withoutGeneratedKey(warning, draft.value), draft, l10n));
  }

  /** The notes describe only the unchanged suggestion. After an edit, every listener can cause a warning. */
  #isSuggested(draft: Draft): boolean {
    const printContent = ({ key, value, headers = [] }: SourcedSuggestion['fields']): string =>
      JSON.stringify([
        key,
        value,
        headers.flatMap((header) => (header.key ? [header.key, header.value] : [])),
      ]);
    return printContent(draft) === printContent(this.#suggested?.fields ?? {});
  }

  #hasModel(topic: string): boolean {
    return this.#getShape(topic) !== undefined || this.#getPayloads(topic).length > 0;
  }

  #getShape(topic: string): TopicShape | undefined {
    const sample = this.#sample;
    return sample?.topic === topic && sample.connection === this.#frame.connection ? sample.shape : undefined;
  }

  #getPayloads(topic: string): readonly DeclaredPayload[] {
    return this.#declared?.topic === topic ? this.#declared.payloads : [];
  }

  async #loadShape({ service }: SessionConnection, topic: string): Promise<TopicShape | undefined> {
    const { decoder } = await this.#deps.createDecoder(topic);
    // On the example's topic, Eddy's traffic replaces the application.
    const shape = await loadTopicShape(service, topic, decoder, {
      avoidsFailed: true,
      includesOwn: this.#deps.isExampleTopic(topic),
    });
    // Messages that only the registry can decode are no model. Without a shape, the form shows the failure.
    for (const side of ['key', 'value'] as const) {
      const isUndecoded = shape?.example[`${side}Format`] === 'string(base64)';
      if (isUndecoded && (await this.#encoders.hasRegistryFailure(topic, side))) return undefined;
    }
    return shape;
  }

  /** The topic's earlier types stay in use until the new ones have been read. */
  async #findPayloads(topic: string, listener: CodeLocation | undefined): Promise<TopicPayloads | undefined> {
    const loaded = this.#deps.findPayloads(topic, listener);
    const declared = { topic, payloads: this.#getPayloads(topic), loaded };
    this.#declared = declared;
    const found = await loaded;
    declared.payloads = found?.payloads ?? [];
    return found;
  }

  async #planText(draft: Draft): Promise<PlannedDraft | undefined> {
    const functions = hasTemplates(draft) ? await this.#deps.loadTemplates() : undefined;
    const planned = planProducerText(draft, functions);
    return 'plan' in planned ? { draft, plan: planned.plan, functions } : undefined;
  }

  async #plan(draft: Draft, choose?: EncoderChooser): Promise<PlannedDraft | undefined> {
    const planned = await this.#planText(draft);
    if (planned === undefined) return undefined;
    const loaded = await withEncoders(planned.plan, (request) => this.#encoders.load(request), choose);
    return 'plan' in loaded ? { ...planned, plan: loaded.plan } : undefined;
  }
}

export function hasTemplates({ key, value, headers }: Draft): boolean {
  return [key, value, ...headers.map((header) => header.value)].some(isTemplate);
}
