/** Tests the notes of `doctor` on the limits of a cluster. */
import assert from 'node:assert/strict';
import { describeLimits } from '../../../../src/client/diagnosis/describeLimits.ts';
import type { EddyControl } from '../../../../src/client/eddyControl.ts';
import type { UsageStatus } from '../../../../src/cluster/server/control.ts';

function describeStatus(memory: Partial<UsageStatus>): Promise<readonly string[]> {
  const control = { request: async () => ({ memory }) } as unknown as EddyControl;
  return describeLimits({ eddy: async () => control });
}

describe('describeLimits', () => {
  it('has no note for a cluster below its limits, or for a remote one', async () => {
    assert.deepEqual(await describeStatus({}), []);
    assert.deepEqual(await describeLimits({ eddy: async () => undefined }), []);
  });

  it('reports low disk space, or else the cause and the remedies of a full cluster', async () => {
    const lowFreeBytes = 2 ** 30;
    assert.match((await describeStatus({ lowFreeBytes })).join(), /^The disk has only 1 GiB free\./);
    const largestTopic = { name: 'load', obstacle: 'retention' } as const;
    const full = { cause: { type: 'freeSpace' }, largestTopic, isTemporary: false } as const;
    assert.deepEqual(await describeStatus({ lowFreeBytes, full }), [
      'The cluster is full, and rejects writes. The disk is almost full. The largest topic is load. ' +
        'Run "eddy topic purge". Or run "eddy topic delete". Or set its retention.bytes per partition. Use "eddy topic alter". Or free disk space.',
    ]);
  });
});
