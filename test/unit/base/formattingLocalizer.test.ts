import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { createFormattingLocalizer } from '../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import type { UserZones } from '../../../src/base/time/timeZone.ts';

const utcZones: UserZones = { getLocalZone: () => 'process', getShownZone: () => 'utc' };

describe('createFormattingLocalizer', () => {
  beforeEach(() => mock.timers.enable({ apis: ['Date'], now: Date.UTC(2026, 0, 1, 23, 59, 59) }));
  afterEach(() => mock.timers.reset());

  it('adds the date to a time that is not from today', () => {
    const l10n = createFormattingLocalizer(englishLocalizer, 'en', utcZones);
    const at = Date.now();
    assert.equal(l10n.time(at + 1_000), '2026-01-02 00:00:00');
    assert.equal(l10n.time(Date.UTC(2025, 0, 1)), '2025-01-01 00:00:00');
    mock.timers.tick(1_000);
    assert.equal(l10n.time(at), '2026-01-01 23:59:59');
    assert.equal(l10n.time(9e15), '9000000000000000');
  });

  it("formats a time like the dashboard's clock, in every language", () => {
    for (const language of ['en', 'ko']) {
      const l10n = createFormattingLocalizer(englishLocalizer, language, utcZones);
      assert.equal(l10n.time(Date.UTC(2026, 0, 1, 13, 3, 5)), '13:03:05');
      assert.equal(l10n.time(Date.UTC(2026, 0, 1, 0, 3, 5)), '00:03:05');
    }
  });
});
