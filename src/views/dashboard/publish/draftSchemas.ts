/**
 * Resolves the schemas of the Publish form's key and value, validates the text of both fields, and handles
 * clicks on the form's schema buttons.
 */

import { basename } from 'node:path';
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { isRegistrySlow } from '../../../client/produce/encoding/defaultEncoders.ts';
import { topicSchemaRequest } from '../../../client/produce/encoding/topicEncoders.ts';
import type {
  EncoderFailure,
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
import { formatNameByKind } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { withEncoders } from '../../../services/run/planEncoders.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { type CompletionSources, completeValue } from './completeValue.ts';
import type { SchemaStatus } from './publishProtocol.ts';
import type { Draft, PublishRequest, SchemaAction, SchemaField } from './publishRequests.ts';

export interface FormSchemas {
  readonly l10n: Localizer;
  load(request: EncoderRequest, registry: RegistryService | undefined): Promise<LoadedEncoder>;
  /** Returns true if the topic's entry or its recent messages show a schema. */
  showsSchema(service: ClusterService, topic: string, side: RecordSide): Promise<boolean>;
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

  /** Adds the current encoders to the plan of a draft. */
  async loadForSend(
    draft: Draft,
    plan: ProducerPlan,
    registry: RegistryService | undefined,
  ): Promise<{ readonly plan: ProducerPlan } | { readonly failure: EncoderFailure }> {
    for (const side of ['key', 'value'] as const) {
      if (side === 'key' ? draft.key === '' : draft.tombstone) continue;
      const format = draft[`${side}Format`];
      const failure = await this.#findHiddenSchema({
        side,
        topic: draft.topic,
        format,
        schema: '',
        text: null,
      });
      if (failure !== undefined) return { failure };
    }
    return await withEncoders(plan, (request) => this.#deps.load(request, registry));
  }

  /** Returns the failure that hides the schema of the topic from a field without a format. */
  async #findHiddenSchema(field: SchemaField): Promise<EncoderFailure | undefined> {
    const { connection } = this.#frame;
    if (field.format !== '' || connection?.registry === undefined) return undefined;
    const loading = this.#load(field).then(({ failure }) =>
      failure?.cause === 'registry' || failure?.cause === 'rule' ? failure : undefined,
    );
    if (!(await isRegistrySlow(loading)) && (await loading)?.cause !== 'registry') return await loading;
    const showsSchema = await this.#deps.showsSchema(connection.service, field.topic, field.side);
    return showsSchema ? await loading : undefined;
  }

  /** Clears the cache and checks again, because the registry or a schema file may have changed. */
  async recheck(): Promise<void> {
    this.#encoderCache.clear();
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
        if (parseSchemaFormat(field.format, field.schema) === undefined) return undefined;
        const loaded = await this.#load(field);
        return loaded.failure ? loaded.local : loaded.encoder;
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
    const encoder = loaded.failure ? loaded.local : loaded.encoder;
    if (action === 'register' && loaded.failure?.toRegister)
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
  #load({ topic, side, format, schema }: SchemaField): Promise<LoadedEncoder> {
    const requested = parseSchemaFormat(format, schema) ?? topicSchemaRequest;
    const request = { ...requested, topic, side };
    const registry = this.#frame.connection?.registry;
    return this.#encoderCache.get([request, registry?.url], this.#frame.now(), () =>
      this.#deps.load(request, registry),
    );
  }

  async #validate(field: SchemaField): Promise<SchemaStatus> {
    const { text } = field;
    const loaded = await this.#load(field);
    const { failure } = loaded;
    const encoder = loaded.failure ? loaded.local : loaded.encoder;
    const functions = encoder && text !== null && isTemplate(text) ? await this.#loadTemplates() : undefined;
    const encoded =
      encoder && text !== null ? tryEncoding(text, encoder, this.#frame.now(), functions) : undefined;
    // The form already shows that no cluster is running.
    const isAlreadyShown = failure?.cause === 'noRegistry' && this.#frame.connection === undefined;
    const blocksText = (await this.#findHiddenSchema(field)) !== undefined;
    return {
      ...(blocksText && { blocksText }),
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
    { kind, name, file = '', registered, id }: TopicEncoder,
    isUsable: boolean,
  ): SchemaStatus['resolved'] {
    const { l10n } = this.#deps;
    const idLabel = id === undefined ? l10n.t('no schema ID') : `ID ${id}`;
    return {
      format: formatNameByKind[kind],
      label:
        registered === undefined
          ? basename(file)
          : l10n.t('{0}, version {1}', registered.subject, registered.version),
      detail: [name ?? formatNameByKind[kind], ...(isUsable ? [idLabel] : [])].join(' · '),
    };
  }
}
