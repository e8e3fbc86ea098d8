/** Tests the text about the size of a cluster. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { formatMemoryUsage } from '../../../../../src/services/clusters/embedded/describeUsage.ts';

const gibibyte = 2 ** 30;
const usage = { limitBytes: 2 * gibibyte, heldBytes: gibibyte };

describe('formatMemoryUsage', () => {
  it('shows only the disk limit of a stored cluster', () => {
    assert.equal(
      formatMemoryUsage({ ...usage, diskBytes: 3 * gibibyte, lowFreeBytes: gibibyte }, l10n),
      'Messages on disk: 1024 of 2048 MiB, counting replicas once.\nThe disk has only 1 GiB free.',
    );
  });

  it('shows both limits of a temporary cluster that has files', () => {
    const overflow = { limitBytes: 4 * gibibyte, heldBytes: 3 * gibibyte };
    assert.equal(
      formatMemoryUsage({ ...usage, diskBytes: 9 * gibibyte, overflow }, l10n),
      'Memory: 1024 of 2048 MiB\nMessages on disk: 3072 of 4096 MiB, counting replicas once.',
    );
  });
});
