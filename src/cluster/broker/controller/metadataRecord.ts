/**
 * The record types of the metadata log and their encoding. A record consists of the frame version, record
 * type and record version as varints, followed by the message (KIP-631).
 */
import { Reader, Writer } from '../../../formats/protocol/bytes.ts';
import { accessControlEntryRecord } from '../../../formats/protocol/messages/accessControlEntryRecord.ts';
import { brokerRegistrationChangeRecord } from '../../../formats/protocol/messages/brokerRegistrationChangeRecord.ts';
import { clearElrRecord } from '../../../formats/protocol/messages/clearElrRecord.ts';
import { clientQuotaRecord } from '../../../formats/protocol/messages/clientQuotaRecord.ts';
import { configRecord } from '../../../formats/protocol/messages/configRecord.ts';
import { featureLevelRecord } from '../../../formats/protocol/messages/featureLevelRecord.ts';
import { noOpRecord } from '../../../formats/protocol/messages/noOpRecord.ts';
import { partitionChangeRecord } from '../../../formats/protocol/messages/partitionChangeRecord.ts';
import { partitionRecord } from '../../../formats/protocol/messages/partitionRecord.ts';
import { producerIdsRecord } from '../../../formats/protocol/messages/producerIdsRecord.ts';
import { registerBrokerRecord } from '../../../formats/protocol/messages/registerBrokerRecord.ts';
import { removeAccessControlEntryRecord } from '../../../formats/protocol/messages/removeAccessControlEntryRecord.ts';
import { removeTopicRecord } from '../../../formats/protocol/messages/removeTopicRecord.ts';
import { removeUserScramCredentialRecord } from '../../../formats/protocol/messages/removeUserScramCredentialRecord.ts';
import { topicRecord } from '../../../formats/protocol/messages/topicRecord.ts';
import { unregisterBrokerRecord } from '../../../formats/protocol/messages/unregisterBrokerRecord.ts';
import { userScramCredentialRecord } from '../../../formats/protocol/messages/userScramCredentialRecord.ts';
import type { Decoded, Message } from '../../../formats/protocol/schema.ts';
import { assert } from '../assert.ts';

/** The record types that Eddy writes. Each uses a version that has all the fields that Eddy needs. */
const recordTypes = {
  RegisterBroker: { version: 3, message: registerBrokerRecord },
  UnregisterBroker: { version: 0, message: unregisterBrokerRecord },
  Topic: { version: 0, message: topicRecord },
  Partition: { version: 2, message: partitionRecord },
  Config: { version: 0, message: configRecord },
  PartitionChange: { version: 2, message: partitionChangeRecord },
  RemoveTopic: { version: 0, message: removeTopicRecord },
  FeatureLevel: { version: 0, message: featureLevelRecord },
  ProducerIds: { version: 0, message: producerIdsRecord },
  BrokerRegistrationChange: { version: 2, message: brokerRegistrationChangeRecord },
  ClearElr: { version: 0, message: clearElrRecord },
  AccessControlEntry: { version: 0, message: accessControlEntryRecord },
  RemoveAccessControlEntry: { version: 0, message: removeAccessControlEntryRecord },
  UserScramCredential: { version: 0, message: userScramCredentialRecord },
  RemoveUserScramCredential: { version: 0, message: removeUserScramCredentialRecord },
  ClientQuota: { version: 0, message: clientQuotaRecord },
  NoOp: { version: 0, message: noOpRecord },
} as const;

type RecordTypes = typeof recordTypes;

export type MetadataRecord = {
  [Type in keyof RecordTypes]: { readonly type: Type; readonly value: Decoded<RecordTypes[Type]['message']> };
}[keyof RecordTypes];

const frameVersion = 1;
const typeByKey = new Map(
  Object.entries(recordTypes).map(([type, record]) => [record.message.key, type as keyof RecordTypes]),
);

/** Encodes a record as it is stored in the metadata log. */
export function encodeMetadataRecord(record: MetadataRecord): Buffer {
  const { version } = recordTypes[record.type];
  // TypeScript cannot infer that the message found by `record.type` matches `record.value`.
  const message: Message<never> = recordTypes[record.type].message as never;
  assert(message.key !== undefined, `${message.name} has a key`);
  const writer = new Writer();
  writer.unsignedVarint(frameVersion);
  writer.unsignedVarint(message.key);
  writer.unsignedVarint(version);
  message.write(version, writer, record.value as never);
  return Buffer.concat(writer.finish());
}

/** @throws ProtocolError if the message is malformed */
export function decodeMetadataRecord(bytes: Buffer): MetadataRecord {
  const reader = new Reader(bytes);
  const frame = reader.unsignedVarint();
  assert(frame === frameVersion, `metadata record of frame version ${frame}`);
  const key = reader.unsignedVarint();
  const version = reader.unsignedVarint();
  const type = typeByKey.get(key);
  assert(type !== undefined, `metadata record of type ${key}`);
  return { type, value: recordTypes[type].message.read(version, reader) } as MetadataRecord;
}
