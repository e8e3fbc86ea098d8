import assert from 'node:assert/strict';
import { NumberFormatter } from '../../../../webview/format/format.ts';
import { progress } from '../../../../webview/progress/progressState.ts';
import {
  describePublishResult,
  listSendDetails,
  listSendProblems,
} from '../../../../webview/publish/describeResult.ts';
import { convertFormat, countEncodedBytes } from '../../../../webview/publish/formats.ts';
import { editRow, removeRow, withEmptyRow } from '../../../../webview/publish/headerRows.ts';
import {
  hasLiteral,
  hasTemplate,
  quoteTemplate,
  unescapeLiterals,
} from '../../../../webview/publish/templates.ts';
import { classifyValue } from '../../../../webview/publish/valueHint.ts';
import { sends } from '../fixtures/sampleData.ts';

describe('header rows', () => {
  const rows = [{ key: 'a', value: '1' }];

  it('appends an empty row, and another when that one is edited', () => {
    assert.deepEqual(withEmptyRow(rows), [...rows, { key: '', value: '' }]);
    const next = editRow(rows, 1, { key: 'b' });
    assert.deepEqual(next, [...rows, { key: 'b', value: '' }]);
    assert.equal(withEmptyRow(next).length, 3);
  });

  it('keeps a value that is typed before its name', () => {
    assert.deepEqual(editRow([], 0, { value: 'x' }), [{ key: '', value: 'x' }]);
  });

  it('drops empty rows only at the end', () => {
    assert.deepEqual(editRow(rows, 0, { key: '', value: '' }), []);
    const twoRows = [...rows, { key: 'b', value: '2' }];
    assert.deepEqual(editRow(twoRows, 0, { key: '', value: '' }), [
      { key: '', value: '' },
      { key: 'b', value: '2' },
    ]);
  });

  it('keeps a row that has only a format', () => {
    const formatOnly = [{ key: '', value: '', format: 'null' }];
    assert.deepEqual(editRow(formatOnly, 1, {}), formatOnly);
  });

  it('removes a row', () =>
    assert.deepEqual(removeRow([...rows, { key: 'b', value: '' }], 0), [{ key: 'b', value: '' }]));
});

describe('quoteTemplate', () => {
  const uuid = '{{string.uuid}}';

  it('quotes generated text that is a JSON value', () => {
    for (const before of ['{"id": ', '[', '["a\\"", '])
      assert.equal(quoteTemplate(uuid, before), `"${uuid}"`);
  });

  it('adds no quotes in a string, in plain text or to a number', () => {
    for (const before of ['{"id": "a:', '', 'id: ', '[INFO] ', `${uuid},`])
      assert.equal(quoteTemplate(uuid, before), uuid);
    assert.equal(quoteTemplate('{{number.int}}', '{"id": '), '{{number.int}}');
  });
});

describe('classifyValue', () => {
  it('reports a template that generates text outside a string', () => {
    assert.equal(classifyValue('{"id": {{string.uuid}}}').kind, 'brokenJson');
    assert.equal(classifyValue('{"id": "{{string.uuid}}"}').kind, 'json');
  });

  it('recognizes JSON, text and an empty value', () => {
    assert.deepEqual(classifyValue('{"a":{"b":1}}'), { kind: 'json' });
    assert.deepEqual(classifyValue(' 12.5e3 '), { kind: 'json' });
    assert.deepEqual(classifyValue('hello'), { kind: 'text' });
    assert.deepEqual(classifyValue(' \n'), { kind: 'empty' });
  });

  it('treats templates as valid JSON values', () => {
    const value = '{ "id": "{{string.uuid}}", "at": {{$timestamp}}, "n": {{number.int({"min":1})}} }';
    assert.deepEqual(classifyValue(value), { kind: 'json' });
    assert.deepEqual(classifyValue('{ "at": {{$timestamp}}\n}}'), {
      kind: 'brokenJson',
      at: { line: 2, column: 2 },
    });
  });

  it('reports the position of a JSON error', () => {
    const at = (line: number, column: number) => ({ kind: 'brokenJson', at: { line, column } });
    assert.deepEqual(classifyValue('{\n  "a": 1,\n}'), at(3, 1));
    assert.deepEqual(classifyValue('{\n  "a": 1'), at(2, 9));
    assert.deepEqual(classifyValue('{\n  "a": {{number.int}} "b": 2\n}'), at(2, 23));
  });
});

describe('literal and encoded text', () => {
  it('distinguishes escaped literals from templates and keeps the surrounding JSON valid', () => {
    const literal = `{ "text": "Hello {{'{{person.firstName}}'}}" }`;
    assert.deepEqual([hasLiteral(literal), hasTemplate(literal)], [true, false]);
    assert.equal(hasTemplate(`${literal} {{$timestamp}}`), true);
    assert.deepEqual(classifyValue(literal), { kind: 'json' });
  });

  it('converts between base64 and hex', () => {
    assert.equal(convertFormat('AP+AQQ==', 'string(base64)', 'string(hex)'), '00ff8041');
    assert.equal(convertFormat('00 ff 80 41', 'string(hex)', 'string(base64)'), 'AP+AQQ==');
    assert.equal(convertFormat('{{string.uuid}}', 'string(base64)', 'string(hex)'), '{{string.uuid}}');
    assert.equal(convertFormat('hello', 'string(base64)', 'string(hex)'), 'hello');
    assert.equal(convertFormat('abcd', '', 'string(hex)'), 'abcd');
  });

  it('counts the bytes that are sent', () => {
    assert.equal(unescapeLiterals("a {{'{{name}}'}}"), 'a {{name}}');
    assert.deepEqual(
      [countEncodedBytes('AP+AQQ==', 'string(base64)'), countEncodedBytes('00ff 8041', 'string(hex)')],
      [4, 4],
    );
    assert.equal(countEncodedBytes('a', ''), undefined);
  });
});

describe('publish result descriptions', () => {
  const numbers = new NumberFormatter('en');
  const [single, , many, failed] = sends;
  assert.ok(single !== undefined && many !== undefined && failed !== undefined);

  it('shows the partition and offset of a single message', () => {
    assert.equal(describePublishResult(single, numbers), 'Published to partition 0, offset 20288, in 4 ms');
  });

  it('counts copies and partitions', () => {
    assert.equal(describePublishResult(many, numbers), 'Published 10 messages to 3 partitions in 9 ms');
    const toOne = { ...many, copies: 3, partitions: many.partitions.slice(0, 1) };
    assert.equal(describePublishResult(toOne, numbers), 'Published 3 messages to partition 0 in 9 ms');
    assert.deepEqual(listSendDetails(many, numbers).slice(1), [
      'partition 0: offsets 18912–18914',
      'partition 1: offsets 18818–18821',
      'partition 2: offsets 18867–18869',
    ]);
  });

  it('uses specific messages for a lost majority and a cancellation', () => {
    const error = { message: 'as the client says it', retriable: false };
    const line = (name: string) =>
      describePublishResult({ ...single, partitions: [], error: { ...error, name } }, numbers);
    assert.equal(
      line('NO_MAJORITY'),
      'No majority: no leader can be elected. Start a stopped broker, then try again.',
    );
    assert.equal(line('CANCELLED'), 'Cancelled. Messages that were not confirmed may still have arrived.');
    assert.equal(line('NETWORK'), 'NETWORK: as the client says it');
  });

  it('does not suggest another attempt if the message is possibly stored', () => {
    const error = { name: 'NO_MAJORITY', message: '', retriable: true, possiblyStored: 1 };
    assert.equal(
      describePublishResult({ ...single, partitions: [], error }, numbers),
      'No majority: no leader can be elected. Start a stopped broker. Acknowledged: 0. Possibly stored: 1. Not sent: 0.',
    );
  });

  it('shows the ISR size and retries', () => {
    assert.deepEqual(listSendDetails(single, numbers), ['4 ms · ISR 2 of 3', 'partition 0: offset 20288']);
    const retried = { ...single, retries: { count: 2, reasons: ['NOT_LEADER_OR_FOLLOWER'] } };
    assert.equal(listSendProblems(retried, numbers).join(), 'retries: 2 (NOT_LEADER_OR_FOLLOWER)');
    assert.equal(
      describePublishResult(retried, numbers),
      'Published to partition 0, offset 20288, in 4 ms, retries: 2 (NOT_LEADER_OR_FOLLOWER)',
    );
  });

  it('does not claim delivery with acks=0', () => {
    const line = 'Messages sent: 10. With acks=0, delivery is not confirmed.';
    assert.equal(describePublishResult({ ...many, acks: '0' }, numbers), line);
    assert.deepEqual(listSendDetails({ ...single, acks: '0' }, numbers), [
      '4 ms',
      'partition 0: offset unknown',
    ]);
  });

  it('names the partitions that did not acknowledge their messages', () => {
    const error = { name: 'NETWORK', message: 'Lost', retriable: true, failedPartitions: [0, 2] };
    for (const format of [describePublishResult, listSendProblems])
      assert.match(String(format({ ...many, error }, numbers)), /Lost\. Affected partitions: 0, 2\./);
  });

  it("shows the error's name and cause, and how many messages were published", () => {
    assert.equal(describePublishResult(failed, numbers), 'NOT_ENOUGH_REPLICAS: ISR 1, min 2');
    assert.deepEqual(listSendProblems(failed, numbers), ['NOT_ENOUGH_REPLICAS: ISR 1, min 2']);
    const warned = { ...failed, warnings: ['The field id is missing.'] };
    assert.equal(listSendProblems(warned, numbers)[1], 'Your message: The field id is missing.');
    const partial = { ...failed, copies: 1_000, partitions: many.partitions };
    assert.equal(
      describePublishResult(partial, numbers),
      'Published 10 of 1,000, then failed: NOT_ENOUGH_REPLICAS: ISR 1, min 2',
    );
  });
});

describe('the result of a send that a group has not clearly processed', () => {
  afterEach(() => {
    progress.value = { sends: [], skips: [] };
  });

  it('is neutral if the group has not read it, and a warning if it was interrupted', () => {
    const send = sends.find(({ error, copies }) => error === null && copies === 1);
    assert.ok(send);
    const startsWithProblem = (['waiting', 'missed', 'stopped', 'interrupted'] as const).map((state) => {
      const groups = [{ groupId: 'stock', kind: 'consumer', state, elapsedMs: 1, note: '' }] as const;
      progress.value = { sends: [{ id: send.id, groups, omittedGroups: 0, isFollowed: true }], skips: [] };
      return describePublishResult(send, new NumberFormatter('en')).startsWith('Published. stock');
    });
    assert.deepEqual(startsWithProblem, [false, false, false, true]);
  });

  it('warns about a dead letter that belongs to no group', () => {
    const send = sends.find(({ error, copies }) => error === null && copies === 1);
    assert.ok(send);
    const groups = [
      { groupId: 'stock', kind: 'consumer', state: 'committed', elapsedMs: 1, note: '' },
    ] as const;
    const followed = { id: send.id, groups, omittedGroups: 0, isFollowed: true, deadLetterNote: 'note' };
    progress.value = { sends: [followed], skips: [] };
    assert.match(describePublishResult(send, new NumberFormatter('en')), /^Published\. note$/);
  });
});
