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
