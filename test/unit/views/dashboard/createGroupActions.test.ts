/** Tests the editor commands that the Groups view runs. */
import assert from 'node:assert/strict';
import { createGroupActions } from '../../../../src/views/dashboard/groups/createGroupActions.ts';

describe('createGroupActions', () => {
  it("opens the code of the group's consumer", async () => {
    const calls: unknown[] = [];
    const host = { runCommand: async (...call: unknown[]) => calls.push(call) };
    await createGroupActions({ host } as never).groupAction('goToCode', 'billing');
    assert.deepEqual(calls, [['eddy.topic.findInCode', { group: 'billing' }]]);
  });

  it('starts a reset only for that action of a finding', async () => {
    const service = { profile: {}, describeGroup: () => Promise.reject(new Error('reset started')) };
    const findings = [{ id: 'missing', subject: { groupId: 'billing' } }];
    const cluster = { findings: { state: { findings } }, access: { current: { service } } };
    const host = { loadForPrompt: (load: Promise<unknown>) => load };
    const { findingAction } = createGroupActions({ host, cluster } as never);
    await assert.doesNotReject(findingAction('createTopics', 'missing'));
    await assert.rejects(findingAction('resetOffsets', 'missing'), /reset started/);
  });

  it('resets the topic that the view shows', async () => {
    const calls: unknown[] = [];
    const host = { runCommand: async (...call: unknown[]) => calls.push(call) };
    await createGroupActions({ host } as never).groupAction('resetOffsets', 'billing', 'refunds');
    assert.deepEqual(calls, [['eddy.group.resetOffsets', { group: 'billing', topic: 'refunds' }]]);
  });
});
