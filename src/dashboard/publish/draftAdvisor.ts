/**
 * Samples the topic of the Publish form. It suggests a message that resembles the recent ones, and warns if
 * the form's message differs from them.
 */
import { isDeepStrictEqual } from 'node:util';
import { loadTopicShape } from '../../client/formats/loadTopicShape.ts';
import type { RecordDecoder } from '../../client/formats/recordDecoder.ts';
import type { EncoderRequest, LoadedEncoder } from '../../client/schemas/encoder.ts';
import { RecentEncoders } from '../../client/schemas/recentEncoders.ts';
import type { ProducerPlan } from '../../kafkaFile/plan.ts';
import { isTemplate, type ProducerText, planProducerText } from '../../kafkaFile/producerText.ts';
import { renderRecord } from '../../kafkaFile/render.ts';
import type { TemplateFunctions } from '../../kafkaFile/template.ts';
import { compareShape, type ShapeWarning } from '../../messages/shape/compareShape.ts';
import type { TopicShape } from '../../messages/shape/topicShape.ts';
import { withEncoders } from '../../run/planEncoders.ts';
import { parseSchemaOrigin } from '../../schema/origin.ts';
import type { RecordSide } from '../../schema/wire.ts';
import type { DashboardFrame, SessionConnection } from '../viewSession.ts';
import type { FormSchemas } from './draftSchemas.ts';
import type { DraftSuggestion, DraftWarning } from './publishProtocol.ts';
import type { Draft } from './publishRequests.ts';
import { type ConfiguredSerializers, suggestFromConfiguration, suggestFromMessages } from './suggestDraft.ts';

export interface AdvisorDependencies {
  readonly formSchemas: FormSchemas;
  /** Creates a decoder that detects formats. Never rejects. */
  createDecoder(topic: string): Promise<{ readonly decoder: RecordDecoder }>;
  /** Loads the template functions when a record first needs them. */
  loadTemplates(): Promise<TemplateFunctions>;
  findSerializers(topic: string): Promise<ConfiguredSerializers | undefined>;
}

/** A draft that is ready to be rendered. Its plan has the encoders of its schemas. */
export interface PlannedDraft {
  readonly draft: Draft;
  readonly plan: ProducerPlan;
  readonly functions: TemplateFunctions | undefined;
}

type Frame = Pick<DashboardFrame, 'connection' | 'post' | 'now'>;

export class DraftAdvisor {
  readonly #frame: Frame;
  readonly #deps: AdvisorDependencies;
  readonly #encoderCache = new RecentEncoders();
  #sample: { connection: SessionConnection; topic: string; shape: TopicShape | undefined } | undefined;
  /** Identifies the latest `suggest` call. Results of earlier calls are discarded. */
  #suggestCount = 0;

  constructor(frame: Frame, dependencies: AdvisorDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  /** Samples the topic again, and posts a suggestion with fresh IDs. */
  async suggest(topic: string): Promise<void> {
    const { connection } = this.#frame;
    if (connection === undefined) return;
    const count = ++this.#suggestCount;
    const isLatest = (): boolean => count === this.#suggestCount && connection === this.#frame.connection;
    this.#encoderCache.clear();
    const { decoder } = await this.#deps.createDecoder(topic);
    const shape = await loadTopicShape(connection.service, topic, decoder);
    if (!isLatest()) return;
    this.#sample = { connection, topic, shape };
    const suggestion = await this.#createSuggestion(topic, shape);
    if (isLatest()) this.#frame.post({ type: 'suggestion', topic, suggestion });
  }

  /** Posts the warnings for a draft. An invalid draft has none, because publishing reports its errors. */
  async check(id: number, draft: Draft): Promise<void> {
    const planned = this.#getShape(draft.topic) && (await this.#plan(draft));
    this.#frame.post({ type: 'draftWarnings', id, warnings: planned ? this.findWarnings(planned) : [] });
  }

  /** Compares a draft with the last sample. It sends no request, so it never delays publishing. */
  findWarnings({ draft, plan, functions }: PlannedDraft): readonly DraftWarning[] {
    const shape = this.#getShape(draft.topic);
    if (shape === undefined) return [];
    const rendered = renderRecord(plan, 0, this.#frame.now(), functions);
    if ('problem' in rendered) return [];
    return compareShape(rendered.value, shape).map((warning) => this.#localize(warning, draft));
  }

  #getShape(topic: string): TopicShape | undefined {
    const sample = this.#sample;
    return sample?.topic === topic && sample.connection === this.#frame.connection ? sample.shape : undefined;
  }

  async #createSuggestion(topic: string, shape: TopicShape | undefined): Promise<DraftSuggestion | null> {
    const { l10n } = this.#deps.formSchemas;
    const loadDefault = async (side: RecordSide) => {
      if (shape !== undefined && !shape.example[`${side}Schema`]) return undefined;
      const origin = parseSchemaOrigin('');
      const loaded = await this.#loadEncoder({ topic, side, origin, kind: undefined, message: undefined });
      return loaded.failure ? undefined : loaded.encoder;
    };
    const [key, value] = await Promise.all([loadDefault('key'), loadDefault('value')]);
    return shape === undefined
      ? suggestFromConfiguration({ key, value }, await this.#deps.findSerializers(topic), l10n)
      : suggestFromMessages(shape, { key, value }, l10n);
  }

  async #plan(draft: Draft): Promise<PlannedDraft | undefined> {
    const functions = hasTemplates(draft) ? await this.#deps.loadTemplates() : undefined;
    const planned = planProducerText(draft, functions);
    if (!('plan' in planned)) return undefined;
    const loaded = await withEncoders(planned.plan, (request) => this.#loadEncoder(request));
    return 'plan' in loaded ? { draft, plan: loaded.plan, functions } : undefined;
  }

  #loadEncoder(request: EncoderRequest): Promise<LoadedEncoder> {
    const registry = this.#frame.connection?.registry;
    return this.#encoderCache.get([request, registry?.url], this.#frame.now(), () =>
      this.#deps.formSchemas.load(request, registry),
    );
  }

  #localize({ field, template, values, fix }: ShapeWarning, draft: Draft): DraftWarning {
    const { l10n } = this.#deps.formSchemas;
    return {
      field,
      message: l10n.t(template, ...values),
      fix: fix
        ? { label: l10n.t(fix.template, ...fix.values), change: findChange(draft, fix.apply(draft)) }
        : null,
    };
  }
}

export function hasTemplates({ key, value, headers }: Draft): boolean {
  return [key, value, ...headers.map((header) => header.value)].some(isTemplate);
}

/** A removed schema becomes an empty string, because messages to the webview omit undefined properties. */
function findChange(before: ProducerText, after: ProducerText): Partial<Draft> {
  const names = Object.keys(after) as (keyof ProducerText)[];
  const changed = names.filter((name) => !isDeepStrictEqual(before[name] ?? '', after[name] ?? ''));
  return Object.fromEntries(changed.map((name) => [name, after[name] ?? '']));
}
