/**
 * Resolves the schemas of the Publish form's key and value, validates the text of both fields, and handles
 * clicks on the form's schema buttons.
 */

import { basename } from 'node:path';
import type { Localizer } from '../../../base/localizer.ts';
import type { PayloadEncoder } from '../../../client/produce/encoding/payloadEncoders.ts';
import type { EncodedTopic, TopicEncoders } from '../../../client/produce/encoding/topicEncoders.ts';
import type { SendSettings } from '../../../client/produce/send/sendSettings.ts';
import type {
  EncoderRequest,
  LoadedEncoder,
  RegistrationHint,
  TopicEncoder,
} from '../../../client/schemas/encoder.ts';
import { RecentEncoders } from '../../../client/schemas/recentEncoders.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import { isTemplate } from '../../../formats/kafkaFile/producerText.ts';
import { schemaExampleText } from '../../../formats/kafkaFile/schemaExample.ts';
import { type SchemaFormat, writeSchemaFormat } from '../../../formats/kafkaFile/schemaFormat.ts';
import { parseSchemaFormat, tryEncoding } from '../../../formats/kafkaFile/schemaUses.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import type { OptionName } from '../../../formats/messages/remedy.ts';
import { formatNameByKind } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { acceptUnquotedKey, checkSchemaId, withEncoders } from '../../../services/run/planEncoders.ts';
import type { DashboardFrame, SessionConnection } from '../viewSession.ts';
import { type CompletionSources, completeValue } from './completeValue.ts';
import type { SchemaStatus } from './publishProtocol.ts';
import type { PublishRequest, SchemaAction, SchemaField } from './publishRequests.ts';

export interface FormSchemas {
  readonly l10n: Localizer;
  load(request: EncoderRequest, registry: RegistryService | undefined): Promise<LoadedEncoder>;
  openTopic(
    target: Pick<EncodedTopic, 'service' | 'evidence' | 'registry' | 'topic' | 'isPreview' | 'onWarning'>,
  ): Promise<TopicEncoders>;
  /** Prompts for a schema. Returns undefined if the user cancels. */
  pick(
    topic: string,
    side: RecordSide,
    registry: RegistryService | undefined,
  ): Promise<Omit<SchemaFormat, 'name'> | undefined>;
  open(encoder: TopicEncoder): Promise<void>;
  register(schema: RegistrationHint): Promise<void>;
}

type Frame = Pick<DashboardFrame, 'connection' | 'post' | 'now'>;

export class DraftSchemas {
  readonly #frame: Frame;
  readonly #deps: FormSchemas;
  readonly #loadTemplates: () => Promise<TemplateFunctions>;
  readonly #encoderCache = new RecentEncoders();
  readonly #topicCache = new RecentEncoders<TopicEncoders>();
  /**
   * The most recently checked content of the key field and of the value field. Check results for older
   * content are discarded.
   */
  readonly #latestFields = new Map<RecordSide, SchemaField>();

  constructor(frame: Frame, schemas: FormSchemas, loadTemplates: () => Promise<TemplateFunctions>) {
    this.#frame = frame;
    this.#deps = schemas;
    this.#loadTemplates = loadTemplates;
  }

  async check(field: SchemaField): Promise<void> {
    const { side, topic, format, schema } = field;
    this.#latestFields.set(side, field);
    const status = await this.#validate(field);
    if (this.#latestFields.get(side) === field)
      this.#frame.post({ type: 'schemaStatus', about: { side, topic, format, schema }, status });
  }

  /** Adds the current encoders to the plan of a draft, and refreshes the schemas that the form shows. */
  async loadForSend(
    plan: ProducerPlan,
    { service, registry }: SessionConnection,
    { evidence }: SendSettings,
  ) {
    const warnings: string[] = [];
    const onWarning = (text: string) => warnings.push(text);
    const encoders = await this.#deps.openTopic({
      service,
      evidence,
      registry,
      topic: plan.topic.text,
      onWarning,
    });
    const load = async (request: EncoderRequest) =>
      await checkSchemaId(await this.#deps.load(request, registry), request.side, encoders);
    const loaded = await withEncoders(plan, load, (_, side) => encoders.choose(side));
    if ('failure' in loaded || Object.keys(loaded.plan.encoders ?? {}).length > 0) void this.recheck();
    return 'plan' in loaded ? { ...loaded, warnings } : loaded;
  }

  /** Clears the cache and checks again, because the registry or a schema file may have changed. */
  async recheck(): Promise<void> {
    this.#encoderCache.clear();
    this.#topicCache.clear();
    await Promise.all([...this.#latestFields.values()].map((field) => this.check({ ...field })));
  }

  async complete(
    { id, field, offset }: Extract<PublishRequest, { readonly type: 'completeValue' }>,
    known: Pick<CompletionSources, 'types' | 'samples'>,
  ): Promise<void> {
    const suggestions = await completeValue(field.text ?? '', offset, {
      ...known,
      now: this.#frame.now(),
      loadTemplates: this.#loadTemplates,
      loadSchema: async () => {
        if (field.format !== '' && parseSchemaFormat(field.format, field.schema) === undefined)
          return undefined;
        return getEncoder(await this.#load(field));
      },
    });
    this.#frame.post({ type: 'valueCompletions', id, suggestions });
  }

  async runAction(action: SchemaAction, field: SchemaField): Promise<void> {
    const { topic, side } = field;
    if (action === 'retry') return await this.recheck();
    if (action === 'pick') {
      const picked = await this.#deps.pick(topic, side, this.#frame.connection?.registry);
      if (picked !== undefined)
        this.#frame.post({ type: 'schemaPicked', side, ...writeSchemaFormat(picked) });
      return await this.recheck();
    }
    const loaded = await this.#load(field);
    const encoder = getEncoder(loaded);
    if (action === 'register' && loaded?.failure?.toRegister)
      await this.#deps.register(loaded.failure.toRegister);
    if (action === 'register' || encoder === undefined) return await this.recheck();
    if (action === 'open') return await this.#deps.open(encoder);
    this.#frame.post({
      type: 'schemaExample',
      side,
      text: schemaExampleText(encoder, side, action === 'random'),
    });
  }

  /**
   * Loads the field's encoder. If the field's format uses no schema, loads the topic's schema instead, so
   * that the form can suggest it.
   */
  async #load(field: SchemaField): Promise<LoadedEncoder | undefined> {
    const { topic, side, format, schema } = field;
    const requested = parseSchemaFormat(format, schema);
    if (requested === undefined) {
      const chosen = await this.#choose(field);
      if (chosen?.conflict !== undefined)
        return { failure: { cause: 'schema', message: chosen.conflict.text } };
      return chosen?.schema && { encoder: acceptUnquotedKey(chosen.schema, side) };
    }
    const request = { ...requested, topic, side };
    const registry = this.#frame.connection?.registry;
    return await this.#encoderCache.get([request, registry?.url], this.#frame.now(), () =>
      this.#deps.load(request, registry),
    );
  }

  async #choose({ topic, side }: SchemaField): Promise<PayloadEncoder | undefined> {
    const { service, registry } = this.#frame.connection ?? {};
    const cacheKey = [topic, service?.profile.id, registry?.url];
    const open = () => this.#deps.openTopic({ service, registry, topic, isPreview: true });
    return await (await this.#topicCache.get(cacheKey, this.#frame.now(), open)).choose(side);
  }

  async #validate(field: SchemaField): Promise<SchemaStatus> {
    const { text } = field;
    const loaded = await this.#load(field);
    const failure = loaded?.failure;
    const encoder = getEncoder(loaded);
    const functions = encoder && text !== null && isTemplate(text) ? await this.#loadTemplates() : undefined;
    const encoded =
      encoder && text !== null ? tryEncoding(text, encoder, this.#frame.now(), functions) : undefined;
    // The form already shows that no cluster is running.
    const isAlreadyShown = failure?.cause === 'noRegistry' && this.#frame.connection === undefined;
    return {
      ...(field.format === '' && describeChoice(await this.#choose(field))),
      resolved: encoder === undefined ? null : this.#describeSchema(encoder, failure === undefined),
      failure:
        failure === undefined || isAlreadyShown
          ? null
          : { message: failure.message, canRegister: failure.toRegister !== undefined },
      problems: encoded?.problems ?? [],
      bytes: encoded === undefined || encoded.problems !== undefined ? null : encoded.bytes.length,
    };
  }

  #describeSchema(
    { kind, name, file, registered, id }: TopicEncoder,
    isUsable: boolean,
  ): SchemaStatus['resolved'] {
    const { l10n } = this.#deps;
    const idLabel = id === undefined ? l10n.t('no schema ID') : `ID ${id}`;
    return {
      format: formatNameByKind[kind],
      label:
        registered === undefined
          ? ((file && basename(file)) ?? l10n.t('Inline schema'))
          : l10n.t('{0}, version {1}', registered.subject, registered.version),
      detail: [name ?? formatNameByKind[kind], ...(isUsable ? [idLabel] : [])].join(' · '),
    };
  }
}

function getEncoder(loaded: LoadedEncoder | undefined): TopicEncoder | undefined {
  return loaded?.failure ? loaded.local : loaded?.encoder;
}

/** The form offers a remedy as a button. It has none for the other options. */
function describeChoice(chosen: PayloadEncoder | undefined): Pick<SchemaStatus, 'topicFormat' | 'conflict'> {
  if (chosen === undefined) return {};
  const { format, conflict } = chosen;
  if (conflict !== undefined) {
    const hasRemedy = (...options: readonly OptionName[]): boolean =>
      conflict.remedies.some(({ option }) => options.includes(option));
    const offersText = hasRemedy('key-format', 'value-format');
    return {
      conflict: { offersText, offersSchema: hasRemedy('key-schema', 'value-schema', 'no-schema-id') },
    };
  }
  if (format.name === 'schema') return { topicFormat: formatNameByKind[format.kind] };
  return { topicFormat: format.name === 'string' ? `string(${format.encoding})` : format.name };
}
