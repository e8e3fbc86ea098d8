/** Tests how the text of an editor becomes messages, and which choices Publish File Again repeats. */
import assert from 'node:assert/strict';
import type { RecordToSend } from '../../../../../src/formats/messages/message.ts';
import { chooseKey } from '../../../../../src/views/dashboard/publish/chooseKey.ts';
import { PublishHistory } from '../../../../../src/views/dashboard/publish/publishHistory.ts';
import { publishText, type TextChoices } from '../../../../../src/views/dashboard/publish/publishText.ts';
import { listedRegistry } from '../../../client/schemas/listedRegistry.ts';
import { withStubs } from '../../../editor/fakeVscode.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

const asMessages = 'Messages with their own keys and headers';
const asObjects = '2 messages, one per JSON object';
const order = '{"key":"a","value":"paid","headers":{"trace":"7"}}';
const tombstone = '{"key":"b","value":null}';

/** An open file that stores its choices as the editor does. */
class OpenFile {
  topic = 'loans';
  clusterId = 'embedded';
  last: TextChoices | undefined;
  host = new ScriptedHost();
  acceptsNotification = false;
  undecodedBytes: Buffer | undefined;

  /** Returns the key, the value and the headers of each sent message. */
  async publish(text: string | string[], ...inputs: readonly string[]): Promise<readonly string[]> {
    const { topic } = this;
    const sent: RecordToSend[] = [];
    const host = new ScriptedHost(...inputs);
    if (this.acceptsNotification) host.notify = async () => 'Publish Without Encoding';
    this.host = host;
    const service = withStubs({
      profile: { id: this.clusterId, name: 'local' },
      metadata: async () => ({ topics: [{ name: topic, partitions: [0] }] }),
      offsets: async () => [{ partition: 0, low: 0, high: 0 }],
      admin: { describeTopicConfigs: () => Promise.reject(new Error('Access denied.')) },
      async produce(records: readonly RecordToSend[]) {
        sent.push(...records);
        return [];
      },
    }) as never;
    await publishText(host, {
      name: 'open.json',
      texts: [text].flat(),
      undecodedBytes: this.undecodedBytes,
      last: this.last,
      chooseTarget: async () => ({
        host,
        service,
        topic,
        registry: listedRegistry,
        project: { folders: () => [] },
        publishHistory: new PublishHistory(),
        findPayloads: async () => undefined,
      }),
      saveChoices: async (choices) => {
        this.last = JSON.parse(JSON.stringify(choices));
      },
    });
    return sent.map(formatRecord);
  }
}

function formatRecord({ key, value, headers = [] }: RecordToSend): string {
  const toText = (bytes: Uint8Array | null | undefined): string => String(bytes && Buffer.from(bytes));
  const pairs = headers.map((header) => `${header.key}=${toText(header.value)}`);
  return [toText(key), toText(value), ...pairs].join(' ');
}

describe('publishText', () => {
  const exports = {
    'JSON Lines': `${order}\r\n${tombstone}\r\n`,
    'a JSON array': `[\n  ${order},\n  ${tombstone}\n]`,
    selections: [order, tombstone],
  };
  for (const [name, text] of Object.entries(exports))
    it(`keeps the keys, headers and tombstones of ${name}, and repeats that without a prompt`, async () => {
      const file = new OpenFile();
      assert.deepEqual(await file.publish(text, asMessages, 'Publish'), ['a paid trace=7', 'b null']);
      assert.deepEqual(await file.publish(text), ['a paid trace=7', 'b null']);
    });

  it('repeats the options of the preview', async () => {
    const file = new OpenFile();
    await file.publish(tombstone, asMessages, 'Options…', 'Add header', 'from=test', 'Publish');
    assert.deepEqual(await file.publish(tombstone), ['b null from=test']);
  });

  it('prompts once for the encoding of a file that the editor could not decode', async () => {
    const file = new OpenFile();
    file.undecodedBytes = Buffer.from('{"key":"a","value":"caf\xe9"}', 'latin1');
    const shown = file.undecodedBytes.toString();
    assert.deepEqual(await file.publish(shown), []);
    assert.deepEqual(await file.publish(shown, 'Windows-1252', asMessages, 'Publish'), ['a café']);
    assert.deepEqual(await file.publish(shown), ['a café']);
    // The file was saved as UTF-8.
    file.undecodedBytes = undefined;
    assert.deepEqual(await file.publish('{"key":"a","value":"thé"}'), ['a thé']);
  });

  it('shows the preview again for a first tombstone, and on another cluster', async () => {
    const file = new OpenFile();
    await file.publish(order, asMessages, 'Publish');
    assert.deepEqual(await file.publish(tombstone), []);
    assert.match(file.host.confirmations[0]?.detail ?? '', /Tombstones: 1/);
    file.clusterId = 'staging';
    assert.deepEqual(await file.publish(order), []);
    assert.equal(file.host.confirmations.length, 1);
  });

  it('sends other text unchanged, including invalid JSON', async () => {
    for (const text of ['{\n  "id": 1\n}\n', '{"id":', '[1,2]', 'a,b\nc,d', '1\n2', ''])
      assert.deepEqual(await new OpenFile().publish(text, 'k'), [`k ${text}`]);
  });

  it('sends a value that resembles an export unchanged on request', async () => {
    const file = new OpenFile();
    await file.publish(order, 'The whole text as one value', 'k');
    assert.deepEqual(await file.publish(order), [`k ${order}`]);
  });

  it('gives each object its own key, with the choices that 0.5.0 stored', async () => {
    for (const text of ['{"id":"a"}\r\n\r\n{"id":2}\r\n', '[{"id":"a"},{"id":2}]']) {
      const file = new OpenFile();
      file.last = { topic: 'loans', key: { field: 'id' } };
      await file.publish(text, asObjects);
      assert.deepEqual(await file.publish(text), ['a {"id":"a"}', '2 {"id":2}']);
    }
  });

  it('does not send several messages as one after a wrong edit', async () => {
    const file = new OpenFile();
    await file.publish('{"id":1}\n{"id":2}', asObjects, '');
    assert.deepEqual(await file.publish('{"id":1}\n{"id"'), []);
    assert.match(file.host.messages.join(), /open.json, line 2: .* Nothing was sent/);
    assert.deepEqual(await file.publish('{"id":1}\n2'), []);
    assert.deepEqual(await new OpenFile().publish(`[\n${order}\n${tombstone}]`, asMessages), []);
  });

  it('encodes a value, or sends text that does not match the schema only on request', async () => {
    const file = new OpenFile();
    file.topic = 'orders';
    assert.deepEqual(await file.publish('{"id":1}', ''), ['undefined \0\0\0\0\x07\x02']);
    assert.deepEqual(await file.publish('text'), []);
    file.acceptsNotification = true;
    assert.deepEqual(await file.publish('text'), ['undefined text']);
  });

  it('removes the quotes of a typed key only under a string schema', async () => {
    const file = new OpenFile();
    assert.deepEqual(await file.publish('{"id":1}', '"a"'), ['"a" {"id":1}']);
    file.topic = 'orders';
    file.last = undefined;
    assert.deepEqual(await file.publish('{"id":1}', '"a"'), ['\0\0\0\0\x08\x02a \0\0\0\0\x07\x02']);
  });
});

describe('chooseKey', () => {
  const choose = (values: readonly string[], ...inputs: readonly string[]) =>
    chooseKey(new ScriptedHost(...inputs), 'Publish', values, [{ field: 'id' }]);

  it('prompts unless every value has the key field', async () => {
    assert.deepEqual(await choose(['{"id":1}', '{"id":2}']), { field: 'id' });
    assert.deepEqual(await choose(['{"id":1}', '{}'], 'typed'), { text: 'typed' });
    assert.equal(await choose(['{}']), undefined);
  });

  it('links a key to an equal field', async () => {
    assert.deepEqual(await choose(['{"isbn":"a"}'], 'a'), { field: 'isbn' });
    assert.deepEqual(await choose(['{"isbn":"a"}'], 'b'), { text: 'b' });
  });
});
