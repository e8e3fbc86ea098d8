/**
 * Tests the matching rules of a trace. Each message passes through both prefilter stages and a real decoder.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { readFetchedRecords } from '../../../../src/client/consume/recordReader.ts';
import { RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { TracePrefilter } from '../../../../src/client/trace/tracePrefilter.ts';
import type { TraceRequest } from '../../../../src/client/trace/traceValue.ts';
import { ValueMatcher } from '../../../../src/client/trace/valueMatcher.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { VarintWriter, varintSize } from '../../../../src/formats/protocol/recordVarints.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { avroOrder, bytes, FakeRegistry, protoOrder } from '../schemas/orders.ts';

type Message = NonNullable<Parameters<typeof record>[1]> & { readonly keyFormat?: string };

/** Returns undefined if a prefilter stage or the matcher rejects the message. */
async function match(request: TraceRequest, message: Message): Promise<string | undefined> {
  const matcher = new ValueMatcher(request);
  const choices = message.keyFormat === undefined ? {} : { key: { format: message.keyFormat } };
  const decoder = new RecordDecoder({ registry: new FakeRegistry(), choices, l10n: englishLocalizer });
  const prefilter = new TracePrefilter(matcher.value, () => decoder);
  const { topic, key, value, headers } = record(0, { key: null, value: {}, ...message });
  const copy = (data: Uint8Array | null): Buffer | null => data && Buffer.from(data);
  const stored = {
    key: copy(key),
    value: copy(value),
    headers: headers.map((header) => ({ key: header.key, value: copy(header.value) })),
  };
  const batch = encodeBatch({ records: [{ key: null, value: Buffer.from('{"other":true}') }, stored] });
  const options = { selectFilter: () => prefilter.createBatchFilter(topic) };
  const candidate = readFetchedRecords({ topic, partition: 0, offset: 1 }, batch, options).next().value;
  if (candidate === undefined || !prefilter.acceptsRecord(candidate)) return undefined;
  const [decoded = candidate] = await decoder.decode([candidate]);
  return matcher.match(decoded);
}

function expectMatches(
  request: TraceRequest,
  cases: readonly (readonly [Message, string?])[],
): () => Promise<void> {
  return async () => {
    for (const [message, expected] of cases)
      assert.equal(await match(request, message), expected, JSON.stringify(message));
  };
}

const traceId = '4bf92f3577b34da6a3ce929d0e0e4736';
const uuid = '123e4567-e89b-12d3-a456-426614174000';

describe('the matching rules of a trace', () => {
  it(
    'matches a string whose letters are escaped',
    expectMatches({ value: 'ORD-20931' }, [[{ value: Buffer.from('{"id":"\\u004fRD-20931"}') }, 'value.id']]),
  );

  it(
    'matches a number with an exponent',
    expectMatches({ value: '12500000' }, [[{ value: Buffer.from('{"id":1.25E7}') }, 'value.id']]),
  );

  it(
    'matches whole values of any type',
    expectMatches({ value: '13' }, [
      [{ key: '13' }, 'key'],
      [{ key: bytes('00000000 0000000d'), keyFormat: 'long' }, 'key'],
      [{ key: bytes('00000000 0000000d') }, 'key'],
      [{ key: bytes('402a0000 00000000'), keyFormat: 'double' }, 'key'],
      [{ value: '13' }, 'value'],
      [{ value: { items: [{ price: 1 }, { price: '13' }] } }, 'value.items[1].price'],
      [{ value: '{ "constructor": { "id": 13 } }' }, 'value.constructor.id'],
      [{ headers: { attempt: '"13"' } }, 'header attempt'],
      [{ key: '130', value: { a: 'a13', b: 213, c: '13 apples', d: 13.5, e: -13, 13: 1 } }],
      [{ key: bytes('00000000 00000d00'), keyFormat: 'long', value: null }],
    ]),
  );

  it(
    'follows a key only to the same identifier',
    expectMatches({ value: '13', origin: { kind: 'key' }, originTopic: 'shop.orders' }, [
      [{ topic: 'payments', key: '13' }, 'key'],
      [{ key: bytes('3133 0000019000000000'), keyFormat: 'windowed' }, 'key.key'],
      [{ value: { customerId: 13, id: 13 } }, 'value.id'],
      [{ value: { payload: { after: { id: 13 } } } }, 'value.payload.after.id'],
      [{ topic: 'payments', value: { order_id: '13' } }, 'value.order_id'],
      [{ topic: 'payments', value: { order: { id: 13 } } }, 'value.order.id'],
      [{ headers: { 'X-Correlation-ID': '13' } }, 'header X-Correlation-ID'],
      [{ value: { customerId: 13, price: 13, paid: 13, items: [{ id: 13 }] }, headers: { attempt: '13' } }],
    ]),
  );

  it(
    'follows an ID field to keys, but not to the IDs of other entities',
    expectMatches(
      { value: '7', origin: { kind: 'field', path: ['value', 'customerId'] }, originTopic: 'orders' },
      [
        [{ value: { customer: { id: 7 } } }, 'value.customer.id'],
        [{ headers: { 'x-customer-id': '7' } }, 'header x-customer-id'],
        [{ topic: 'crm.customers', key: '7' }, 'key'],
        [{ key: '8', value: { id: 8, orderId: 7 } }],
      ],
    ),
  );

  it(
    'follows another field only by its name',
    expectMatches({ value: '200', origin: { kind: 'field', path: ['price'] } }, [
      [{ value: { item: { price: 200 } } }, 'value.item.price'],
      [{ key: '200', value: { id: 200, total: 200 } }],
    ]),
  );

  it(
    'matches a UUID anywhere, in any case and as bytes',
    expectMatches({ value: uuid, origin: { kind: 'key' } }, [
      [{ value: { cause: uuid.toUpperCase() } }, 'value.cause'],
      [{ headers: { kafka_correlationId: uuid } }, 'header kafka_correlationId'],
      [{ key: bytes(uuid.replaceAll('-', '')) }, 'key'],
      [{ value: { url: `/orders/${uuid}` } }],
    ]),
  );

  it(
    'matches a trace context by its trace ID',
    expectMatches({ value: `00-${traceId}-00f067aa0ba902b7-01` }, [
      [{ headers: { traceparent: `00-${traceId}-b7ad6b7169203331-00` } }, 'header traceparent'],
      [{ headers: { b3: `${traceId}-b7ad6b7169203331-1` } }, 'header b3'],
      [{ headers: { 'X-B3-TraceId': traceId } }, 'header X-B3-TraceId'],
      [{ headers: { 'uber-trace-id': `${traceId}:b7ad6b71:0:1` } }, 'header uber-trace-id'],
      [{ value: { traceId } }, 'value.traceId'],
      [{ headers: { traceparent: `00-${'1'.repeat(32)}-00f067aa0ba902b7-01` } }],
    ]),
  );

  it(
    'matches a 64-bit trace ID that is padded to 128 bits',
    expectMatches({ value: 'a3ce929d0e0e4736' }, [
      [
        { headers: { traceparent: '00-0000000000000000a3ce929d0e0e4736-b7ad6b7169203331-01' } },
        'header traceparent',
      ],
    ]),
  );

  it(
    'matches long integers exactly in JSON, Avro and Protobuf',
    expectMatches({ value: '9007199254740993' }, [
      [{ value: '{"id":9007199254740993}' }, 'value.id'],
      [{ value: '{"id":9007199254740992}' }],
      [{ value: bytes(`00 00000001 ${avroOrder}`) }, 'value.id'],
      [{ value: bytes(`00 00000002 0202 ${protoOrder}`) }, 'value.id'],
    ]),
  );

  it(
    'matches a value that Protobuf stores without its text',
    expectMatches({ value: 'true' }, [[{ value: bytes('00 00000002 00 2801') }, 'value.full']]),
  );

  it(
    'matches text that JSON has escaped',
    expectMatches({ value: 'a/é' }, [[{ value: '{"path":"a\\/\\u00e9"}' }, 'value.path']]),
  );

  it('never rejects a matching integer or text before decoding', async () => {
    const property = fc.property(
      fc.integer(),
      fc.string({ unit: 'grapheme', minLength: 1 }),
      async (id, name) => {
        const writer = new VarintWriter(
          varintSize(id) + varintSize(Buffer.byteLength(name)) + Buffer.byteLength(name),
        );
        writer.varint(id);
        writer.text(name);
        for (const value of [Buffer.concat([bytes('00 00000001'), writer.buffer]), { id, name }]) {
          assert.equal(await match({ value: String(id) }, { value }), 'value.id');
          assert.match((await match({ value: name }, { value })) ?? '', /^value\./);
        }
      },
    );
    await fc.assert(property);
  });
});
