/** Tests the values that ProtoJSON and "Tools for Apache Kafka" encode differently. */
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

describe('a Protobuf value with two meanings', () => {
  const createProject = useTemporaryProjects();

  async function load(format: string, schema?: string): Promise<TopicEncoder> {
    const folder = createProject({ 'berth.proto': proto });
    const request = parseSchemaFormat(format, schema) ?? assert.fail(format);
    const context = { registry: undefined, choices, folder, l10n };
    const loaded = await loadEncoder({ ...request, topic: 'berths', side: 'value' }, context);
    return loaded.failure === undefined ? loaded.encoder : assert.fail(loaded.failure.message);
  }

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
