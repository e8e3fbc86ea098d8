/** Decodes the records of the Messages view with the schemas and formats of the current topic. */
import type { Disposable } from '../../base/disposable.ts';
import type { RecordDecoder } from '../../client/formats/recordDecoder.ts';
import type { InspectedPayload } from '../../client/schemas/schemaDecoder.ts';
import type { RecordField } from '../../client/schemas/topicChoices.ts';
import type { SchemaInfo } from '../../messages/decoded.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { RecordSide } from '../../schema/wire.ts';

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

export class MessagesDecoder {
  readonly #schemas: TopicSchemas;
  #current: TopicDecoder | undefined;
  /**
   * The last decoder. It is retained after `stop`, because the records in the list can still be inspected.
   */
  #lastDecoder: RecordDecoder | undefined;

  constructor(schemas: TopicSchemas) {
    this.#schemas = schemas;
  }

  /** A problem that affects the decoding of more than one message, or null. */
  get problem(): string | null {
    return this.#current?.decoder.schemaProblem ?? this.#current?.problems[0] ?? null;
  }

  /** Creates a new decoder, which discards all cached schemas and failures. */
  async start(topic: string): Promise<void> {
    this.#current = await this.#schemas.createDecoder(topic);
    this.#lastDecoder = this.#current.decoder;
  }

  /** Stops decoding. Records in progress remain undecoded. */
  stop(): void {
    this.#current = undefined;
  }

  async decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]> {
    const current = this.#current;
    return (await current?.decoder.decode(records, () => current === this.#current)) ?? records;
  }

  async inspect(record: StoredRecord | undefined): Promise<InspectedSides> {
    const decoder = this.#lastDecoder;
    if (decoder === undefined || record?.decoded === undefined) return {};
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
}
