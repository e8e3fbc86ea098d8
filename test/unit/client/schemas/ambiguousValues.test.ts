/** Tests the values that Eddy's own forms and "Tools for Apache Kafka" encode differently. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { loadEncoder, type TopicEncoder } from '../../../../src/client/schemas/encoder.ts';
import { noChoices as choices } from '../../../../src/client/schemas/topicChoices.ts';
import { parseSchemaFormat } from '../../../../src/formats/kafkaFile/schemaUses.ts';
import { useTemporaryProjects } from '../../services/project/compose/temporaryProject.ts';

const proto = `syntax = "proto3";
import "google/protobuf/any.proto";
import "google/protobuf/struct.proto";
message Ship { google.protobuf.Struct cargo = 1; }
message Berth {
  google.protobuf.Value note = 1;
  optional google.protobuf.NullValue nothing = 2;
  repeated Ship ships = 3;
  google.protobuf.Any extra = 4;
  google.protobuf.ListValue marks = 5;
}`;

const ambiguous = [
  ['{"ships": [{"cargo": {"fields": {"a": {"numberValue": 1}}}}]}', 'ships[0].cargo'],
  ['{"note": {"stringValue": "x"}}', 'note'],
  ['{"note": {}}', 'note'],
  ['{"note": null}', 'note'],
  ['{"nothing": null}', 'nothing'],
] as const;

const avro = JSON.stringify({
  type: 'record',
  name: 'Berth',
  fields: [
    { name: 'note', type: ['null', 'string', { type: 'map', values: 'string' }], default: null },
    {
      name: 'ship',
      type: [
        'null',
        {
          type: 'record',
          name: 'Ship',
          fields: [{ name: 'load', type: ['int', { type: 'map', values: 'int' }] }],
        },
        { type: 'map', values: { type: 'map', values: 'int' } },
      ],
      default: null,
    },
  ],
});

async function loadIn(folder: string, format: string, schema?: string): Promise<TopicEncoder> {
  const request = parseSchemaFormat(format, schema) ?? assert.fail(format);
  const context = { registry: undefined, choices, folder, l10n };
  const loaded = await loadEncoder({ ...request, topic: 'berths', side: 'value' }, context);
  return loaded.failure === undefined ? loaded.encoder : assert.fail(loaded.failure.message);
}

describe('an Avro value with two meanings', () => {
  const createProject = useTemporaryProjects();
  const load = (format: string, schema?: string) =>
    loadIn(createProject({ 'berth.avsc': avro }), format, schema);

  for (const [form, schema] of [
    ['file(…)', 'file(berth.avsc)'],
    ['an inline schema', avro],
  ]) {
    it(`is rejected with ${form}, even if another branch of an outer union matches`, async () => {
      const encoder = await load('avro', schema);
      const explain = (json: string) =>
        encoder
          .encode(json)
          .problems?.map(({ message }) => message)
          .join();
      assert.match(explain('{"note": {"string": "x"}}') ?? '', /^note: .*\{"map": …\}.*avro\(FILE\)/);
      assert.match(explain('{"ship": {"load": {"int": 1}}}') ?? '', /^ship\.load: .*two meanings/);
    });
  }

  it('selects the named branch with the file in the format', async () => {
    const { encode } = await load('avro(berth.avsc)');
    assert.deepEqual(encode('{"note": {"string": "x"}}'), encode('{"note": "x"}'));
  });

  const mapOf = (values: unknown) => ({ type: 'map', values });
  const recordOf = (name: string, fields: Record<string, unknown>) => ({
    type: 'record',
    name,
    fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
  });
  const findProblems = async (schema: unknown, json: string) =>
    (await load('avro', JSON.stringify(schema))).encode(json).problems;

  it('is ignored in a branch that is not selected', async () => {
    const schema = [
      recordOf('Ship', { note: ['string', mapOf('string')], size: 'float' }),
      recordOf('Boat', { note: mapOf('string'), size: ['string', 'double'] }),
    ];
    const withSize = (size: string) => findProblems(schema, `{"note": {"string": "x"}, "size": ${size}}`);
    assert.equal(await withSize('"small"'), undefined);
    assert.equal(await withSize('0.123456789012'), undefined);
    assert.equal((await withSize('1'))?.length, 1);
  });

  it('is found after a wrapped value with one meaning', async () => {
    const schema = { type: 'array', items: ['string', mapOf('string')] };
    assert.equal((await findProblems(schema, '[{"map": {"a": "x"}}, {"string": "x"}]'))?.length, 1);
  });

  it('is not searched for repeatedly in nested unions', async () => {
    const schema = recordOf('Node', { next: ['string', mapOf('Node')] });
    const json = `${'{"next": {"string": '.repeat(30)}{"next": "x"}${'}}'.repeat(30)}`;
    assert.equal(await findProblems(schema, json), undefined);
  });

  it('has an error that does not suggest a second wrapper, which would change the data', async () => {
    const problems = await findProblems(['string', mapOf(['null', 'string'])], '{"map": {"string": "x"}}');
    assert.match(problems?.[0]?.message ?? '', /two meanings.*avro\(FILE\)/);
    assert.doesNotMatch(problems?.[0]?.message ?? '', /wrap it/);
  });

  it('does not include the values that have one meaning', async () => {
    const [strict, own] = [await load('avro', avro), await load('avro(berth.avsc)')];
    for (const json of [
      '{"note": "x"}',
      '{"note": {"a": "x"}}',
      '{"note": {"map": "x"}}',
      '{"note": {"map": {"string": "x"}}}',
      '{"note": {"string": "x", "a": "y"}}',
      '{"ship": {"Ship": {"load": {"a": 1}}}}',
    ]) {
      assert.equal(strict.encode(json).problems, undefined, json);
      assert.deepEqual(strict.encode(json), own.encode(json), json);
    }
  });
});

describe('a Protobuf value with two meanings', () => {
  const createProject = useTemporaryProjects();
  const load = (format: string, schema?: string) =>
    loadIn(createProject({ 'berth.proto': proto }), format, schema);

  it('is rejected with file(…), and the error names the field and the remedy', async () => {
    const encoder = await load('protobuf(Berth)', 'file(berth.proto)');
    for (const [json, field] of ambiguous) {
      const message = encoder.encode(json).problems?.[0]?.message ?? assert.fail(json);
      assert.ok(message.startsWith(`${field}: `), message);
      assert.match(message, /protobuf\(FILE, TYPE\)/);
    }
    assert.ok(encoder.forType('Ship')?.encode('{"cargo": {"fields": {}}}').problems);
    assert.ok(encoder.encode('{"marks": {"values": []}}').problems);
    assert.ok(encoder.encode('{"extra": {"type_url": "a/Ship", "value": ""}}').problems);
  });

  it('is ProtoJSON with the file in the format', async () => {
    const encoder = await load('protobuf(berth.proto, Berth)');
    for (const [json] of ambiguous) assert.equal(encoder.encode(json).problems, undefined, json);
  });

  it('does not include the values that only ProtoJSON can express', async () => {
    const encoder = await load('protobuf(Berth)', 'file(berth.proto)');
    const ships = '[{"cargo": {"a": {"fields": null}}}, {"cargo": {}}, {"cargo": null}]';
    assert.equal(
      encoder.encode(`{"note": {"a": 1}, "marks": [null], "ships": ${ships}}`).problems,
      undefined,
    );
  });
});
