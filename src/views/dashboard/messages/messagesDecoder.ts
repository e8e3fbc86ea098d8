/** Decodes the records of the Messages view with the schemas and formats of their topics. */
import type { Disposable } from '../../../base/async/disposable.ts';
import { decodeByTopic } from '../../../client/formats/decodeByTopic.ts';
import type { RecordDecoder } from '../../../client/formats/recordDecoder.ts';
import type { InspectedPayload } from '../../../client/schemas/schemaDecoder.ts';
import type { RecordField } from '../../../client/schemas/topicChoices.ts';
import { isReadableText } from '../../../formats/messages/bytes.ts';
import type { SchemaInfo } from '../../../formats/messages/decoded.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';

export interface TopicDecoder {
  readonly decoder: RecordDecoder;
  /** The problems found in `.eddy/schemas.json`. */
  readonly problems: readonly string[];
}

export interface TopicSchemas {
  /** Creates a decoder from the current registry and schema settings. Never rejects. */
  createDecoder(topic: string): Promise<TopicDecoder>;
  /**
   * Prompts the user to select how a field of the topic is decoded. Returns false if nothing changed.
   * @param current The field of the selected message.
   */
  choose(topic: string, field: RecordField, current: InspectedPayload | undefined): Promise<boolean>;
  open(schema: SchemaInfo): Promise<void>;
  /** Fires when the workspace's schema settings or a schema file are saved. */
  onDidSave(listener: () => void): Disposable;
}

export type InspectedSides = { readonly [side in RecordSide]?: InspectedPayload | undefined };

/** The decoders by topic. Each one is created when it is first needed. */
type TopicDecoders = Map<string, Promise<TopicDecoder>>;

export class MessagesDecoder {
  readonly #schemas: TopicSchemas;
  /** They are retained after `stop`, because the records in the list can still be inspected. */
  #decoders: TopicDecoders = new Map();
  /** The decoders that were created since `start`, or undefined after `stop`. */
  #active: TopicDecoder[] | undefined;

  constructor(schemas: TopicSchemas) {
    this.#schemas = schemas;
  }

  /** A problem that affects the decoding of more than one message, or null. */
  get problem(): string | null {
    const all = this.#active?.flatMap(({ decoder, problems }) => decoder.schemaProblem ?? problems);
    return all?.[0] ?? null;
  }

  /** Creates new decoders, which discards all cached schemas and failures. */
  async start(topics: readonly string[]): Promise<void> {
    this.#decoders = new Map();
    this.#active = [];
    await Promise.all(topics.map((topic) => this.#getDecoder(topic)));
  }

  async getDecoders(topics: readonly string[]): Promise<ReadonlyMap<string, RecordDecoder>> {
    return new Map(
      await Promise.all(topics.map(async (topic) => [topic, await this.#getDecoder(topic)] as const)),
    );
  }

  /** Stops decoding. Records in progress remain undecoded. */
  stop(): void {
    this.#active = undefined;
  }

  /** Decodes each record with the decoder of its topic, and preserves the order. */
  async decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]> {
    const active = this.#active;
    if (active === undefined) return records;
    return await decodeByTopic(records, async (topic, topicRecords) =>
      (await this.#getDecoder(topic)).decode(topicRecords, () => active === this.#active),
    );
  }

  async inspect(record: StoredRecord | undefined): Promise<InspectedSides> {
    if (record?.decoded === undefined) return {};
    const decoder = await this.#getDecoder(record.topic);
    return { key: await decoder.inspect(record, 'key'), value: await decoder.inspect(record, 'value') };
  }

  /** Prompts for another schema or format. Returns false if nothing changed. */
  async choose(record: StoredRecord | undefined, field: RecordField): Promise<boolean> {
    const current = field === 'key' || field === 'value' ? (await this.inspect(record))[field] : undefined;
    return record !== undefined && (await this.#schemas.choose(record.topic, field, current));
  }

  async open(record: StoredRecord | undefined, side: RecordSide): Promise<void> {
    const schema = (await this.inspect(record))[side]?.decoded.schema;
    if (schema !== undefined) await this.#schemas.open(schema);
  }

  async #getDecoder(topic: string): Promise<RecordDecoder> {
    const active = this.#active;
    let creation = this.#decoders.get(topic);
    if (creation === undefined) {
      creation = this.#schemas.createDecoder(topic);
      this.#decoders.set(topic, creation);
      active?.push(await creation);
    }
    return (await creation).decoder;
  }
}

/** Returns true if the field is a key or a value with binary data that was not decoded. */
export function hasBinaryField(record: StoredRecord, field: RecordField): boolean {
  if (field !== 'key' && field !== 'value') return false;
  const bytes = record[field];
  return bytes !== null && record.decoded?.[field]?.json === undefined && !isReadableText(bytes);
}
