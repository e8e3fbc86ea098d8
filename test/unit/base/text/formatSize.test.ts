/** Checks the units and the rounding of sizes. */
import assert from 'node:assert/strict';
import { formatSize } from '../../../../src/base/text/formatSize.ts';

describe('formatSize', () => {
  it('uses binary units, and one decimal below 100', () => {
    const sizes = [0, 233.4, 1_024, 2_150, 150.4 * 2 ** 20, 1.5 * 2 ** 30];
    assert.deepEqual(sizes.map(formatSize), ['0 B', '233 B', '1 KiB', '2.1 KiB', '150 MiB', '1.5 GiB']);
  });
});
