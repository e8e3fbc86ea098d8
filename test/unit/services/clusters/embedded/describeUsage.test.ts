/** Tests the texts about the size of a cluster on disk. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import {
  describeTrimmedTopic,
  formatFullLabel,
  formatMemoryUsage,
} from '../../../../../src/services/clusters/embedded/describeUsage.ts';

const gibibyte = 2 ** 30;
const inMemory = {
  logBytes: 3 * gibibyte,
  residentBytes: 0,
  limitBytes: 2 * gibibyte,
  heldBytes: gibibyte,
  droppedBytes: 0,
  refusing: false,
};
const onDisk = { ...inMemory, diskBytes: 3 * gibibyte, limitCause: 'diskLimit' } as const;

describe('the texts about the usage', () => {
  it('show a full cluster in the row, and the limit in the tooltip', () => {
    assert.equal(formatFullLabel(inMemory, l10n), undefined);
    assert.equal(formatFullLabel({ ...onDisk, refusing: true }, l10n), 'storage full');
    assert.match(formatMemoryUsage(onDisk, l10n), /on disk: 1024 of 2048 MiB/);
  });

  it('name the trimmed topic and the cause', () => {
    for (const [cause, expected] of [
      ['diskLimit', /"load".*disk limit of 2 GiB/],
      ['memoryLimit', /memory limit/],
      ['freeSpace', /almost full/],
    ] as const) {
      const memory = { ...onDisk, trimmedTopics: [{ name: 'load', droppedBytes: 1, cause }] };
      assert.match(describeTrimmedTopic('load', memory, l10n) ?? '', expected);
      assert.equal(describeTrimmedTopic('orders', memory, l10n), undefined);
    }
  });
});
