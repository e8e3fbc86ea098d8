/** Names of files and `.kafka` blocks that are made of subjects. */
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

describe('names of schemas', () => {
  it('makes a file name without folders', () => {
    assert.equal(
      schemaFileName({ ...schema, subject: 'shared/money.proto' }, '.v3'),
      'shared_money.v3.proto',
    );
  });

  it('names the subject in a block only where the topic does not lead to it', () => {
    assert.match(createKafkaBlocks(schema, false, 'orders', '{}'), /value-format: protobuf\n\{\}/);
    assert.match(createKafkaBlocks(schema, true, 'orders', '{}'), /value-schema: orders-value 3\n/);
    assert.match(createKafkaBlocks(schema, false, 'other', '{}'), /value-schema: orders-value latest\n/);
  });

  it('does not let a subject pass for a file', () => {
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
