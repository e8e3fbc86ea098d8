/** A fake registry with a fixed list of schemas. An attempt to change it fails the test. */
import assert from 'node:assert/strict';
import type { RegistryService, SubjectVersion } from '../../../../src/client/schemas/registryService.ts';

export const orderSchema = '{"type":"record","name":"shop.Order","fields":[{"name":"id","type":"long"}]}';

const order = { kind: 'AVRO', subject: 'orders-value', references: [] } as const;

const listed: readonly SubjectVersion[] = [
  { ...order, id: 6, version: 1, text: orderSchema.replace('long', 'int') },
  { ...order, id: 7, version: 2, text: orderSchema },
  { ...order, id: 8, version: 1, subject: 'orders-key', text: '"string"' },
  {
    ...order,
    id: 9,
    version: 1,
    subject: 'shop',
    kind: 'PROTOBUF',
    text: 'syntax = "proto3"; message Order { int32 id = 1; } message Refund { int32 id = 2; }',
  },
];

const versionsOf = (subject: string): readonly SubjectVersion[] =>
  listed.filter((schema) => schema.subject === subject);

export const listedRegistry: RegistryService = {
  url: 'listed',
  idBytes: 4,
  versions: async (subject) => versionsOf(subject).map(({ version }) => version),
  version: async (subject, version) =>
    versionsOf(subject).findLast((schema) => version === 'latest' || schema.version === version),
  lookUp: async (subject, { text }) => versionsOf(subject).find((schema) => schema.text === text),
  findFrameId: async ({ id }) => id,
  loadSource: async ({ kind, text }) => ({ kind, text, references: [] }),
  subjects: () => assert.fail('subjects'),
  latestVersions: () => assert.fail('latestVersions'),
  findSchema: async (name) => listed.find(({ id }) => name.type === 'id' && id === name.id),
  checkCompatibility: () => assert.fail('incompatibilities'),
  register: () => assert.fail('register'),
};
