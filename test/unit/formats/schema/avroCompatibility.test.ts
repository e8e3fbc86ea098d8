/** Tests Avro schema evolution. `test/interop/schemas` compares random schema pairs with Apache Avro. */
import assert from 'node:assert/strict';
import { findAvroIncompatibilities } from '../../../../src/formats/schema/avro/compatibility.ts';
import { parseAvroSchema } from '../../../../src/formats/schema/avro/parseSchema.ts';
import { SchemaError } from '../../../../src/formats/schema/schema.ts';

function incompatibilities(reader: unknown, writer: unknown): readonly string[] {
  const [readerType, writerType] = [reader, writer].map((schema) =>
    parseAvroSchema(JSON.stringify(schema), []),
  );
  assert.ok(readerType && writerType);
  return findAvroIncompatibilities(readerType, writerType).map(
    ({ type, location, message }) => `${type} ${location} ${message}`,
  );
}

const order = (...fields: readonly unknown[]): unknown => ({ type: 'record', name: 'shop.Order', fields });
const id = { name: 'id', type: 'int' };

describe('findAvroIncompatibilities', () => {
  const compareFields = (createFields: (leaf: string) => readonly object[]) => {
    const parse = (leaf: string) =>
      parseAvroSchema(JSON.stringify({ type: 'record', name: 'Top', fields: createFields(leaf) }), []);
    return findAvroIncompatibilities(parse('int'), parse('string'));
  };

  it('reports the problem of a shared type once', () => {
    const createFields = (leaf: string) =>
      Array.from({ length: 12 }, (_, level) => {
        const types = level === 0 ? [leaf] : [`R${level - 1}`, `R${level - 1}`];
        const fields = types.map((type, index) => ({ name: `f${index}`, type }));
        return { name: `f${level}`, type: { type: 'record', name: `R${level}`, fields } };
      });
    assert.equal(compareFields(createFields).length, 1);
  });

  it('reports at most 100 problems', () => {
    const createFields = (type: string) =>
      Array.from({ length: 150 }, (_, index) => ({ name: `f${index}`, type }));
    assert.equal(compareFields(createFields).length, 100);
  });

  it('allows removed, widened and aliased fields, and new fields with a default', () => {
    assert.deepEqual(incompatibilities(order(id), order(id, { name: 'note', type: 'string' })), []);
    assert.deepEqual(
      incompatibilities(order(id, { name: 'note', type: 'string', default: '' }), order(id)),
      [],
    );
    assert.deepEqual(incompatibilities(order({ ...id, type: 'long' }), order(id)), []);
    assert.deepEqual(incompatibilities(order({ ...id, type: ['null', 'int'] }), order(id)), []);
    assert.deepEqual(
      incompatibilities(order({ name: 'number', aliases: ['id'], type: 'int' }), order(id)),
      [],
    );
  });

  it('reports each incompatibility with its location', () => {
    assert.deepEqual(incompatibilities(order(id, { name: 'note', type: 'string' }), order(id)), [
      'READER_FIELD_MISSING_DEFAULT_VALUE /fields/1 The field "note" has no default, and the writer does not have it.',
    ]);
    assert.deepEqual(incompatibilities(order(id), order({ ...id, type: ['null', 'long'] })), [
      'TYPE_MISMATCH /fields/0/type/0 null cannot be read as int.',
      'TYPE_MISMATCH /fields/0/type/1 long cannot be read as int.',
    ]);
    assert.deepEqual(incompatibilities(['null', 'string'], ['null', 'int']), [
      'MISSING_UNION_BRANCH /1 The union has no branch that can read int.',
    ]);
    const kind = (...symbols: readonly string[]): unknown => ({ type: 'enum', name: 'Kind', symbols });
    assert.deepEqual(incompatibilities(kind('A'), kind('A', 'B')), [
      'MISSING_ENUM_SYMBOLS /symbols Kind has no default and lacks the symbols B.',
    ]);
    const fixed = { type: 'fixed', name: 'F', size: 2 };
    assert.deepEqual(incompatibilities({ ...fixed, name: 'G', size: 3 }, fixed), [
      'NAME_MISMATCH /name F was renamed to G without an alias.',
      'FIXED_SIZE_MISMATCH /size G has 3 bytes, but 2 were written.',
    ]);
    assert.deepEqual(incompatibilities('string', 'int'), ['TYPE_MISMATCH / int cannot be read as string.']);
  });

  it('terminates for recursive and deeply nested types', () => {
    const tree = (type: string): unknown =>
      order({ name: 'next', type: ['null', 'Order'] }, { name: 'value', type });
    assert.deepEqual(incompatibilities(tree('long'), tree('int')), []);
    assert.equal(incompatibilities(tree('int'), tree('long')).length, 1);

    const chain = (length: number, prefix: string): unknown[] =>
      Array.from({ length }, (_, index) => {
        const type = index === 0 ? 'int' : `R${index - 1}`;
        const fields = ['a', 'b'].map((name) => ({ name, type }));
        return {
          name: `${prefix}${index}`,
          type: { type: 'record', name: `R${index}`, fields },
          default: {},
        };
      });
    assert.deepEqual(incompatibilities(order(...chain(500, 'f')), order(...chain(500, 'f'))), []);
    const [reader, writer] = ['f', 'g'].map((prefix) =>
      order(...chain(500, prefix), { name: 'last', type: 'R499' }),
    );
    assert.throws(() => incompatibilities(reader, writer), SchemaError);
  });
});
