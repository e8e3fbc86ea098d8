/** What a person may give as the delay of a slow broker. */
import assert from 'node:assert/strict';
import { defaultSlowDelayMs, validateDelayInput } from '../../../../src/clusters/embedded/delay.ts';
import { words } from '../../sidebar/support.ts';

describe('delay of a slow broker', () => {
  for (const good of ['1', String(defaultSlowDelayMs), '60000']) {
    it(`takes ${good}`, () => assert.equal(validateDelayInput(good, words), undefined));
  }

  for (const bad of ['', '0', '-1', '1.5', '60001', '1e3', 'fast', ' 5']) {
    it(`refuses ${JSON.stringify(bad)}`, () => {
      assert.equal(validateDelayInput(bad, words), 'Enter a delay from 1 to 60000 ms.');
    });
  }
});
