/**
 * Suggests a message for the topic of the Publish form, and warns if the form's message differs from the
 * topic's recent messages or from the types in the code.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Disposable } from '../../../base/disposable.ts';
import { loadTopicShape } from '../../../client/formats/loadTopicShape.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import { isTemplate, planProducerText } from '../../../formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../formats/kafkaFile/render.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import { checkMessage } from '../../../formats/messages/shape/checkMessage.ts';
import { withoutGeneratedKey } from '../../../formats/messages/shape/compareShape.ts';
import { createTypeSample } from '../../../formats/messages/shape/createTypeSample.ts';
import type {
  CodeLocation,
  DeclaredPayload,
  TopicPayloads,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { raiseExampleCounters } from '../../../formats/messages/shape/raiseExampleCounters.ts';
import { listShapes, type TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { withEncoders } from '../../../services/run/planEncoders.ts';
import type { DashboardFrame, SessionConnection } from '../viewSession.ts';
import type { AdvisorDependencies } from './advisorDependencies.ts';
import { AdvisorEncoders, type EncoderFrame } from './advisorEncoders.ts';
import type { CompletionSources } from './completeValue.ts';
import { DraftIds } from './draftIds.ts';
import { isSlowScan } from './isSlowScan.ts';
import { listCopyNotes } from './listCopyNotes.ts';
import { localizeWarning } from './localizeWarning.ts';
import { OffsetWatch } from './offsetWatch.ts';
import { PublishedValues } from './publishedValues.ts';
import type { DraftWarning } from './publishProtocol.ts';
import type { Draft } from './publishRequests.ts';
import {
  listTypeChoices,
  type SourcedSuggestion,
  suggestFromMessages,
  suggestFromSaved,
  suggestWithoutMessages,
  toDraft,
} from './suggestDraft.ts';

/** A draft that is ready to be rendered. Its plan has the encoders of its schemas. */
export interface PlannedDraft {
  readonly draft: Draft;
  readonly plan: ProducerPlan;
  readonly functions: TemplateFunctions | undefined;
}

type Frame = EncoderFrame & Pick<DashboardFrame, 'post'>;

interface SuggestionRequest {
  readonly topic: string;
  readonly listener: CodeLocation | undefined;
  readonly typeName: string | undefined;
}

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
      plan: (draft) => this.#plan(draft),
      planText: (draft) => this.#planText(draft),
    });
  }

  /** Reads the topic and the code again, and posts a suggestion. It also works without a cluster. */
  async suggest(topic: string, listener?: CodeLocation, typeName?: string): Promise<void> {
    const { connection } = this.#frame;
    const count = ++this.#suggestCount;
    const isLatest = (): boolean => count === this.#suggestCount;
    this.#encoders.clear();
    const found = this.#findPayloads(topic, listener);
    const shape = connection && (await this.#loadShape(connection, topic));
    if (!isLatest()) return;
    this.#sample = connection && { connection, topic, shape };
    const request = { topic, listener, typeName };
    const post = async (code: TopicPayloads | undefined): Promise<void> => {
      const { origin, noted, ...suggestion } = await this.#createSuggestion(request, shape, code);
      const isSaved = code?.saved?.some(({ text }) => text.value === suggestion.fields.value);
      const { fields: sampleFields, differences } = isSaved
        ? { fields: suggestion.fields, differences: [] }
        : await this.#checkSample(topic, suggestion.fields, noted);
      // This loads no schema, because the registry may not be running yet.
      const planned = isSaved ? undefined : await this.#planText(toDraft(topic, sampleFields));
      if (!isLatest()) return;
      if (connection !== this.#frame.connection) return await this.suggest(topic, listener, typeName);
      const { fields, ids } = this.ids.renewSample(sampleFields, planned);
      this.#suggested = {
        ...request,
        origin,
        saved: code?.saved,
        count,
        fields,
        noted,
        differences,
      };
      const { l10n } = this.#deps.formSchemas;
      const searchNotes = code?.searchNotes?.map(({ template, values }) => l10n.t(template, ...values)) ?? [];
      const copyNotes = [
        ...(suggestion.copyNotes ?? []),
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
    const planned = await this.#plan(draft);
    const warnings = planned ? this.findWarnings(planned) : [];
    this.#frame.post({ type: 'draftWarnings', id, warnings, ...(planned && this.ids.check(planned)) });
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
    return await loadTopicShape(service, topic, decoder, {
      avoidsFailed: true,
      listUsedIds: (place) => this.ids.counters.listLastIds(topic, place),
      includesOwn: this.#deps.isExampleTopic(topic),
    });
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

  async #createSuggestion(
    { topic, listener, typeName }: SuggestionRequest,
    topicShape: TopicShape | undefined,
    found: TopicPayloads | undefined,
  ): Promise<SourcedSuggestion & { readonly noted: readonly DeclaredPayload[] }> {
    const { l10n } = this.#deps.formSchemas;
    const selected = createTypeSample(topic, found, topicShape, {
      now: this.#frame.now(),
      preferred: listener,
      typeName,
    });
    const choices = {
      types: listTypeChoices(selected.types, l10n),
      typeName: selected.type?.name,
      noted: selected.noted,
    };
    if (selected.origin === 'user')
      return {
        ...suggestFromSaved(selected.saved, selected.label, l10n),
        keyField: topicShape?.keyField,
        isTestMessage: selected.saved.keptFolder !== undefined && selected.saved.label !== '',
        ...choices,
      };
    const shape = selected.origin === 'traffic' ? selected.shape : topicShape;
    const loadDefault = async (side: RecordSide) => {
      if (shape !== undefined && !shape.example[`${side}Schema`]) return undefined;
      return await this.#encoders.loadDefault(topic, side);
    };
    const [key, value] = await Promise.all([loadDefault('key'), loadDefault('value')]);
    if (selected.origin === 'code') {
      const suggestion = suggestWithoutMessages({ key, value }, selected.sample, found?.serializers, l10n);
      // A schema replaces the sample's value and its notes.
      const noted = value === undefined ? selected.noted : [];
      return { ...this.#publishedValues.updateLabel(topic, suggestion, l10n), ...choices, noted };
    }
    const notes = listCopyNotes(selected.notes, selected.shape);
    const copyNotes = notes.map(({ template, values }) => l10n.t(template, ...values));
    const { example } = raiseExampleCounters(selected.shape, {
      listUsedIds: (place) => this.ids.counters.listLastIds(topic, place),
      payloads: found?.payloads ?? [],
      encoders: { key, value },
    });
    const raised = { ...selected.shape, example };
    return { ...suggestFromMessages(raised, { key, value }, l10n), copyNotes, ...choices };
  }

  async #planText(draft: Draft): Promise<PlannedDraft | undefined> {
    const functions = hasTemplates(draft) ? await this.#deps.loadTemplates() : undefined;
    const planned = planProducerText(draft, functions);
    return 'plan' in planned ? { draft, plan: planned.plan, functions } : undefined;
  }

  async #plan(draft: Draft): Promise<PlannedDraft | undefined> {
    const planned = await this.#planText(draft);
    if (planned === undefined) return undefined;
    const loaded = await withEncoders(planned.plan, (request) => this.#encoders.load(request));
    return 'plan' in loaded ? { ...planned, plan: loaded.plan } : undefined;
  }
}

export function hasTemplates({ key, value, headers }: Draft): boolean {
  return [key, value, ...headers.map((header) => header.value)].some(isTemplate);
}
