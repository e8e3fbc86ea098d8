/** Tests the details and the trace of messages that Kafka Connect's `JsonConverter` has written. */
import assert from 'node:assert/strict';
import { toRecordDetail } from '../../../../../src/views/dashboard/messages/recordViews.ts';
import { findFields } from '../../../../../src/views/dashboard/messages/trace/traceFields.ts';
import { movePayloadFirst } from '../../../../../webview/messages/movePayloadFirst.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

const wrap = (payload: unknown): string => JSON.stringify({ schema: { optional: false }, payload });

describe('Connect envelopes in Messages', () => {
  const clock = useFakeClock();
  const change = record(0, { key: wrap({ id: 13 }), value: wrap({ after: { id: 13 } }) });
  const event = record(0, { topic: 'outbox', key: wrap('13'), value: wrap('{"ref": "a1"}') });
  const listOffered = (message: typeof event, purpose: 'trace' | 'filter'): readonly string[] =>
    findFields(message, {}, null, purpose).map(({ label, value }) => `${label} ${value}`);

  it('traces a key from a change event to the outbox event, and back', async () => {
    const page = new MessagesPage(clock);
    await page.createTopics('orders', 'outbox');
    await page.cluster.add([change, event]);
    for (const topic of ['orders', 'outbox']) {
      const position = { topic, partition: 0, offset: 0 };
      await page.read(topic);
      await page.send({ type: 'selectRecord', position, all: false });
      await page.send({ type: 'startTrace', position, names: ['key'] });
      assert.equal(page.last('trace').trace?.steps.length, 2);
    }
    page.session.close();
  });

  it('offers the payload for a trace, including the JSON inside a string', () => {
    const expected = ['key 13', 'key.payload 13', 'value.payload {"ref": "a1"}', 'value.payload.ref a1'];
    assert.deepEqual(listOffered(event, 'trace'), expected);
    assert.equal(listOffered(record(0, { key: wrap({ a: 1, b: 2 }) }), 'trace')[0], 'key {"a":1,"b":2}');
  });

  it("offers Debezium's context headers last", () => {
    const headers = ['__debezium.context.taskId', 'id'].map((key) => ({ key, value: Buffer.from('0') }));
    const message = { ...record(0, { key: null, value: { ref: 'a1' } }), headers };
    const expected = ['headers.id 0', 'value.ref a1', 'headers["__debezium.context.taskId"] 0'];
    assert.deepEqual(listOffered(message, 'trace'), expected);
  });

  it('offers only exact values for a filter', () => {
    const expected = [`key ${wrap('13')}`, 'key.payload 13', 'value.payload {"ref": "a1"}'];
    assert.deepEqual(listOffered(event, 'filter'), expected);
  });

  it('finds a schema field by its path, and offers it outside an envelope', () => {
    assert.equal(findFields(event, {}, ['value', 'schema', 'optional'], 'trace')[0]?.value, 'false');
    const other = record(0, { key: null, value: { schema: 'v2', payload: 1 } });
    assert.deepEqual(listOffered(other, 'trace'), ['value.schema v2', 'value.payload 1']);
  });

  it('shows the payload before the schema, with all digits', () => {
    const schema = '"schema":{"fields":[{"doc":"}"}],"payload":1}';
    assert.equal(movePayloadFirst(`{${schema},"payload":1.50}`), `{"payload":1.50,${schema}}`);
    for (const other of [`{${schema}}`, `{${schema},"id":1}`]) assert.equal(movePayloadFirst(other), other);
  });

  it('uses the payload of the key as the title of the details', () => {
    assert.equal(toRecordDetail(change, false).keyPayload, '{"id":13}');
    assert.equal(toRecordDetail(record(0, { key: '13' }), false).keyPayload, undefined);
  });
});
