/** Creates a topic with its subjects and its earlier messages. */
import assert from 'node:assert/strict';
import { type PartitionerName, partitionForKey } from '../../../src/client/produce/send/partitioner.ts';
import type { SchemaKind } from '../../../src/formats/schema/schema.ts';
import type { Build } from './build.ts';
import { createRows, type Row, toKey } from './inputs.ts';

export interface TopicPlan {
  /** The kind of the subject `TOPIC-value`. */
  readonly subject: SchemaKind | 'none';
  readonly hasKeySubject: boolean;
  /** If true, each subject has a second version, which the earlier messages do not use. */
  readonly hasNewerVersion: boolean;
  /** `mixed` alternates framed values and JSON. `otherType` uses a subject that is named after a record. */
  readonly earlier: 'json' | 'text' | 'framed' | 'mixed' | 'tombstones' | 'otherType' | 'unknownId';
  readonly earlierCount: number;
  readonly author: 'application' | 'eddy';
  readonly isCompacted: boolean;
  readonly partitionCount: number;
  readonly partitioner: PartitionerName;
  readonly hasSlowRegistry: boolean;
}

const unknownSchemaId = 900_000;
const slowRegistryMs = 700;

export async function prepareTopic(build: Build, topic: string, plan: TopicPlan): Promise<void> {
  const { earlier, partitionCount: partitions } = plan;
  build.registryProxy.delayMs = plan.hasSlowRegistry ? slowRegistryMs : 0;
  const configs = { 'cleanup.policy': plan.isCompacted ? 'compact' : 'delete', 'retention.ms': '-1' };
  await build.client.createTopic({ name: topic, partitions, replicationFactor: 1, configs });
  const kind = plan.subject === 'none' ? 'AVRO' : plan.subject;
  const registerVersions = async (subject: string, schemaKind: SchemaKind, schemas: readonly string[]) => {
    const ids: number[] = [];
    for (const schema of schemas.slice(0, plan.hasNewerVersion ? 2 : 1))
      ids.push(await register(build, subject, schemaKind, schema));
    return ids[0];
  };
  let keyId: number | undefined;
  let valueId: number | undefined;
  if (plan.hasKeySubject) keyId = await registerVersions(`${topic}-key`, 'AVRO', listKeySchemas(topic));
  if (plan.subject !== 'none')
    valueId = await registerVersions(`${topic}-value`, kind, listValueSchemas(kind, topic, 'Item'));
  if (earlier === 'otherType' || valueId === undefined)
    valueId = await registerVersions(`${topic}.Offer`, kind, listValueSchemas(kind, topic, 'Offer'));
  if (earlier === 'unknownId') valueId = unknownSchemaId;

  const toValue = (row: Row): Buffer | null => {
    if (earlier === 'tombstones') return null;
    if (earlier === 'text') return Buffer.from(`sold ${row.name}`);
    if (earlier === 'json' || (earlier === 'mixed' && row.id % 2 === 0))
      return Buffer.from(JSON.stringify(row));
    return frame(valueId ?? unknownSchemaId, encodeRow(kind, row));
  };
  const messages = createRows(plan.earlierCount, 'english').map((row) => {
    const isFramed = keyId !== undefined && earlier !== 'json' && earlier !== 'text';
    const key = isFramed ? frame(keyId ?? 0, encodeAvroString(toKey(row))) : Buffer.from(toKey(row));
    return { topic, key, value: toValue(row), partition: partitionForKey(key, partitions, plan.partitioner) };
  });
  if (messages.length === 0) return;
  if (plan.author === 'eddy') await build.client.produce(messages);
  else await build.application.send({ topic, messages });
}

async function register(
  build: Build,
  subject: string,
  schemaType: SchemaKind,
  schema: string,
): Promise<number> {
  const response = await fetch(`${build.cluster.schemaRegistryUrl}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ schemaType, schema }),
  });
  const body = await response.text();
  assert.ok(response.ok, body);
  return JSON.parse(body).id;
}

/** The property gives each topic and version its own schema ID. */
function listKeySchemas(topic: string): readonly string[] {
  return [1, 2].map((version) => JSON.stringify({ type: 'string', origin: `${topic} ${version}` }));
}

/** The second version adds the optional field `note`. */
function listValueSchemas(kind: SchemaKind, namespace: string, name: string): readonly string[] {
  return [3, 4].map((fieldCount) => {
    if (kind === 'PROTOBUF') {
      const fields = ['int32 id = 1;', 'string name = 2;', 'double price = 3;', 'string note = 4;'];
      return `syntax = "proto3"; package ${namespace}; message ${name} { ${fields.slice(0, fieldCount).join(' ')} }`;
    }
    if (kind === 'JSON') {
      const types = Object.entries({ id: 'integer', name: 'string', price: 'number', note: 'string' });
      const properties = Object.fromEntries(
        types.slice(0, fieldCount).map(([field, type]) => [field, { type }]),
      );
      return JSON.stringify({
        title: `${namespace}.${name}`,
        type: 'object',
        properties,
        additionalProperties: false,
      });
    }
    const fields = [
      { name: 'id', type: 'int' },
      { name: 'name', type: 'string' },
      { name: 'price', type: 'double' },
      { name: 'note', type: 'string', default: '' },
    ];
    return JSON.stringify({ type: 'record', namespace, name, fields: fields.slice(0, fieldCount) });
  });
}

/** The row's ID and the length of its name must be below 128. */
function encodeRow(kind: SchemaKind, row: Row): Buffer {
  if (kind === 'JSON') return Buffer.from(JSON.stringify(row));
  const price = Buffer.alloc(8);
  price.writeDoubleLE(row.price);
  if (kind === 'AVRO') return Buffer.concat([encodeAvroInt(row.id), encodeAvroString(row.name), price]);
  // The first byte selects the schema's first message.
  const start = Buffer.of(0, 0x08, row.id, 0x12, row.name.length);
  return Buffer.concat([start, Buffer.from(row.name), Buffer.of(0x19), price]);
}

function encodeAvroInt(value: number): Buffer {
  return value < 64 ? Buffer.of(value * 2) : Buffer.of(((value * 2) & 0x7f) | 0x80, value >> 6);
}

function encodeAvroString(text: string): Buffer {
  return Buffer.concat([encodeAvroInt(text.length), Buffer.from(text)]);
}

function frame(schemaId: number, data: Buffer): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeInt32BE(schemaId, 1);
  return Buffer.concat([prefix, data]);
}
