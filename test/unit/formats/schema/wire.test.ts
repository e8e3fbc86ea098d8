/**
 * Tests the wire formats of schema serializers. The GUID and the nested message come from confluent-kafka for
 * Python.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  confluentFrame,
  type RecordHeader,
  readFrame,
  readMessageIndexes,
  type SchemaFrame,
} from '../../../../src/formats/schema/wire.ts';

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');
const header = (key: string, value: string | Uint8Array): RecordHeader => ({
  key,
  value: Buffer.from(value),
});

/** Returns the schema identifier and the body in hex. */
function describeFrame(frame: SchemaFrame | undefined): string {
  if (frame === undefined) return 'none';
  const { schema, body, compressed, json } = frame;
  const id = 'id' in schema ? schema.id : 'guid' in schema ? schema.guid : schema.uuid;
  const notes = `${compressed ? ' compressed' : ''}${json ? ' json' : ''}`;
  return `${schema.type} ${id} ${Buffer.from(body).toString('hex')}${notes}`;
}

const guid = '19a82f2a-cb11-987a-a2ea-03d66ca520c1';

describe('schema frames', () => {
  it('reads a Confluent prefix', () => {
    assert.equal(describeFrame(readFrame('value', hex('00 00000007 0a'), [])), 'id 7 0a');
    assert.equal(describeFrame(readFrame('key', hex('00 7fffffff'), [])), 'id 2147483647 ');
  });

  it('reads a Confluent header only for the matching key or value', () => {
    const headers = [header('__value_schema_id', hex(`01${guid.replaceAll('-', '')}`))];
    assert.equal(describeFrame(readFrame('value', hex('0a'), headers)), `guid ${guid} 0a`);
    assert.equal(describeFrame(readFrame('key', hex('0a'), headers)), 'none');
    assert.equal(
      describeFrame(readFrame('value', hex('0a'), [header('__value_schema_id', hex('00 00000007'))])),
      'id 7 0a',
    );
  });

  it('reads Apicurio headers and 8-byte IDs', () => {
    const headers = [
      header('apicurio.value.contentId', hex('000000000000002a')),
      header('apicurio.value.encoding', 'BINARY'),
    ];
    assert.equal(describeFrame(readFrame('value', hex('0a'), headers)), 'contentId 42 0a');
    const json = [
      header('apicurio.key.globalId', hex('0000000000000003')),
      header('apicurio.key.encoding', 'JSON'),
    ];
    assert.equal(describeFrame(readFrame('key', hex('7b7d'), json)), 'globalId 3 7b7d json');
    assert.equal(describeFrame(readFrame('value', hex('00 0000000000000005 0a'), [], 8)), 'id 5 0a');
  });

  it('reads Azure frames, whose legacy form resembles Confluent IDs 48 to 102', () => {
    const id = '0a1b2c3d4e5f60718293a4b5c6d7e8f9';
    const headers = [header('content-type', `avro/binary+${id}`)];
    assert.equal(describeFrame(readFrame('value', hex('0a'), headers)), `azure ${id} 0a`);
    assert.equal(describeFrame(readFrame('key', hex('0a'), headers)), 'none');
    const old = Buffer.concat([Buffer.alloc(4), Buffer.from(id), hex('0a')]);
    assert.equal(describeFrame(readFrame('value', old, [])), `azure ${id} 0a`);
    assert.equal(describeFrame(readFrame('value', old.subarray(0, 35), [])).slice(0, 6), 'id 48 ');
  });

  it('reads AWS Glue frames', () => {
    const uuid = guid.replaceAll('-', '');
    assert.equal(describeFrame(readFrame('value', hex(`0300${uuid}0a`), [])), `glue ${guid} 0a`);
    assert.equal(describeFrame(readFrame('value', hex(`0305${uuid}0a`), [])), `glue ${guid} 0a compressed`);
  });

  it('finds no frame in other bytes', () => {
    const others = ['', '00', '0000000000', '00ffffffff0a', '000000000000000000', '7b7d', '0300', '030112'];
    for (const bytes of others)
      assert.equal(describeFrame(readFrame('value', hex(bytes), [])), 'none', bytes);
    const empty = [{ key: '__value_schema_id', value: null }, header('apicurio.value.contentId', 'a')];
    assert.equal(describeFrame(readFrame('value', hex('0a'), empty)), 'none');
  });

  it('reads Protobuf message indexes from the prefix', () => {
    const readIndexes = (bytes: string): unknown => {
      const frame = readFrame('value', hex(`0000000007${bytes}`), []);
      const parsed = frame && readMessageIndexes(frame);
      return parsed && [parsed.indexes, Buffer.from(parsed.body).toString('hex')];
    };
    assert.deepEqual(readIndexes('00 0a'), [[0], '0a']);
    assert.deepEqual(readIndexes('04 00 02 0a'), [[0, 1], '0a']);
    assert.deepEqual(readIndexes('02 ac02 0a'), [[150], '0a']);
    assert.deepEqual(readIndexes('060200000a016e'), [[1, 0, 0], '0a016e']);
    for (const bad of ['', '04 00', '01', '02 01', 'ffffffffff01', '80'])
      assert.equal(readIndexes(bad), undefined, bad);
  });

  it('reads Protobuf message indexes from the header', () => {
    const headers = [header('__value_schema_id', hex(`01${guid.replaceAll('-', '')}0204`))];
    const frame = readFrame('value', hex('0a'), headers);
    assert.deepEqual(frame && readMessageIndexes(frame), { indexes: [2], body: hex('0a') });
  });

  it('round-trips Confluent frames', async () => {
    const indexes = fc.option(fc.array(fc.nat(100_000), { minLength: 1, maxLength: 5 }), { nil: undefined });
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 0x7fffffff }), fc.uint8Array(), indexes, (id, body, path) => {
        const frame = readFrame('value', confluentFrame(id, body, path), []);
        // A small ID followed by 32 hex digits is read as an Azure frame.
        if (frame?.schema.type === 'azure') return;
        assert.deepEqual(frame?.schema, { type: 'id', id });
        const parsed = path === undefined ? frame : readMessageIndexes(frame);
        assert.deepEqual([...(parsed?.body ?? [])], [...body]);
        if (parsed && 'indexes' in parsed) assert.deepEqual(parsed.indexes, path);
      }),
      { seed: 18 },
    );
    assert.throws(() => confluentFrame(0, hex('')), /Invalid schema ID 0/);
  });
});
