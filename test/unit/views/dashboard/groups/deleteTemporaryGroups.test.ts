/** Tests the checks before the groups of a folded row are deleted. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../../src/client/clusterService.ts';
import type { PolledGroup } from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import { deleteTemporaryGroups } from '../../../../../src/views/dashboard/groups/groupDialogs.ts';
import { FakeGroupService } from '../../../client/groups/fakeGroupService.ts';
import { createSnapshot } from '../../sidebar/support.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

const { group: running, profile } = new FakeGroupService();
const first = { ...running, groupId: 'console-consumer-1', members: [], isFolded: true };
const second = { ...first, groupId: 'console-consumer-2' };

/** Confirms the preview of both groups, and returns the deleted IDs. In the list, it toggles one group. */
async function confirm(
  afterPreview: readonly PolledGroup[],
  { isReadingCode = false, isRemote = false, toggled = '' } = {},
): Promise<string[]> {
  const deleted: string[] = [];
  const host = new ScriptedHost();
  host.confirm = async ({ actions }) => actions[0];
  host.pickMany = async (entries) =>
    entries.flatMap((entry) => {
      if (!('value' in entry) || entry.value === undefined) return [];
      return Boolean(entry.isSelected) === (entry.label === toggled) ? [] : [entry.value];
    });
  const deleteGroups = async (groupIds: readonly string[]) => {
    deleted.push(...groupIds);
    return new Map();
  };
  const service = {
    profile: { ...profile, isRemote },
    describeGroups: async ({ groupIds }: { groupIds: ReadonlySet<string> }) =>
      afterPreview.filter(({ groupId }) => groupIds.has(groupId)),
    admin: { deleteGroups },
    eddy: async () => undefined,
  };
  const live = {
    focus: { isReadingCode },
    snapshot: createSnapshot({ groups: [first, second] }),
    watch: () => ({ dispose: () => {} }),
    updateDemand: async () => {},
  };
  await deleteTemporaryGroups(host, service as unknown as ClusterService, live, [
    first.groupId,
    second.groupId,
  ]);
  return deleted;
}

describe('deleteTemporaryGroups', () => {
  it('deletes only the groups that it has checked again', async () => {
    assert.deepEqual(await confirm([first, second]), [first.groupId, second.groupId]);
    assert.deepEqual(await confirm([second]), [second.groupId]);
  });

  it('deletes nothing before the code is read, because the code may name a group', async () => {
    assert.deepEqual(await confirm([first, second], { isReadingCode: true }), []);
  });

  it('deletes only the selected groups on a remote cluster', async () => {
    assert.deepEqual(await confirm([first, second], { isRemote: true, toggled: second.groupId }), [
      second.groupId,
    ]);
  });

  it('keeps a group that the user clears in the list', async () => {
    assert.deepEqual(await confirm([first, second], { toggled: second.groupId }), [first.groupId]);
  });

  it('fails if the state of a group is unknown', async () => {
    const failure = { name: 'NETWORK', message: 'The broker is down.', retriable: true };
    await assert.rejects(confirm([first, { ...second, partitions: [], failure }]), /The broker is down/);
  });

  it('deletes nothing if a group has a member or other offsets', async () => {
    const moved = second.partitions.map((partition) => ({ ...partition, committed: 3 }));
    for (const change of [{ members: running.members }, { partitions: moved }])
      assert.deepEqual(await confirm([first, { ...second, ...change }]), []);
  });
});
