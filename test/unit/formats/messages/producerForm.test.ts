/** Tests that a message converts to a readable Publish form and `.kafka` block without changing its bytes. */
import assert from 'node:assert/strict';
import {
  planProducerText,
  readProducerText,
  writeProducerText,
} from '../../../../src/formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../../src/formats/kafkaFile/render.ts';
import { toProducerText } from '../../../../src/formats/messages/producerForm.ts';
import { countingFunctions } from '../kafkaFile/countingFunctions.ts';

type Bytes = string | Uint8Array | null;

const bytes = (content: Bytes) => (typeof content === 'string' ? Buffer.from(content) : content);

function form(value: Bytes, key: Bytes = null, ...headers: readonly (readonly [string, Bytes])[]) {
  return toProducerText({
    topic: 'a.b',
    key: bytes(key),
    value: bytes(value),
    headers: headers.map(([name, content]) => ({ key: name, value: bytes(content) })),
  });
}

const block = (...parts: Parameters<typeof form>) =>
  writeProducerText(form(...parts)).replace(/^PRODUCER\ntopic: a\.b\n/, '');

describe('toProducerText', () => {
  it('produces a readable block', () => {
    assert.equal(
      block('{"a":1}', 'k', ['source', 'app'], ['trace', 'x=y']),
      'key: k\nheaders: source=app, trace=x=y\n{"a":1}\n###\n',
    );
    assert.equal(block(null), '-- @tombstone\n###\n');
  });

  it('encodes binary data as base64', () => {
    const value = new Uint8Array([0, 255, 128, 65]);
    const { value: text, valueFormat } = form(value);
    assert.deepEqual([text, valueFormat], ['AP+AQQ==', 'string(base64)']);
    assert.equal(block(value), 'value-format: string(base64)\nAP+AQQ==\n###\n');
  });

  it('escapes template syntax in the message and allows new templates', () => {
    const text = form('Hello {{person.firstName}}, {{name}}', '{{$timestamp}}');
    assert.equal(text.value, "Hello {{'{{person.firstName}}'}}, {{'{{name}}'}}");
    assert.equal(text.key, "{{'{{$timestamp}}'}}");
    const planned = planProducerText({ ...text, value: `${text.value} {{$timestamp}}` }, countingFunctions());
    assert.ok('plan' in planned);
    const rendered = renderRecord(planned.plan, 1, 7, countingFunctions());
    assert.ok('value' in rendered);
    assert.equal(String(rendered.value.value), 'Hello {{person.firstName}}, {{name}} 7');
  });

  it('uses @header pragmas for headers that the headers property cannot express', () => {
    assert.equal(
      block('v', '', ['a', '1'], ['a', null], ['b', 'x, y'], ['', ''], ['c', new Uint8Array([255])]),
      [
        '-- @key: ""',
        'headers: a=1',
        '-- @header: ["a", null]',
        '-- @header: ["b", "x, y"]',
        '-- @header: ["", "", "string"]',
        '-- @header: ["c", "/w==", "string(base64)"]',
        'v',
        '###\n',
      ].join('\n'),
    );
  });

  it('adds an empty line before a value that looks like a property', () => {
    assert.equal(block('Key: a'), '\nKey: a\n###\n');
  });

  it('round-trips through a block', () => {
    const text = form('a\n{{b}}', '', ['a', null], ['a', ''], ['', 'x']);
    assert.deepEqual(readProducerText(writeProducerText(text)), text);
  });
});
