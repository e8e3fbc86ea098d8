/** Loads the schemas for suggestions and warnings in the background, and detects newly registered ones. */
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { EncoderRequest, LoadedEncoder, TopicEncoder } from '../../../client/schemas/encoder.ts';
import { RecentEncoders } from '../../../client/schemas/recentEncoders.ts';
import { parseSchemaOrigin } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { schemasTopic } from '../../../services/clusters/live/registryWatcher.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { FormSchemas } from './draftSchemas.ts';
import { OffsetWatch } from './offsetWatch.ts';

export type EncoderFrame = Pick<DashboardFrame, 'connection' | 'now'> &
  Partial<Pick<DashboardFrame, 'cluster'>>;

export class AdvisorEncoders {
  readonly #frame: EncoderFrame;
  readonly #deps: { readonly formSchemas: FormSchemas };
  readonly #cache = new RecentEncoders();
  readonly #registryWatch = new OffsetWatch();
  /** The results of `loadDefault` since the last `clear`. */
  #defaults: { readonly topic: string; readonly side: RecordSide; readonly id: number | undefined }[] = [];

  constructor(frame: EncoderFrame, dependencies: { readonly formSchemas: FormSchemas }) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  clear(): void {
    this.#cache.clear();
    this.#defaults = [];
  }

  load(request: EncoderRequest): Promise<LoadedEncoder> {
    const registry = this.#frame.connection?.registry;
    return this.#cache.get([request, registry?.url], this.#frame.now(), () =>
      inBackground(() => this.#deps.formSchemas.load(request, registry)),
    );
  }

  /** Loads the topic's default schema. `poll` reports when it changes. */
  async loadDefault(topic: string, side: RecordSide): Promise<TopicEncoder | undefined> {
    const encoder = await this.#findDefault(topic, side);
    this.#defaults.push({ topic, side, id: encoder?.id });
    return encoder;
  }

  /** Calls `onChange` if a default schema has changed. Reads the registry only after its topic has grown. */
  async poll(onChange: () => Promise<void>): Promise<void> {
    const { connection, cluster } = this.#frame;
    if (connection?.registry === undefined || this.#defaults.length === 0) return;
    if (!cluster?.topics.some(({ name }) => name === schemasTopic)) return;
    await this.#registryWatch.poll(connection.service, schemasTopic, async () => {
      this.#cache.clear();
      for (const { topic, side, id } of this.#defaults) {
        const current = await this.#findDefault(topic, side);
        if (current?.id !== id) return await onChange();
      }
    });
  }

  async #findDefault(topic: string, side: RecordSide): Promise<TopicEncoder | undefined> {
    const origin = parseSchemaOrigin('');
    const loaded = await this.load({ topic, side, origin, kind: undefined, message: undefined });
    return loaded.failure ? undefined : loaded.encoder;
  }
}
