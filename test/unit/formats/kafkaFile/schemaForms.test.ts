/** Tests the format `json`, inline schemas and `file(…)`, which come from "Tools for Apache Kafka". */
import assert from 'node:assert/strict';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { writeSchemaFormat } from '../../../../src/formats/kafkaFile/schemaFormat.ts';
import { parseSchemaFormat } from '../../../../src/formats/kafkaFile/schemaUses.ts';
import { findSavedMessages } from '../../../../src/formats/messages/shape/findSavedMessages.ts';

/** Returns the code and the marked text of each problem. */
function listProblems(lines: string): readonly string[] {
  const text = `PRODUCER\ntopic: berths\n${lines}`;
  return findFileProblems(parseKafkaFile(text)).map(
    ({ code, start, end }) => `${code} ${text.slice(start, end)}`,
  );
}

describe('the schema forms without an ID', () => {
  it('accept a path with or without quotes, and leave the other spellings unchanged', () => {
    for (const schema of ['file(a (1).avsc)', 'file( "a (1).avsc" )', "file('a (1).avsc')"])
      assert.deepEqual(parseSchemaFormat('avro', schema)?.origin, {
        type: 'file',
        path: 'a (1).avsc',
        isExtensionForm: true,
      });
    assert.equal(parseSchemaFormat('avro', 'a.avsc')?.origin.type, 'registeredFile');
    assert.equal(parseSchemaFormat('avro', 'file')?.origin.type, 'subject');
  });

  it('keep their meaning when they are written again', () => {
    for (const [format, schema] of [
      ['json', '{"type":"object"}'],
      ['json', 'file(a.json)'],
      ['avro', '["null","int"]'],
      ['protobuf(port.Berth)', 'file(a.proto)'],
    ] as const) {
      const parsed = parseSchemaFormat(format, schema) ?? assert.fail(format);
      const written = writeSchemaFormat(parsed);
      assert.deepEqual(parseSchemaFormat(written.format, written.schema), parsed);
    }
  });

  it('mark invalid JSON at its position, but accept templates and rows', () => {
    assert.deepEqual(listProblems('value-format: json\n{"at": {{$timestamp}}000, "depth": x}'), [
      'value-encoding x',
    ]);
    assert.deepEqual(listProblems('key-format: json\nkey: x\n1'), ['value-encoding x']);
    assert.deepEqual(listProblems('value-format: json\n-- @messages: lines\n{}\n[x]'), ['value-encoding x']);
    assert.deepEqual(listProblems('value-format: json\n-- @var n = 1\n{"a": {"b": {{n}} }}'), []);
  });

  it('reject a schema that would give the format json a schema ID', () => {
    assert.deepEqual(listProblems('value-format: json\nvalue-schema: a.json\n{}'), ['schema a.json']);
  });

  it('resolve the path of a saved message from its file', () => {
    for (const [lines, format, schema] of [
      ['avro\nvalue-schema: file(a.avsc)', 'avro', 'file(port/a.avsc)'],
      ['avro(a.avsc)', 'avro(port/a.avsc)', undefined],
    ]) {
      const readText = () => `PRODUCER one\ntopic: berths\nvalue-format: ${lines}\n{}`;
      const { saved = [] } = findSavedMessages('berths', [{ path: 'port/a.kafka', readText }]);
      assert.deepEqual([saved[0]?.text.valueFormat, saved[0]?.text.valueSchema], [format, schema]);
    }
  });
});
