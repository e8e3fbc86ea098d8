/**
 * Decodes the records of `__consumer_offsets` and `__transaction_state` to JSON with Kafka's field names. A
 * key starts with the int16 record type, which also determines the message of the value. A value starts with
 * its int16 version.
 */
import { ProtocolError, Reader } from '../../formats/protocol/bytes.ts';
import * as consumerGroupRecords from '../../formats/protocol/messages/consumerGroupRecords.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../formats/protocol/messages/consumerProtocol.ts';
import { groupMetadataKey, groupMetadataValue } from '../../formats/protocol/messages/groupMetadataRecord.ts';
import { offsetCommitKey, offsetCommitValue } from '../../formats/protocol/messages/offsetCommitRecord.ts';
import * as shareGroupRecords from '../../formats/protocol/messages/shareGroupRecords.ts';
import * as streamsGroupRecords from '../../formats/protocol/messages/streamsGroupRecords.ts';
import {
  transactionLogKey,
  transactionLogValue,
  transactionStates,
} from '../../formats/protocol/messages/transactionLogRecord.ts';
import type { AnyField, AnyStruct, Message } from '../../formats/protocol/schema.ts';

export type InternalFormat = 'consumer-offsets' | 'transaction-state';

type Side = 'key' | 'value';
type AnyMessage = Message<AnyStruct>;
/** Functions by field name that return a more readable JSON text, or undefined for the usual one. */
type FieldPrinters = Readonly<Record<string, (value: unknown) => string | undefined>>;

const topics: Readonly<Record<InternalFormat, { name: string; messages: readonly AnyMessage[] }>> = {
  'consumer-offsets': {
    name: '__consumer_offsets',
    messages: [
      offsetCommitKey,
      offsetCommitValue,
      groupMetadataKey,
      groupMetadataValue,
      ...Object.values(consumerGroupRecords),
      ...Object.values(shareGroupRecords),
      ...Object.values(streamsGroupRecords),
    ],
  },
  'transaction-state': { name: '__transaction_state', messages: [transactionLogKey, transactionLogValue] },
};

/** Kafka's `MemberState`. The index is the value that is stored in the log. */
const memberStates = ['Stable', 'UnrevokedPartitions', 'UnreleasedPartitions'];
/** Kafka numbers the states of a streams group's member from 1. */
const streamsMemberStates = [undefined, 'Stable', 'UnrevokedTasks', 'UnreleasedTasks'];

/**
 * Returns the key or the value as JSON in one line. The value of a tombstone is `null`.
 * @throws Error if the record type or version is unknown, or the bytes are damaged
 */
export function decodeInternalRecord(
  format: InternalFormat,
  side: Side,
  record: { key: Uint8Array | null; value: Uint8Array | null },
): string {
  const { name } = topics[format];
  if (record.key === null) throw new Error(`Not a record of ${name}: it has no key.`);
  try {
    const keyReader = new ExactReader(record.key);
    const message = findMessage(format, side, keyReader.int16());
    if (side === 'key') {
      const fields = printFields(message.struct, readAll(message, 0, keyReader), 0, {});
      return `{"type":"${message.name.replace(/Key$/, '')}",${fields}}`;
    }
    if (record.value === null) return 'null';
    const valueReader = new ExactReader(record.value);
    const version = valueReader.int16();
    const value = readAll(message, version, valueReader);
    return print(message.struct, value, version, selectPrinters(message, value));
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new Error(`Cannot read the ${side} as a record of ${name}: ${error.message}.`, { cause: error });
  }
}

/** Reads every int64 as a bigint, because a group's metadata hash uses all 64 bits. */
class ExactReader extends Reader {
  constructor(bytes: Uint8Array) {
    super(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  }

  override int64(): number {
    // The codecs only pass the value on, and `print` accepts both types.
    return this.view(8).readBigInt64BE() as unknown as number;
  }
}

function findMessage(format: InternalFormat, side: Side, recordType: number): AnyMessage {
  // Type 0 is the offset commit of the first Kafka versions, which has the same layout as type 1.
  const type = format === 'consumer-offsets' && recordType === 0 ? offsetCommitKey.key : recordType;
  const suffix = side === 'key' ? 'Key' : 'Value';
  const message = topics[format].messages.find(({ key, name }) => key === type && name.endsWith(suffix));
  if (message === undefined) throw new ProtocolError(`unknown record type ${recordType}`);
  return message;
}

function readAll(message: AnyMessage, version: number, reader: Reader): Readonly<Record<string, unknown>> {
  const value = message.read(version, reader);
  if (reader.remaining > 0) throw new ProtocolError(`${message.name} v${version}: extra bytes at the end`);
  return value ?? {};
}

function selectPrinters(message: AnyMessage, value: Readonly<Record<string, unknown>>): FieldPrinters {
  const subscription = (bytes: unknown) => printEmbedded(consumerProtocolSubscription, bytes as Buffer);
  const assignment = (bytes: unknown) => printEmbedded(consumerProtocolAssignment, bytes as Buffer);
  const nameIn = (names: readonly (string | undefined)[]) => (index: unknown) =>
    JSON.stringify(names[index as number]);
  switch (message) {
    case groupMetadataValue:
      // Kafka Connect and other users of classic groups embed their own formats.
      return value.protocolType === 'consumer' ? { subscription, assignment } : {};
    case consumerGroupRecords.consumerGroupMemberMetadataValue:
      return { metadata: subscription };
    case consumerGroupRecords.consumerGroupCurrentMemberAssignmentValue:
    case shareGroupRecords.shareGroupCurrentMemberAssignmentValue:
      return { state: nameIn(memberStates) };
    case streamsGroupRecords.streamsGroupCurrentMemberAssignmentValue:
      return { state: nameIn(streamsMemberStates) };
    case transactionLogValue:
      return { transactionStatus: nameIn(transactionStates) };
    default:
      return {};
  }
}

/** Returns undefined for invalid bytes. Brokers store what a member sends without validating it. */
function printEmbedded(message: AnyMessage, bytes: Buffer): string | undefined {
  try {
    const reader = new Reader(bytes);
    const version = Math.min(reader.int16(), message.maxVersion);
    return print(message.struct, message.read(version, reader), version, {});
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

function print(field: AnyField, value: unknown, version: number, printers: FieldPrinters): string {
  if (value === null || typeof value === 'bigint') return String(value);
  if (Buffer.isBuffer(value)) return `{"base64":"${value.toString('base64')}"}`;
  if (Array.isArray(value)) {
    return `[${value.map((item) => print(field.element as AnyField, item, version, printers)).join(',')}]`;
  }
  if (field.type !== 'struct') return JSON.stringify(value);
  return `{${printFields(field, value as Record<string, unknown>, version, printers)}}`;
}

/** Omits the fields that the version does not have. */
function printFields(
  struct: AnyField,
  values: Readonly<Record<string, unknown>>,
  version: number,
  printers: FieldPrinters,
): string {
  return Object.entries(struct.fields ?? {})
    .filter(([, { options }]) => version >= (options.since ?? 0) && version <= (options.until ?? version))
    .map(([name, field]) => {
      const value = values[name];
      return `"${name}":${printers[name]?.(value) ?? print(field, value, version, printers)}`;
    })
    .join(',');
}
