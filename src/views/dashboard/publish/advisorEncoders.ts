/** Loads the schemas for suggestions and warnings in the background, and detects newly registered ones. */

import { inBackground } from '../../../client/connection/inBackground.ts';
import type { PayloadEncoder } from '../../../client/produce/encoding/payloadEncoders.ts';
import type { TopicEncoders } from '../../../client/produce/encoding/topicEncoders.ts';
import type { EncoderRequest, LoadedEncoder } from '../../../client/schemas/encoder.ts';
import { RecentEncoders } from '../../../client/schemas/recentEncoders.ts';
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
  /** Limits the rate of requests during an outage. */
  readonly #probes = new RecentEncoders<LoadedEncoder['failure']>();
  /** The evidence stays until the next suggestion, so that typing reads nothing. */
  readonly #topics = new Map<string, Promise<TopicEncoders>>();
  readonly #registryWatch = new OffsetWatch();
  /** The results of `loadDefault` since the last `clear`. */
  #defaults: { readonly topic: string; readonly side: RecordSide; readonly id: number | undefined }[] = [];
  #outage: { readonly topic: string; readonly side: RecordSide } | undefined;

  constructor(frame: EncoderFrame, dependencies: { readonly formSchemas: FormSchemas }) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  clear(): void {
    this.#cache.clear();
    this.#topics.clear();
    this.#defaults = [];
    this.#probes.clear();
    this.#outage = undefined;
  }

  load(request: EncoderRequest): Promise<LoadedEncoder> {
    const registry = this.#frame.connection?.registry;
    return this.#cache.get([request, registry?.url], this.#frame.now(), () =>
      inBackground(() => this.#deps.formSchemas.load(request, registry)),
    );
  }

  /** Loads the topic's default schema. `poll` reports when it changes. */
  async loadDefault(topic: string, side: RecordSide): Promise<PayloadEncoder | undefined> {
    const encoder = await this.choose(topic, side);
    this.#defaults.push({ topic, side, id: encoder?.schema?.id });
    return encoder;
  }

  /** Calls `onChange` if a default schema has changed. Reads only in an outage or after `_schemas` grew. */
  async poll(onChange: () => Promise<void>): Promise<void> {
    if (await this.#hasRecovered()) return await onChange();
    const { connection, cluster } = this.#frame;
    if (connection?.registry === undefined || this.#defaults.length === 0) return;
    if (!cluster?.topics.some(({ name }) => name === schemasTopic)) return;
    await this.#registryWatch.poll(connection.service, schemasTopic, async () => {
      this.#cache.clear();
      this.#topics.clear();
      for (const { topic, side, id } of this.#defaults) {
        const current = await this.choose(topic, side);
        if (current?.schema?.id !== id) return await onChange();
      }
    });
  }

  /** Returns true if the side's schema is unknown after a registry failure. `poll` reports the end. */
  async hasRegistryFailure(topic: string, side: RecordSide): Promise<boolean> {
    return (await this.#chooseWithConflict(topic, side))?.conflict?.code === 'registryFailure';
  }

  /** Returns the encoder of a side without a format. The form shows a conflict elsewhere. */
  async choose(topic: string, side: RecordSide): Promise<PayloadEncoder | undefined> {
    const encoder = await this.#chooseWithConflict(topic, side);
    return encoder?.conflict === undefined ? encoder : undefined;
  }

  /** Returns true once if the registry responds again after an outage. */
  async #hasRecovered(): Promise<boolean> {
    const outage = this.#outage;
    if (outage === undefined) return false;
    const probe = async () => (await this.#topics.get(outage.topic))?.probe(outage.side);
    const failure = await this.#probes.get(outage, this.#frame.now(), () => inBackground(probe));
    if (failure?.isUnreachable || this.#outage !== outage) return false;
    this.#outage = undefined;
    return failure?.cause !== 'registry';
  }

  async #chooseWithConflict(topic: string, side: RecordSide): Promise<PayloadEncoder | undefined> {
    const { service, registry } = this.#frame.connection ?? {};
    // Without a registry, the recent messages cannot select a schema.
    const opened =
      this.#topics.get(topic) ??
      this.#deps.formSchemas.openTopic({ service: registry && service, registry, topic, isPreview: true });
    this.#topics.set(topic, opened);
    const encoder = await inBackground(async () => (await opened).choose(side));
    if (encoder?.conflict?.code === 'registryFailure') this.#outage = { topic, side };
    return encoder;
  }
}
