/** Tests the texts about the size of a cluster on disk. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import {
  describeTrimmedTopic,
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
  it('show the limit, and a full cluster unless only a backlog is rejected', () => {
    const full = { ...inMemory, refusing: true, rejectionReasons: ['No room.'] };
    assert.match(formatMemoryUsage(full, l10n), /Memory is full/);
    const throttledTopics = [{ name: 'load', groupId: 'billing', rejectionReason: 'No room.' }];
    assert.equal(formatMemoryUsage({ ...full, throttledTopics }, l10n), 'Memory: 1024 of 2048 MiB');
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
