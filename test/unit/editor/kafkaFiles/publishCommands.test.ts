/** Tests that Publish Messages from a File encodes with the topic's schema. */

import assert from 'node:assert/strict';
import type { RecordToSend } from '../../../../src/formats/messages/message.ts';
import type { DeclaredPayload } from '../../../../src/formats/messages/shape/declaredPayload.ts';
import { PublishHistory } from '../../../../src/views/dashboard/publish/publishHistory.ts';
import { listedRegistry } from '../../client/schemas/listedRegistry.ts';
import { resetUser, stub, user, window, withStubs, workspace } from '../fakeVscode.ts';

const { createWorkspaceScope } = await import('../../../../src/editor/schemas/encoders.ts');
const { publishFile } = await import('../../../../src/views/dashboard/publish/publishFile.ts');

const encodedOrder = Uint8Array.of(0, 0, 0, 0, 7, 2);
const loan: DeclaredPayload = {
  role: 'reads',
  site: { path: 'Desk.java', line: 0 },
  typeName: 'Loan',
  declaration: undefined,
  value: {
    type: 'object',
    properties: { isbn: { type: 'string' }, due: { type: 'string', format: 'date' } },
  },
  gaps: [],
  key: undefined,
  headers: [],
  typeId: undefined,
};

describe('publishing from the editor to a topic with a schema', () => {
  beforeEach(resetUser);
  after(() => {
    Object.assign(window, { showOpenDialog: stub });
    Object.assign(workspace, { fs: stub });
  });

  /** Returns the values that were sent. */
  async function publish(
    text: string,
    button: string,
    topic = 'orders',
    path = '/rows.csv',
  ): Promise<readonly unknown[]> {
    const sent: RecordToSend[] = [];
    const service = withStubs({
      profile: { name: 'local' },
      metadata: async () => ({ topics: [{ name: topic, partitions: [0] }] }),
      offsets: async () => [{ partition: 0, low: 0, high: 0 }],
      admin: { describeTopicConfigs: () => Promise.reject(new Error('Access denied.')) },
      async produce(records: readonly RecordToSend[]) {
        sent.push(...records);
        return [];
      },
    }) as never;
    Object.assign(window, {
      showOpenDialog: async () => [{ path: text.startsWith('{') ? '/orders.jsonl' : path }],
    });
    Object.assign(workspace, {
      fs: { stat: async () => ({ size: 1 }), readFile: async () => Buffer.from(text) },
    });
    user.selects = button;
    await publishFile({
      ...createWorkspaceScope(),
      service,
      registry: { ...listedRegistry, findSchema: async () => undefined },
      topic,
      findPayloads: async () => ({ payloads: [loan], useCount: 1, unreadCount: 0 }),
      publishHistory: new PublishHistory(),
    });
    return sent.map(({ value }) => value);
  }

  it('encodes a file', async () => {
    assert.deepEqual(await publish('{"id":1}\n', 'Publish'), [encodedOrder]);
  });

  it('sends binary data or an XML document as one message', async () => {
    for (const text of ['\n\x03A-7\x10\n', '<parcel>\r\n<id>7</id>\r\n</parcel>\r\n']) {
      assert.deepEqual(await publish(text, 'Publish', 'loans', '/parcel'), [Buffer.from(text)]);
    }
  });

  it('replaces the schema ID of another registry', async () => {
    const schema = { kind: 'AVRO', name: 'shop.Order', id: 99 };
    const line = JSON.stringify({ value: { id: 1 }, schema, exactValue: { base64: 'AAAAAGMC' } });
    assert.deepEqual(await publish(line, 'Publish'), [encodedOrder]);
  });

  it('gives CSV rows the types of the schema, or else of the code', async () => {
    assert.deepEqual(await publish('id\n001', 'Publish'), [encodedOrder]);
    assert.deepEqual(await publish('isbn\n978', 'Publish', 'loans'), [Buffer.from('{"isbn":"978"}')]);
  });

  it('omits an empty CSV cell if the code declares a format, such as a date', async () => {
    const values = await publish('isbn,due\n978,\n,20260301', 'Publish', 'loans');
    assert.deepEqual(values.map(String), ['{"isbn":"978"}', '{"isbn":"","due":"20260301"}']);
  });

  it('sends nothing from a file that does not match, and offers to publish it without encoding', async () => {
    assert.deepEqual(await publish('{"id":1}\n{"id":"x"}', 'Publish Without Encoding'), []);
    assert.match(user.messages[0] ?? '', /^error: orders.jsonl, line 2: The value cannot be encoded/);
    assert.equal(user.messages[1], 'information: Publish 2 messages to orders on local?');
  });
});
