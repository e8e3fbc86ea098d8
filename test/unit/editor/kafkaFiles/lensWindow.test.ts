/** Tests that a file with thousands of blocks gets CodeLenses only near the visible lines. */
import assert from 'node:assert/strict';
import { blocksAround, lensWindowSize } from '../../../../src/editor/kafkaFiles/lensWindow.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';

describe('blocksAround', () => {
  const { blocks } = parseKafkaFile('CONSUMER g\n'.repeat(2000));
  const around = (...indexes: readonly number[]) =>
    blocksAround(
      blocks,
      indexes.map((index) => blocks[index]?.start ?? 0),
    ).map((block) => blocks.indexOf(block));

  it('returns the blocks before and after the first visible line', () => {
    const shown = around(1000);
    assert.deepEqual([shown.length, shown[0], shown.at(-1)], [lensWindowSize, 900, 1099]);
  });

  it('splits the window among editors and clamps it to the file', () => {
    const shown = around(0, 1999);
    assert.deepEqual([shown.length, shown[0], shown.at(-1)], [101, 0, 1999]);
    assert.ok(shown.includes(49) && !shown.includes(50) && shown.includes(1949));
  });

  it('returns nothing if no editor shows the file', () => {
    assert.deepEqual(around(), []);
  });
});
