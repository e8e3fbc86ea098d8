/**
 * The schemas of the topic that the Messages view reads: which decoder is in force, and what it says of one
 * message.
 */
import type { Disposable } from '../../base/disposable.ts';
import type { Inspected, RecordDecoder } from '../../client/schemas/recordDecoder.ts';
import type { SchemaInfo } from '../../messages/decoded.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { Side } from '../../schema/wire.ts';

export interface TopicDecoder {
  readonly decoder: RecordDecoder;
  /** Of `.eddy/schemas.json`. */
  readonly problems: readonly string[];
}

export interface TopicSchemas {
  /** A new one, with the registry and the choices of this moment. Never rejects. */
  createDecoder(topic: string): Promise<TopicDecoder>;
  /** Asks how to decode; false = nothing has changed. @param messages those of the Protobuf schema in use */
  choose(topic: string, side: Side, messages: readonly string[]): Promise<boolean>;
  open(schema: SchemaInfo): Promise<void>;
  /** The choices of the workspace or a schema file were saved. */
  onDidSave(listener: () => void): Disposable;
}

export type InspectedSides = { readonly [side in Side]?: Inspected | undefined };

export class MessagesDecoder {
  readonly #schemas: TopicSchemas;
  #current: TopicDecoder | undefined;
  /** Of the records in view, which stay when their reading has ended. */
  #last: RecordDecoder | undefined;

  constructor(schemas: TopicSchemas) {
    this.#schemas = schemas;
  }

  /** What keeps more than one message from being decoded. */
  get problem(): string | null {
    return this.#current?.decoder.trouble ?? this.#current?.problems[0] ?? null;
  }

  /** Forgets all schemas and failures. */
  async start(topic: string): Promise<void> {
    this.#current = await this.#schemas.createDecoder(topic);
    this.#last = this.#current.decoder;
  }

  /** What is being decoded stays as it is. */
  stop(): void {
    this.#current = undefined;
  }

  async decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]> {
    const current = this.#current;
    return (await current?.decoder.decode(records, () => current === this.#current)) ?? records;
  }

  async inspect(record: StoredRecord | undefined): Promise<InspectedSides> {
    const decoder = this.#last;
    if (decoder === undefined || record?.decoded === undefined) return {};
    return { key: await decoder.inspect(record, 'key'), value: await decoder.inspect(record, 'value') };
  }

  /** False when all stays as it is. */
  async choose(record: StoredRecord | undefined, side: Side): Promise<boolean> {
    const messages = (await this.inspect(record))[side]?.messages ?? [];
    return record !== undefined && (await this.#schemas.choose(record.topic, side, messages));
  }

  async open(record: StoredRecord | undefined, side: Side): Promise<void> {
    const schema = (await this.inspect(record))[side]?.decoded.schema;
    if (schema !== undefined) await this.#schemas.open(schema);
  }
}
