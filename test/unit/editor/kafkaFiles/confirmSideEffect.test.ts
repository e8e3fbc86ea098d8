/** Tests the prompt before a block uses a group of a remote cluster. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { confirmSideEffect } from '../../../../src/editor/kafkaFiles/confirmSideEffect.ts';

const stoppedGroup = { members: [], partitions: [{ topic: 'orders', committed: 3, lag: 47 }] };

/** Joins three times. The user cancels the first prompt, and accepts the others. */
async function joinRepeatedly(describeGroup: () => Promise<unknown>, isRemote = true) {
  const details: string[] = [];
  const confirm = async ({ detail }: { readonly detail: string }) =>
    details.push(detail) > 1 ? 'Read and Commit' : undefined;
  const service = { profile: { name: 'staging', isRemote }, describeGroup };
  const effect = { kind: 'useGroup', topic: 'orders', group: 'billing' } as const;
  const join = () =>
    confirmSideEffect({ l10n: englishLocalizer, confirm } as never, service as never, effect);
  return { results: [await join(), await join(), await join()], details };
}

describe('confirmSideEffect', () => {
  it('prompts for a group with offsets until the user agrees', async () => {
    const { results, details } = await joinRepeatedly(async () => stoppedGroup);
    assert.deepEqual(results, [false, true, true]);
    assert.equal(details.length, 2);
    assert.match(details.join(), /Current lag: 47/);
  });

  it('does not prompt for a group that only expectations use', async () => {
    const partitions = [{ topic: 'orders', committed: 3, hasTestMark: true }];
    assert.deepEqual((await joinRepeatedly(async () => ({ members: [], partitions }))).details, []);
    assert.notDeepEqual((await joinRepeatedly(async () => ({ members: [{}], partitions }))).details, []);
  });

  it('prompts if the group cannot be checked', async () => {
    const { details } = await joinRepeatedly(() => Promise.reject(new Error('Timeout')));
    assert.match(details.join(), /Could not check.*Timeout/);
  });

  it('does not prompt on the local cluster, or for a group that the block created', async () => {
    assert.deepEqual((await joinRepeatedly(async () => stoppedGroup, false)).details, []);
    const states = [{ members: [], partitions: [] }];
    assert.deepEqual((await joinRepeatedly(async () => states.pop() ?? stoppedGroup)).details, []);
  });
});
