import assert from 'node:assert/strict';
import type {
  DashboardUpdate,
  SchemaField,
  SchemaStatus,
} from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DraftSchemas } from '../../../../../src/views/dashboard/publish/draftSchemas.ts';
import { listedRegistry } from '../../../client/schemas/listedRegistry.ts';
import { countingFunctions } from '../../../formats/kafkaFile/countingFunctions.ts';
import { formSchemas } from './formSchemas.ts';

const field: SchemaField = { side: 'value', topic: 'orders', format: 'avro', schema: '', text: '{"id":1}' };

function setup() {
  const state = { statuses: [] as SchemaStatus[], requests: 0, now: 0 };
  const post = (update: DashboardUpdate) =>
    update.type === 'schemaStatus' && state.statuses.push(update.status);
  const counting = formSchemas({
    ...listedRegistry,
    version: (subject, version) => {
      state.requests += 1;
      return listedRegistry.version(subject, version);
    },
  });
  const frame = { connection: undefined, post, now: () => state.now };
  return { seen: state, schemas: new DraftSchemas(frame, counting, async () => countingFunctions()) };
}

describe('DraftSchemas', () => {
  it('reports the schema and the encoded size of the latest input', async () => {
    const { seen: state, schemas } = setup();
    await Promise.all([schemas.check({ ...field, text: '{{string.uuid}}' }), schemas.check(field)]);
    const resolved = { format: 'avro', label: 'orders-value, version 2', detail: 'shop.Order · ID 7' };
    assert.deepEqual(state.statuses, [{ resolved, failure: null, problems: [], bytes: 6 }]);
  });

  it('suggests the registered schema for a plain text field', async () => {
    const { seen: state, schemas } = setup();
    await schemas.check({ ...field, format: '', text: null });
    assert.equal(state.statuses[0]?.resolved?.format, 'avro');
  });

  it('caches the schema while the user types, and reloads it after expiry or a retry', async () => {
    const { seen: state, schemas } = setup();
    for (const text of ['{', '{}']) await schemas.check({ ...field, text });
    assert.equal(state.requests, 1);
    state.now = 60_000;
    await schemas.check(field);
    await schemas.runAction('retry', field);
    assert.equal(state.requests, 3);
  });
});
