/**
 * A sample order in Avro and Protobuf, encoded by hand from the specifications, and a fake registry with its
 * schemas.
 */
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import {
  RegistryError,
  type RegistryFailure,
  type SubjectVersion,
} from '../../../../src/client/schemas/registryService.ts';
import type { SchemaIdentifier } from '../../../../src/formats/schema/wire.ts';

export const avroText =
  '{"type":"record","name":"shop.Order","fields":[{"name":"id","type":"long"},{"name":"name","type":"string"}]}';
export const protoText =
  'syntax = "proto3"; package shop; message Refund { bool full = 5; } message Order { int64 id = 1; string name = 2; }';

export const orderJson = '{"id":9007199254740993,"name":"Kim"}';
export const avroOrder = '8280808080808020 064b696d';
export const protoOrder = '08 8180808080808010 12 034b696d';

export function bytes(hex: string): Buffer {
  return Buffer.from(hex.replaceAll(' ', ''), 'hex');
}

const schemas: readonly SubjectVersion[] = [
  { id: 1, subject: 'orders-value', version: 1, kind: 'AVRO', text: avroText, references: [] },
  { id: 2, subject: 'proto', version: 1, kind: 'PROTOBUF', text: protoText, references: [] },
  {
    id: 3,
    subject: 'nulls',
    version: 1,
    kind: 'AVRO',
    text: '{"type":"array","items":"null"}',
    references: [],
  },
];

/** Serves the requests of a decoder from memory. Every GUID resolves to schema 1. */
export class FakeRegistry extends RegistryClient {
  requests = 0;
  failure: RegistryFailure | undefined;

  constructor() {
    super({ url: '' });
  }

  override async findSchema(name: SchemaIdentifier): Promise<SubjectVersion | undefined> {
    this.requests++;
    if (this.failure !== undefined) throw new RegistryError(this.failure, this.failure);
    return schemas.find(({ id }) => id === ('id' in name ? name.id : 1));
  }

  override async version(subject: string): Promise<SubjectVersion | undefined> {
    return schemas.find((schema) => schema.subject === subject);
  }
}
