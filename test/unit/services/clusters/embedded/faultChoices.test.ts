/** Tests that the cluster accepts every fault that the UI offers. */
import assert from 'node:assert/strict';
import { faultableApis } from '../../../../../src/formats/faults/fault.ts';
import { validateFault } from '../../../../../src/formats/faults/faultValidation.ts';
import {
  apiChoices,
  delayPlaceholder,
  describeFault,
  effectChoices,
} from '../../../../../src/services/clusters/embedded/faultChoices.ts';
import { l10n } from '../../../views/sidebar/support.ts';

describe('fault choices', () => {
  it('offers every API that supports faults', () => {
    assert.deepEqual(
      apiChoices(l10n)
        .map(({ api }) => api)
        .toSorted(),
      [...faultableApis].toSorted(),
    );
  });

  it('offers only valid faults', () => {
    for (const { api } of apiChoices(l10n)) {
      const choices = effectChoices(api, l10n);
      assert.ok(choices.length > 0, api);
      for (const { effect, description } of choices) {
        assert.notEqual(description, '');
        const completeEffect =
          effect === delayPlaceholder ? { kind: 'delay' as const, delayMs: 200 } : effect;
        assert.doesNotThrow(() => validateFault({ api, effect: completeEffect }));
      }
    }
  });

  it('describes an active fault in one line', () => {
    assert.equal(
      describeFault({ api: 'Fetch', effect: { kind: 'disconnect' } }, l10n),
      'Fetch: connection closed',
    );
    const error = { kind: 'error', error: 'NOT_COORDINATOR' } as const;
    assert.equal(
      describeFault({ api: 'Heartbeat', effect: error, times: 2 }, l10n),
      'Heartbeat: NOT_COORDINATOR (2 left)',
    );
  });
});
