/** Tests that the form and `eddy sample` invent no ID without evidence, and repeat no counter. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../../../src/base/localizer.ts';
import { loadTopicShape } from '../../../../../../src/client/formats/loadTopicShape.ts';
import { noChoices } from '../../../../../../src/client/schemas/topicChoices.ts';
import { createTopicSample } from '../../../../../../src/services/run/topicSample.ts';
import { record } from '../../messages/recordFixtures.ts';
import { IdForm } from './idForm.ts';
import { cycle, type IdRow, time, uuid } from './idRow.ts';
import { createAdvisor } from './suggestCopies.ts';

async function readNewNames(row: IdRow): Promise<string> {
  return (await IdForm.fromTraffic(row)).listNewNames().join(' ');
}

describe('the IDs after few messages', () => {
  for (const [topic, count, fields, expected] of [
    ['seat-hold', 1, {}, ''],
    ['seat-hold', 2, {}, ''],
    ['seat-hold', 3, {}, 'key seatId'],
    ['seat-hold', 1, { eventId: uuid('e', 1) }, 'eventId'],
    ['window-seats', 1, {}, 'key seatId'],
    ['liked-seats', 1, {}, ''],
    ['seat-added', 3, {}, 'key seatId'],
    ['seats', 1, {}, 'key seatId'],
    ['seat-events', 1, {}, 'key seatId'],
    ['seat-registered', 1, {}, 'key seatId'],
    ['seat-stream', 1, { eventType: 'SEAT_CREATED' }, 'key seatId'],
    ['seat-stream', 1, { status: 'CREATED' }, ''],
    ['seat-stream', 1, { user_type: 'NEW', buyer: { type: 'REGISTERED' } }, ''],
    ['seat-stream', 1, { eventType: 'Envelope', data: { eventType: 'SEAT_CREATED' } }, 'key seatId'],
    ['ship.seat.event.created.v1', 6, {}, 'key seatId'],
    ['ship.seat.event.created.v1', 6, { eventType: 'ship.seat.event.created.v1' }, 'key seatId'],
    ['dev.ship.seat.command.create.v1', 6, {}, 'key seatId'],
    ['ship.seat.event.reserved.v1', 6, {}, ''],
  ] as const)
    it(`renews "${expected}" after ${count} messages in ${topic} with ${Object.keys(fields)}`, async () => {
      const row: IdRow = { topic, count, message: (n) => [`${n}`, { seatId: n, ...fields }] };
      assert.equal(await readNewNames(row), expected);
    });

  it('renews an aggregateId only if the topic is named after an entity', async () => {
    const row = { count: 1, message: () => ['4', { aggregateId: 4 }] as const };
    assert.equal(await readNewNames({ ...row, topic: 'seat-events' }), 'key aggregateId');
    assert.equal(await readNewNames({ ...row, topic: 'seat-hold' }), '');
  });

  it('counts the messages of all types', async () => {
    const message = (n: number) =>
      [`${n}`, { eventType: cycle(n, 'SeatHeld', 'SeatSold'), seatId: n }] as const;
    assert.equal(await readNewNames({ topic: 'seat-stream', count: 3, message }), 'key seatId');
  });

  it('renews a plain id, and an ID that is only in the key', async () => {
    const row = { topic: 'seat-hold', count: 1 };
    assert.equal(await readNewNames({ ...row, message: () => [null, { id: 4 }] }), 'id');
    assert.equal(await readNewNames({ ...row, message: () => [null, { after: { id: 4 } }] }), 'after.id');
    assert.equal(await readNewNames({ ...row, message: () => [null, { seat: { id: 4 } }] }), '');
    assert.equal(await readNewNames({ ...row, message: () => ['S-4', { floor: 'top' }] }), 'key');
  });

  it("names the copied ID although another one is new, and retains the user's choice", async () => {
    const row: IdRow = {
      topic: 'seat-hold',
      count: 1,
      message: () => [null, { eventId: uuid('e', 1), seatId: 4 }],
    };
    const stored = new Map<string, unknown>();
    const form = await IdForm.fromTraffic(row, stored);
    const update = form.host.posted.findLast((update) => update.type === 'suggestion');
    assert.match(String(update?.suggestion.copyNotes), /were copied.*: seatId\.$/);
    await form.choose('seatId', 'new');
    const reopened = await IdForm.fromTraffic(row, stored);
    assert.deepEqual(reopened.listNewNames(), ['eventId', 'seatId']);
    assert.ok(reopened.draft.suggestedIds?.every(({ isUndecided }) => !isUndecided));
  });
});

describe('the key of a value that Eddy cannot rewrite', () => {
  const wide = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [`f${index}`, 'x']));
  const values: readonly (readonly [name: string, create: (id: string) => unknown, expected: string])[] = [
    ['XML', (id) => `<parcel id="${id}"/>`, ''],
    ['XML in JSON', (id) => ({ document: `<parcel id="${id}"/>` }), ''],
    ['bytes', () => '\u0008\u0001', ''],
    ['too many fields', (id) => ({ ...wide, parcelId: id }), ''],
    ['too much nesting', (id) => `${'{"a":'.repeat(55)}"${id}"${'}'.repeat(55)}`, ''],
    ['XML with a longer ID', (id) => `<parcel id="${id}0"/>`, 'key'],
    ['plain text', () => 'hello world', 'key'],
  ];
  for (const [name, create, expected] of values)
    it(`${expected === '' ? 'stays' : 'is new'} with ${name}`, async () => {
      const row: IdRow = { topic: 'parcels', count: 3, message: (n) => [`P-${n}`, create(`P-${n}`)] };
      assert.equal(await readNewNames(row), expected);
    });

  it('stays next to a new message ID in a header', async () => {
    const message = (n: number) => [`P-${n}`, '\u0008\u0001', { eventId: uuid('e', n) }] as const;
    assert.equal(await readNewNames({ topic: 'parcels', message }), 'eventId');
  });

  it('stays if the value contains its ID without the prefix', async () => {
    for (const toId of [(n: number) => `${n + 10}`, (n: number) => uuid('p', n)]) {
      const message = (n: number) => [`parcel-${toId(n)}`, `<id>${toId(n)}</id>`] as const;
      assert.equal(await readNewNames({ topic: 'parcels', message }), '');
    }
  });

  it('is new if a field has the whole ID, and a text has the same number', async () => {
    const message = (n: number) => [`P-${n}`, { parcelId: `P-${n}`, text: `<b>${n} cups</b>` }] as const;
    assert.equal(await readNewNames({ topic: 'parcels', message }), 'key parcelId');
  });

  it('is new if its number occurs only inside a word', async () => {
    for (const [text, expected] of [
      ['<h3>Hi</h3>', 'key parcelId'],
      ['3x'.repeat(150), 'key parcelId'],
      ['<id>3</id>', ''],
    ]) {
      const row: IdRow = { topic: 'parcels', count: 3, message: (n) => [`${n}`, { parcelId: n, text }] };
      assert.equal(await readNewNames(row), expected, text);
    }
  });

  it('stays in a sample that is too large for the form', async () => {
    const value = { text: 'x '.repeat(250_000), parcelId: 'P-1' };
    const { cluster, decoder } = await createAdvisor({
      topic: 'parcels',
      count: 1,
      message: () => ['P-1', value],
    });
    assert.equal((await loadTopicShape(cluster.connection.service, 'parcels', decoder))?.example.key, 'P-1');
  });
});

describe('counters', () => {
  const topic = 'users';
  const users: IdRow = { topic, count: 12, message: (n) => [`${n}`, { userId: n }] };

  async function readSample(
    { cluster, decoder, registry }: Awaited<ReturnType<typeof createAdvisor>>,
    typeName?: string,
  ) {
    const shape = await loadTopicShape(cluster.connection.service, topic, decoder, { readsNewestIds: true });
    const schemas = { registry, choices: noChoices, folder: '.', l10n };
    const { line } = await createTopicSample(topic, { found: undefined, shape, schemas }, typeName, 'type');
    return JSON.parse(line);
  }

  const styles: readonly (readonly [print: (n: number) => string, first: number, raised: number])[] = [
    [(n) => `${n}`, 1, 20_001],
    [(n) => `U-${String(n).padStart(3, '0')}`, 1, 201],
    [(n) => `U-${n}`, 1001, 9001],
    [(n) => `${n}`, 710_000_000_001, 710_000_020_013],
  ];
  for (const [print, first, raised] of styles)
    for (const knowsOwn of [true, false])
      it(`count from ${print(raised)} in samples, if test messages are ${knowsOwn ? 'known' : 'unknown'}`, async () => {
        const message = (n: number) => [print(first + n - 1), { userId: print(first + n - 1) }] as const;
        const sources = await createAdvisor({ ...users, message });
        const { cluster } = sources;
        const ownRanges = knowsOwn ? [{ partition: 0, start: 12, end: 99 }] : [];
        cluster.connection.service.listOwnRanges = async () => ownRanges;
        for (let round = 0; round < 12; round++) {
          const { key, value } = await readSample(sources);
          assert.deepEqual([key, value], [print(raised + round), { userId: print(raised + round) }]);
          const bytes = { key: Buffer.from(key), value: Buffer.from(JSON.stringify(value)) };
          await cluster.add([
            record(12 + round, { topic, timestamp: Date.parse(time(13 + round)), ...bytes }),
          ]);
        }
      });

  it("are raised in an Avro sample, although the application's have gaps", async () => {
    const message = (n: number) => [`${3 * n}`, { userId: 3 * n }] as const;
    const sources = await createAdvisor({ topic, message, avro: { userId: 'int' } });
    assert.deepEqual(await readSample(sources), { key: '20001', value: { userId: 20_001 } });
  });

  it('are raised only in a sample of the type that creates the entity', async () => {
    const sources = await createAdvisor({
      ...users,
      message: (n) => [null, { type: cycle(n, 'UserCreated', 'UserDeleted'), userId: Math.ceil(n / 2) }],
    });
    assert.equal((await readSample(sources, 'UserCreated')).value.userId, 20_001);
    assert.equal((await readSample(sources, 'UserDeleted')).value.userId, 6);
    sources.cluster.ownRanges = [{ partition: 0, start: 12, end: 13 }];
    const value = Buffer.from('{"type":"UserCreated","userId":20001}');
    await sources.cluster.add([record(12, { topic, timestamp: Date.parse(time(13)), value })]);
    assert.equal((await readSample(sources, 'UserCreated')).value.userId, 20_002);
  });

  it('continue after many random IDs on another topic', async () => {
    const stored = new Map<string, unknown>();
    (await IdForm.fromTraffic(users, stored)).send();
    const visits: IdRow = { topic: 'visits', message: (n) => [uuid('v', n), { visitId: uuid('v', n) }] };
    const form = await IdForm.fromTraffic(visits, stored);
    for (let press = 0; press < 260; press++) form.send();
    assert.equal((await IdForm.fromTraffic(users, stored)).draft.key, '20002');
    // The state has 500 random IDs, and the counter of the key and of its field.
    assert.equal(Object.keys(stored.get('publish.lastIds') ?? {}).length, 502);
  });
});
