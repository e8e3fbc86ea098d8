/** Tests how the editor encodes a file or a selection with the topic's schema or format. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { encodeTypedKey, encodeValue } from '../../../../../src/client/produce/encoding/payloadEncoders.ts';
import { loadTopicEncoders } from '../../../../../src/client/produce/encoding/topicEncoders.ts';
import { RegistryError, type RegistryService } from '../../../../../src/client/schemas/registryService.ts';
import { noChoices, type SchemaChoiceEntry } from '../../../../../src/client/schemas/topicChoices.ts';
import type { MessageToSend } from '../../../../../src/formats/messages/message.ts';
import { listedRegistry } from '../../schemas/listedRegistry.ts';
import { readInput } from '../input/readInput.ts';

function load(topic: string, registry: RegistryService | undefined, key?: SchemaChoiceEntry) {
  const choices = { ...noChoices, choices: key ? [{ ...key, topic, side: 'key' as const }] : [] };
  return loadTopicEncoders(topic, { registry, choices, folder: import.meta.dirname, l10n: englishLocalizer });
}

async function loadEncoders(...args: Parameters<typeof load>) {
  const loaded = await load(...args);
  assert.ok('encoders' in loaded);
  return loaded.encoders;
}

const toHex = ({ key, value }: MessageToSend): string =>
  [key, value].map((bytes) => Buffer.from(bytes ?? []).toString('hex')).join(' ');

describe('the default encoders of a topic', () => {
  it('encodes JSON Lines, arrays and CSV with the subjects of the topic', async () => {
    const encoders = await loadEncoders('orders', listedRegistry);
    const files = {
      'a.jsonl': '{"key":"a","value":{"id":1}}',
      'a.json': '[{"key":"a","value":"{\\"id\\":1}"}]',
      'a.csv': 'key,value\na,"{""id"":1}"',
    };
    for (const [fileName, text] of Object.entries(files)) {
      const { messages } = await readInput(text, { fileName, encoders });
      assert.deepEqual(messages.map(toHex), ['00000000080261 000000000702']);
    }
    const { messages, error } = await readInput('{"id":1}\n{"id":"x"}', { fileName: 'a.jsonl', encoders });
    assert.deepEqual(messages.map(toHex), [' 000000000702']);
    assert.match(error, /^2 The value cannot be encoded/);
  });

  it('publishes exported bytes unchanged', async () => {
    const encoders = await loadEncoders('orders', listedRegistry, { format: 'long' });
    const lines = [
      '{"offset":0,"key":"7","value":{"base64":"AAE="}}',
      '{"key":7,"exactKey":"a","value":{"id":1},"schema":{},"exactValue":"b"}',
    ];
    const { messages } = await readInput(lines.join('\n'), { encoders });
    assert.deepEqual(messages.map(toHex), ['37 0001', '61 62']);
  });

  it('takes the types of CSV columns from the schema', async () => {
    const encoders = await loadEncoders('orders', listedRegistry);
    const { warnings } = await readInput('id\n1', { fileName: 'a.csv', encoders });
    assert.match(warnings.join(), /the types of shop\.Order\.$/);
  });

  it('encodes a selection and its key', async () => {
    const encoders = await loadEncoders('orders', listedRegistry, { format: 'short' });
    const key = encodeTypedKey('3', encoders, 1);
    assert.equal(
      toHex({ key, value: encodeValue(Buffer.from('{"id":1}'), encoders, 1) }),
      '0003 000000000702',
    );
    assert.throws(() => encodeValue(Buffer.from('x'), encoders, 2), { line: 2 });
  });

  it('has no encoder without a schema, or for a format that is only for reading', async () => {
    assert.equal((await loadEncoders('other', listedRegistry)).size, 0);
    assert.equal((await loadEncoders('orders', undefined, { format: 'windowed(long)' })).size, 0);
  });

  it('fails if the schema cannot be loaded', async () => {
    const version = () => Promise.reject(new RegistryError('rejected', 'No access.'));
    assert.ok('conflict' in (await load('orders', { ...listedRegistry, version })));
    assert.ok('conflict' in (await load('orders', listedRegistry, { subject: 'missing' })));
  });
});
