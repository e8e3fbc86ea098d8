/** Tests the file names and `.kafka` blocks that are generated for a subject. */
import assert from 'node:assert/strict';
import { createKafkaBlocks, schemaFileName } from '../../../../src/client/schemas/schemaNames.ts';

const schema = {
  kind: 'PROTOBUF',
  text: '',
  references: [],
  id: 7,
  subject: 'orders-value',
  version: 3,
} as const;

describe('schemaFileName and createKafkaBlocks', () => {
  it('replaces path separators in a file name', () => {
    assert.equal(
      schemaFileName({ ...schema, subject: 'shared/money.proto' }, '.v3'),
      'shared_money.v3.proto',
    );
  });

  it('avoids the file names that Windows reserves', () => {
    assert.deepEqual(
      ['con', 'AUX.log-value', 'lpt1.', 'console'].map((subject) => schemaFileName({ ...schema, subject })),
      ['_con.proto', '_AUX.log-value.proto', '_lpt1..proto', 'console.proto'],
    );
  });

  it('names the subject only if the version is pinned or the topic does not imply the subject', () => {
    assert.match(createKafkaBlocks(schema, false, 'orders', '{}'), /value-format: protobuf\n\{\}/);
    assert.match(createKafkaBlocks(schema, true, 'orders', '{}'), /value-schema: orders-value 3\n/);
    assert.match(createKafkaBlocks(schema, false, 'other', '{}'), /value-schema: orders-value latest\n/);
  });

  it('adds a version to a subject that looks like a file name', () => {
    assert.match(
      createKafkaBlocks({ ...schema, subject: 'money.proto' }, false, 'a', '{}'),
      /money.proto latest\n/,
    );
  });

  it('puts a key on one line', () => {
    const text = createKafkaBlocks({ ...schema, subject: 'orders-key' }, false, 'orders', '{\n  "id": 0\n}');
    assert.match(text, /key-format: protobuf\nkey: \{ "id": 0 \}\n/);
  });
});
