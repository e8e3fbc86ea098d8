/** Tests which keys lose their JSON quotes if the topic's key has a string schema. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { createTopicDecoder } from '../../../../../src/client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../../../../src/client/formats/loadTopicShape.ts';
import type { PublishChoices } from '../../../../../src/client/produce/planPublishing.ts';
import { loadEncoder } from '../../../../../src/client/schemas/encoder.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import type { MessageOverrides } from '../../../../../src/formats/messages/input/messageOverrides.ts';
import { loadMessageFixer } from '../../../../../src/services/run/fixMessages.ts';
import { acceptUnquotedKey } from '../../../../../src/services/run/planEncoders.ts';
import { useTemporaryProjects } from '../../../services/project/compose/temporaryProject.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';
import { listedRegistry as registry } from '../../schemas/listedRegistry.ts';
import { readInput } from '../input/readInput.ts';
import { planEncoders } from './planTopic.ts';

/** The frame of `orders-key`, and the length of a short Avro string. */
const toAvro = (text: string): string => `\0\0\0\0\x08${String.fromCharCode(text.length * 2)}${text}`;

async function readKey(input: string, overrides: MessageOverrides, choices: PublishChoices = {}) {
  const encoders = await planEncoders({ 'value-format': 'string', ...choices }, 'orders', registry);
  const { messages, error } = await readInput(input, { encoders, overrides });
  return error || Buffer.from(messages[0]?.key ?? []).toString();
}

describe('a key under a string schema', () => {
  const createProject = useTemporaryProjects();
  const contents = {
    '"dock"': 'dock',
    ' "dock" ': 'dock',
    '""': '',
    '"\\"dock\\""': '"dock"',
    '"d\\u006fck"': 'dock',
    '"[7]"': '[7]',
    dock: 'dock',
    '7': '7',
    '"dock': '"dock',
    '"dock" "gate"': '"dock" "gate"',
  };
  for (const [key, content] of Object.entries(contents))
    it(`is <${content}> if it is typed as <${key}>`, async () => {
      assert.equal(await readKey(`${key}|v`, { keySeparator: '|' }), toAvro(content));
      assert.equal(await readKey('v', { key }), toAvro(content));
      assert.equal(await readKey('{"key":"old","value":null}', { key }), toAvro(content));
    });

  it('loses its quotes under a schema that an option selects', async () => {
    const root = createProject({ 'key.json': '{"type":"string"}', 'key.avsc': '["null","string"]' });
    const read = (file: string) =>
      readKey('v', { key: '"dock"' }, { 'key-schema': `${root}/${file}`, 'no-schema-id': true });
    assert.equal(await read('key.json'), '"dock"');
    assert.equal(await read('key.avsc'), '\x02\x08dock');
  });

  it('is the same with and without quotes in the form and in a block', async () => {
    const { schema } = (await planEncoders({}, 'orders', registry)).get('key') ?? {};
    const encoder = acceptUnquotedKey(schema ?? assert.fail(), 'key');
    for (const [key, content] of Object.entries(contents)) {
      const encoded = encoder.encode(key);
      assert.equal(encoded.problems ?? Buffer.from(encoded.bytes).toString(), toAvro(content));
    }
  });

  it('keeps its quotes with the format string, and in a field', async () => {
    assert.equal(await readKey('"dock"|v', { keySeparator: '|' }, { 'key-format': 'string' }), '"dock"');
    assert.equal(await readKey('{"key":"\\"dock\\"","value":"v"}', {}), toAvro('"dock"'));
    assert.equal(await readKey('{"place":"\\"dock\\""}', { keyField: 'place' }), toAvro('"dock"'));
  });

  it('gets no quotes from the fix that takes a missing key from the value', async () => {
    const recent = ['dock', 'gate', 'yard'].map((placeId, offset) =>
      record(offset, { key: Buffer.from(toAvro(placeId)), value: { placeId } }),
    );
    const decoder = createTopicDecoder('orders', { registry, teamChoices: noChoices, detects: true, l10n });
    const shape = await loadTopicShape({} as never, 'orders', decoder, { readSample: async () => recent });
    const context = { registry, choices: noChoices, folder: '.', l10n };
    const fix = await loadMessageFixer(shape ?? assert.fail(), (request) => loadEncoder(request, context));
    const fixed = fix({ value: Buffer.from('{"placeId":"pier"}') });
    assert.equal(Buffer.from(fixed?.key ?? []).toString(), toAvro('pier'));
  });
});
