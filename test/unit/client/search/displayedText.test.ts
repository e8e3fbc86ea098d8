/** Tests that Search and Trace find whatever Eddy displays. `EDDY_SEED` selects other messages. */
// @slow

import assert from 'node:assert/strict';
import { deflateSync, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { commandLineOptions } from '../../../../src/cli/common/commandLineOptions.ts';
import { parseReadArguments } from '../../../../src/cli/read/readArguments.ts';
import { type DecoderOptions, RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { createPrefilter } from '../../../../src/client/search/createPrefilter.ts';
import { MessageSelection } from '../../../../src/client/search/messageSelection.ts';
import { TraceSelector } from '../../../../src/client/trace/traceSelector.ts';
import { ValueMatcher } from '../../../../src/client/trace/valueMatcher.ts';
import { codecs } from '../../../../src/formats/compression/codecs.ts';
import { decodedText } from '../../../../src/formats/messages/decoded.ts';
import { compileFilter } from '../../../../src/formats/messages/filter/filter.ts';
import { maxJsonBytes } from '../../../../src/formats/messages/filter/recordFields.ts';
import { parseExactJson } from '../../../../src/formats/messages/json/json.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { decodeRecords, encodeBatch, type RecordFilter } from '../../../../src/formats/protocol/records.ts';
import { ActiveFilter } from '../../../../src/views/dashboard/messages/activeFilter.ts';
import { createFieldExpression } from '../../../../src/views/dashboard/messages/fieldExpressions.ts';
import { findFields } from '../../../../src/views/dashboard/messages/trace/traceFields.ts';
import { movePayloadFirst } from '../../../../webview/messages/movePayloadFirst.ts';
import { prettyLines } from '../../../../webview/messages/valueLines.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { bytes } from '../schemas/orders.ts';
import { parcels, storedForms, TierRegistry, toEnvelope } from './displayedMessages.ts';

const seed = Number(process.env.EDDY_SEED ?? 1);
const { signal } = new AbortController();

function createDecoder(choices: DecoderOptions['choices'] = {}): RecordDecoder {
  return new RecordDecoder({
    choices,
    registry: new TierRegistry(),
    detectsConnectJson: true,
    l10n: englishLocalizer,
  });
}

function createMessage(parts: Parameters<typeof record>[1]): StoredRecord {
  return record(0, { key: null, value: null, ...parts });
}

function passes({ key, value, headers }: StoredRecord, filter: RecordFilter | undefined): boolean {
  const storedHeaders = headers.map((header) => ({
    ...header,
    value: header.value && Buffer.from(header.value),
  }));
  const batch = encodeBatch({
    records: [{ key: key && Buffer.from(key), value: value && Buffer.from(value), headers: storedHeaders }],
  });
  return Array.from(decodeRecords(batch, codecs, undefined, filter)).length === 1;
}

function select(option: string): MessageSelection {
  return new MessageSelection(parseReadArguments(['orders', option], 0));
}

function assertRead(message: StoredRecord, option: string, decoder?: RecordDecoder): void {
  const selection = select(option);
  assert.equal(selection.select([message]).length, 1, option);
  const prefilter = selection.createPrefilter(() => decoder)?.(message.topic, message.batch);
  assert.ok(passes(message, prefilter), `the prefilter of ${option}`);
}

async function assertTraced(message: StoredRecord, value: string, decoder = createDecoder()): Promise<void> {
  assert.ok(new ValueMatcher({ value }).match(message), `trace ${value}`);
  const selector = new TraceSelector({ value }, new Map([[message.topic, decoder]]));
  assert.ok(passes(message, selector.prefilter.createBatchFilter(message.topic)), `first stage: ${value}`);
  assert.equal((await selector.select([message], signal)).length, 1, `second stage: ${value}`);
}

/** Returns the field values as a user types them. */
function listTypedValues(displayed: unknown): readonly string[] {
  if (typeof displayed === 'object') return Object.values(displayed ?? {}).flatMap(listTypedValues);
  const text = String(displayed);
  return text.startsWith('{') ? listTypedValues(parseExactJson(text)) : [text.normalize()];
}

/** Returns the lines that Messages displays for a JSON object, with and without their indentation. */
function listDisplayedLines(text: string): readonly string[] {
  if (!text.startsWith('{')) return [];
  const lines = Array.from(prettyLines(movePayloadFirst(text)), ({ tokens }) =>
    tokens.map((token) => token.text).join(''),
  );
  return [...new Set(lines.flatMap((line) => [line, line.trim(), line.trim().replace(/^("\w+":) /, '$1')]))];
}

describe('Search and Trace, with and without their prefilters', () => {
  for (const [name, { side = 'value', choice = { format: 'auto' }, encode }] of Object.entries(storedForms)) {
    it(`find every displayed value and line in ${name}`, async () => {
      const decoder = createDecoder({ [side]: choice });
      const property = fc.property(parcels, fc.uuid(), fc.nat(), async (parcel, uuid, cut) => {
        const stored = Buffer.from(encode(parcel, uuid));
        const [message] = await decoder.decode([createMessage({ [side]: stored })]);
        assert.ok(message);
        assert.equal(message.decoded?.[side]?.reason, undefined);
        const displayed = decodedText(message.decoded?.[side]) ?? String(stored);
        for (const line of listDisplayedLines(displayed)) assertRead(message, `--search=${line}`, decoder);
        for (const value of listTypedValues(displayed)) {
          const characters = [...value];
          assertRead(message, `--search=${value}`, decoder);
          assertRead(message, `--search=${characters.slice(cut % characters.length).join('')}`, decoder);
          await assertTraced(message, value, decoder);
        }
      });
      await fc.assert(property, { seed, numRuns: 8 });
    });
  }

  it('find a numeric key, a decimal and a date that the output does not decode', async () => {
    const value = toEnvelope({ id: 880_011, label: '', tier: '', day: 365, weight: 1.125 });
    const message = createMessage({ key: bytes('00000000 0000125c'), value });
    assertRead(message, '--key=4700');
    for (const text of ['4700', '880011', '1.125', '1971-01-01']) {
      assertRead(message, `--search=${text}`);
      await assertTraced(message, text);
    }
  });

  it('ignore only the whitespace between JSON tokens', () => {
    const message = createMessage({ value: '{"id" : 12,"note":"a,b:c","city":"Köln"}'.normalize('NFD') });
    for (const text of ['"ID": 12,', 'note": "a,', '"city": "Köln",', '12, "note"'])
      assertRead(message, `--search=${text}`);
    for (const text of [
      '"id": 1,',
      '"id": 1 2',
      '"note": "a, b:c"',
      '"note": "a.b',
      'b: c',
      '12 ',
      '"id":1,',
    ])
      assert.deepEqual(select(`--search=${text}`).select([message]), [], text);
  });

  it('find a compact field in JSON with any spacing, also inside a string', () => {
    const spaced = '{ "state" : "SENT",\n  "id": 7 }';
    for (const value of ['{"state":"SENT","id":7}', spaced, { body: spaced }])
      for (const text of ['"state":"SENT"', 'state":"SE', '"id":7', '{"state":"SENT","id":7}'])
        assertRead(createMessage({ value }), `--search=${text}`);
  });

  it('skip another value of a compact field before it is decoded', () => {
    const message = createMessage({ value: '{"state": "OPEN"}' });
    const prefilter = select('--search="state":"SENT"').createPrefilter(() => undefined);
    assert.equal(passes(message, prefilter?.(message.topic, message.batch)), false);
  });

  it('find a long line, and a text with thousands of tokens', () => {
    const note = 'x'.repeat(20_000);
    assertRead(createMessage({ value: `{"note":"${note}"}` }), `--search=  "note": "${note}",`);
    const brackets = '['.repeat(9_990);
    assertRead(createMessage({ value: `한[${brackets}` }), `--search=[ ${brackets}`);
  });

  it('find the end of a long list of equal numbers', () => {
    const message = createMessage({ value: `[${'0, '.repeat(200_000)}1,"a b"]` });
    const search = `--search=${'0, '.repeat(200)}1, `;
    assertRead(message, `${search}"a b"]`);
    assert.deepEqual(select(`${search}"ab"]`).select([message]), []);
  });

  it('do not ignore the spaces around a bracket or a part of a number', () => {
    const message = createMessage({ value: '{"id":123,"parts":[142,7]}' });
    for (const text of ['  142,', '  7', '"id": 123 ']) assertRead(message, `--search=${text}`);
    for (const text of ['] ', ' [', '  42,', '"id": 12 '])
      assert.deepEqual(select(`--search=${text}`).select([message]), [], text);
  });

  it('find the number in a binary header of Spring that the output does not decode', () => {
    const withHeader = (key: string): StoredRecord => ({
      ...createMessage({}),
      headers: [{ key, value: bytes('00000000 0000125c') }],
    });
    for (const name of ['kafka_dlt-original-offset', 'x-original-offset', 'retry_topic-attempts'])
      for (const decoder of [undefined, createDecoder()])
        assertRead(withHeader(name), '--search=4700', decoder);
    assert.deepEqual(select('--search=4700').select([withHeader('other')]), []);
  });

  it('treat the payload of an envelope as the key', () => {
    for (const [payload, value] of [
      [31, '31'],
      ['a"b', 'a"b'],
      [{ id: 31 }, '{"id":31}'],
    ] as const) {
      const message = createMessage({ key: JSON.stringify({ schema: {}, payload }) });
      assertRead(message, `--key=${value}`);
      assert.ok(new ValueMatcher({ value, origin: { kind: 'key' } }).match(message));
      assert.deepEqual(select('--key=3').select([message]), []);
    }
  });

  it('find a string that is copied from a row with its JSON escapes', async () => {
    const json = JSON.stringify({ note: '27" C:\\tmp\n' });
    for (const value of [json, { schema: {}, payload: json }])
      await assertTraced(createMessage({ value }), String.raw`27\" C:\\tmp\n`);
  });

  it('match decomposed text by whole syllables', () => {
    const message = createMessage({ key: '영수증'.normalize('NFD') });
    assertRead(message, '--key=영수증');
    assert.deepEqual(select('--search=영수즈').select([message]), []);
    const regex = compileFilter({ text: '^영.증$', mode: 'regex', matchCase: false });
    assert.equal('test' in regex && regex.test?.(message), true);
  });

  it('find a text that mixes composed and decomposed words', () => {
    const message = createMessage({ value: ['문서', '영수증'.normalize('NFD')].join('/') });
    assertRead(message, '--search=문서/영수증');
  });

  it('find text and fields at the end of a large value', async () => {
    const message = createMessage({ value: { padding: 'x'.repeat(1_100_000), city: 'Oslo' } });
    assertRead(message, '--search=oslo');
    assertRead(message, '--where=has(value.city)');
    await assertTraced(message, 'Oslo');
  });

  it('apply text functions to the text of a large JSON value', () => {
    const message = createMessage({ value: { padding: 'x'.repeat(300_000), cities: ['Oslo'] } });
    for (const expression of [
      'value.contains("Oslo")',
      'value.startsWith("{") && value.cities[0] == "Oslo"',
      'string(value).endsWith("]}")',
      'size(value) > 300000',
      'type(value) == map && value.exists(name, name == "cities")',
      'value.cities.exists(value, value.startsWith("Oslo"))',
    ])
      assertRead(message, `--where=${expression}`);
  });

  it('find a message by the filter that is built from each of its fields', async () => {
    const values = [
      toEnvelope({ id: 880_011, label: 'a"b', tier: 'Zone9', day: 365, weight: 1.125 }),
      JSON.stringify({ schema: { type: 'string' }, payload: '{"orderId": 205}' }),
    ];
    const key = JSON.stringify({ schema: { type: 'int32' }, payload: 205 });
    const decoder = createDecoder();
    for (const message of await decoder.decode(values.map((value) => createMessage({ key, value })))) {
      const inspected = { value: await decoder.inspect(message, 'value') };
      const fields = findFields(message, inspected, null, 'filter');
      assert.ok(fields.some(({ label }) => label.startsWith('value.payload')));
      for (const field of fields) {
        const expression = createFieldExpression(message, field);
        assert.ok(expression, field.label);
        assertRead(message, `--where=${expression}`, decoder);
        const filters = [{ text: expression, mode: 'expression', matchCase: false }] as const;
        const prefilter = createPrefilter({ filters }, () => decoder);
        assert.ok(passes(message, prefilter?.(message.topic)), expression);
      }
    }
  });
});

describe('messages that were not searched completely', () => {
  const listWarnings = (option: string, messages: readonly StoredRecord[]): readonly string[] => {
    const selection = select(option);
    assert.deepEqual(selection.select(messages), []);
    return selection.filterWarnings(commandLineOptions);
  };

  it('are counted if they exceed the size limit', () => {
    const messages = [createMessage({ value: Buffer.alloc(maxJsonBytes + 1, 'x') })];
    for (const option of ['--search=Oslo', '--where=has(value.city)'])
      assert.deepEqual(listWarnings(option, messages), ['1 message could not be evaluated: value > 16 MiB']);
    assert.deepEqual(listWarnings('--where=key == "value"', messages), []);
  });

  const route = Buffer.from(JSON.stringify({ stops: Array(20).fill('Bergen'), id: 880_011 }));

  it('are counted with the option that unpacks gzip', () => {
    for (const [side, option] of [
      ['value', '--search=Bergen'],
      ['value', '--where=has(value.stops)'],
      ['key', '--key=Bergen'],
    ] as const)
      assert.deepEqual(listWarnings(option, [createMessage({ [side]: gzipSync(route) })]), [
        `1 message could not be evaluated: ${side} is compressed with gzip. Add --${side}-format gzip.`,
      ]);
  });

  it('pass the prefilters of Search and Trace if they have another compression', async () => {
    const values = {
      zlib: deflateSync(route),
      snappy: codecs.compress(2, route),
      lz4: codecs.compress(3, route),
      zstd: codecs.compress(4, route),
    };
    for (const [name, value] of Object.entries(values)) {
      const message = createMessage({ value });
      const prefilter = select('--search=Oslo').createPrefilter(() => undefined);
      assert.ok(passes(message, prefilter?.(message.topic, message.batch)), name);
      assert.deepEqual(listWarnings('--search=Oslo', [message]), [
        `1 message could not be evaluated: value is compressed with ${name}`,
      ]);
      const selector = new TraceSelector({ value: '770022' }, new Map([[message.topic, createDecoder()]]));
      assert.ok(passes(message, selector.prefilter.createBatchFilter(message.topic)), name);
      await selector.select([message], signal);
      assert.equal(selector.gaps[0]?.messages, 1, name);
    }
  });

  it('are reported if they are binary, but not if they are FIX or Latin-1 text', () => {
    const opaque = [createMessage({ value: bytes('c1 9e 05 f3 77 12 ab') })];
    assert.match(listWarnings('--search=Oslo', opaque).join(), /only their bytes.*--value-format/);
    const filter = new ActiveFilter();
    filter.change({ text: 'Oslo', mode: 'text', matchCase: false });
    assert.deepEqual(
      opaque.filter((message) => filter.test?.(message)),
      [],
    );
    assert.equal(filter.summarizeUnevaluated(opaque)?.count, 1);
    for (const text of ['8=FIX.4.4\x0135=D\x01', 'Tromsø sentrum'])
      assert.deepEqual(
        listWarnings('--search=Oslo', [createMessage({ value: Buffer.from(text, 'latin1') })]),
        [],
      );
  });

  it('are counted by a text filter in Messages', async () => {
    const messages = await createDecoder().decode([createMessage({ value: bytes('00 00000063 02') })]);
    const filter = new ActiveFilter();
    filter.change({ text: 'Zone9', mode: 'text', matchCase: false });
    assert.deepEqual(
      messages.map((message) => filter.test?.(message)),
      [false],
    );
    assert.equal(filter.summarizeUnevaluated(messages)?.count, 1);
  });

  it('are reported if an expression has compared the encoded decimals of Connect', async () => {
    const value = toEnvelope({ id: 1, label: '', tier: '', day: 365, weight: 1.125 });
    const messages = [createMessage({ value })];
    const option = '--where=value.payload.weight == "2.125"';
    assert.match(listWarnings(option, messages).join(), /--value-format connect-json/);
    const decoded = await createDecoder({ value: { format: 'connect-json' } }).decode(messages);
    assert.deepEqual(listWarnings(option, decoded), []);
    assert.deepEqual(listWarnings('--where=offset == 9', messages), []);
  });

  it('are counted if their schema is unknown', async () => {
    const decoder = createDecoder();
    const message = createMessage({ key: bytes('00 00000063 02') });
    const messages = await decoder.decode([message, message]);
    const detail = messages[0]?.decoded?.key?.reason;
    for (const option of ['--search=Zone9', '--key=Zone9', '--where=key == "Zone9"'])
      assert.deepEqual(listWarnings(option, messages), [`2 messages could not be evaluated: ${detail}`]);
    const selector = new TraceSelector({ value: 'Zone9' }, new Map([[message.topic, decoder]]));
    await selector.select(messages, signal);
    assert.deepEqual(selector.gaps, [{ topic: message.topic, reason: 'undecoded', messages: 2, detail }]);
  });
});
