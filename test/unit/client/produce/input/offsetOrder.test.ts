/** Tests the rejection of an export that lists the newest messages first. */
import assert from 'node:assert/strict';
import { readInput } from './readInput.ts';

/** @param positions partitions and offsets, such as `0:7 1:3` */
function toLines(positions: string, extra: object = { value: 'v' }): string {
  return positions
    .split(' ')
    .map((position) => position.split(':').map(Number))
    .map(([partition, offset]) => JSON.stringify({ partition, offset, key: 'k', ...extra }))
    .join('\n');
}

describe('the order of an export', () => {
  const fileName = 'trips.jsonl';

  it('is rejected if the offsets descend in each partition', async () => {
    const positions = '0:9 1:4 0:8 2:0 1:2';
    const kcat = { topic: 'trips', tstype: 'create', ts: 1.7e12, broker: 1, payload: 'v' };
    for (const text of [toLines(positions), toLines(positions, kcat)])
      assert.match((await readInput(text, { fileName })).error, /^3 The offsets descend.* Sort the messages/);
    const table = 'partition,offset,key,value\n0,2,k,new\n0,1,k,old';
    assert.match((await readInput(table, { fileName: 'trips.csv' })).error, /^3 The offsets descend/);
  });

  describe('of two topics', () => {
    const layouts: Readonly<Record<string, (topic: string, offset: number) => string>> = {
      'JSON lines': (topic, offset) => toLines(`0:${offset}`, { topic, value: 'v' }),
      kcat: (topic, offset) => toLines(`0:${offset}`, { topic, broker: 1, payload: 'v' }),
      rpk: (topic, offset) => JSON.stringify({ topic, value: 'v', timestamp: 1.7e12, partition: 0, offset }),
      'CSV with text': (topic, offset) => `${topic},0,${offset},k,v`,
      'CSV with bytes': (topic, offset) => `${topic},0,${offset},k,"{""base64"":""AAE=""}"`,
    };
    for (const [name, format] of Object.entries(layouts)) {
      const read = (...rows: readonly string[]) =>
        name.startsWith('CSV')
          ? readInput(['topic,partition,offset,key,value', ...rows].join('\n'), { fileName: 'trips.csv' })
          : readInput(rows.join('\n'), { fileName });

      it(`is compared within each topic in ${name}`, async () => {
        const { messages, warnings, error } = await read(format('bus', 9), format('tram', 4));
        assert.deepEqual([messages.length, warnings, error], [2, [], '']);
        const newestFirst = await read(format('bus', 2), format('tram', 7), format('bus', 1));
        assert.match(newestFirst.error, /The offsets descend/);
      });
    }
  });

  it('is kept in any other file, and in a pipe', async () => {
    for (const positions of ['0:1 0:2', '0:3 0:2 0:5', '0:3 0:2 1:1 1:2', '0:3 0:2 0:2', '0:9 1:4'])
      assert.equal((await readInput(toLines(positions), { fileName })).error, '', positions);
    const { messages } = await readInput(toLines('0:2 0:1'));
    assert.deepEqual(
      messages.map(({ offset }) => offset),
      [2, 1],
    );
  });
});
