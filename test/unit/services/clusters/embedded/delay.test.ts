/** Tests validation of the latency that a user enters for a broker. */
import assert from 'node:assert/strict';
import {
  defaultSlowDelayMs,
  validateDelayInput,
} from '../../../../../src/services/clusters/embedded/delay.ts';
import { l10n } from '../../../views/sidebar/support.ts';

describe('broker delay validation', () => {
  for (const good of ['1', String(defaultSlowDelayMs), '60000']) {
    it(`accepts ${good}`, () => assert.equal(validateDelayInput(good, l10n), undefined));
  }

  for (const bad of ['', '0', '-1', '1.5', '60001', '1e3', 'fast', ' 5']) {
    it(`rejects ${JSON.stringify(bad)}`, () => {
      assert.equal(validateDelayInput(bad, l10n), 'Enter a delay from 1 to 60000 ms.');
    });
  }
});
