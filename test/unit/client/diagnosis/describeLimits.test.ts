/** Tests the notes of `doctor` on the limits of a cluster. */
import assert from 'node:assert/strict';
import { describeLimits } from '../../../../src/client/diagnosis/describeLimits.ts';
import type { EddyControl } from '../../../../src/client/eddyControl.ts';
import type { MemoryStatus } from '../../../../src/cluster/server/control.ts';

function describeStatus(memory: Partial<MemoryStatus>): Promise<readonly string[]> {
  const control = { request: async () => ({ memory }) } as unknown as EddyControl;
  return describeLimits({ eddy: async () => control });
}

describe('describeLimits', () => {
  it('has no note for a cluster below its limits, or for a remote one', async () => {
    assert.deepEqual(await describeStatus({ refusing: false }), []);
    assert.deepEqual(await describeLimits({ eddy: async () => undefined }), []);
  });

  it('names the topic, the group and the remedies of slowed and rejected writes', async () => {
    const throttledTopics = [
      { name: 'orders', groupId: 'billing' },
      { name: 'clicks', rejectionReason: 'No room.' },
    ];
    const notes = await describeStatus({ throttledTopics, rejectionReasons: ['No room.'] });
    assert.equal(notes.length, 2);
    assert.match(
      notes[0] ?? '',
      /^Writes to orders are slowed\. .*billing.*catch up.*deletes unread messages\.$/,
    );
    assert.match(notes[1] ?? '', /^Writes to clicks are rejected\. .*Start the stopped brokers\.$/);
  });

  it('names the first five groups that lost messages', async () => {
    const losses = Array.from({ length: 7 }, (_, index) => ({ groupId: `try${index}`, count: 40 }));
    const [note] = await describeStatus({
      trimmedTopics: [{ name: 'clicks', droppedBytes: 1, cause: 'memoryLimit', losses }],
    });
    assert.match(note ?? '', /group try4 committed them: 40\. Other groups that lost messages: 2\.$/);
  });

  it('reports low space, each trimmed topic and rejected writes', async () => {
    const notes = await describeStatus({
      lowFreeBytes: 2 ** 30,
      trimmedTopics: [
        { name: 'clicks', droppedBytes: 1, cause: 'diskLimit' },
        { name: 'views', droppedBytes: 1, cause: 'freeSpace' },
      ],
      refusing: true,
      rejectionReasons: ['Full.'],
    });
    assert.match(
      notes.join('\n'),
      /1 GiB free.*\n.*clicks.*disk limit.*\n.*views.*almost full.*\n.*writes\. Full/,
    );
  });
});
