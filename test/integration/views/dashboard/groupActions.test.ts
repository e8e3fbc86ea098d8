/** Tests the group actions with real brokers, when a leader is down or a plan is outdated. */

import assert from 'node:assert/strict';
import { requireDone } from '../../../../src/client/actionResult.ts';
import { planGroupReset } from '../../../../src/client/admin/groupOffsets.ts';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { findTopicInfo } from '../../../../src/client/connection/metadata.ts';
import { deleteStoppedGroups } from '../../../../src/client/groups/deleteGroup.ts';
import { executeOffsetReset, planOffsetReset } from '../../../../src/client/groups/resetOffsets.ts';
import { joinGroupApi } from '../../../../src/formats/protocol/messages/joinGroup.ts';
import {
  deleteGroup,
  deleteOffsets,
  removeMember,
} from '../../../../src/views/dashboard/groups/groupDialogs.ts';
import { promptForResetTarget } from '../../../../src/views/dashboard/groups/promptForResetTarget.ts';
import { resetOffsets } from '../../../../src/views/dashboard/groups/resetOffsets.ts';
import type { HostDialogs, PickItem } from '../../../../src/views/dashboard/host/dashboardHost.ts';
import { eventually } from '../../../conformance/support.ts';
import { ScriptedHost } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

const group = 'billing';
const topic = 'orders';
const latest = { kind: 'latest' } as const;
const at = (partition: number, offset = 0) => ({ topic, partition, offset });

/** Confirms a dialog after the change. */
function confirmAfter(change: () => Promise<unknown>): ScriptedHost {
  const host = new ScriptedHost();
  host.confirm = async ({ actions }) => {
    await change();
    return actions[0];
  };
  return host;
}

describe('group actions', () => {
  const fixture = useFolderFixture();

  /** Each of three partitions has one replica and one message. */
  async function start(ports = [0]) {
    const topics = [
      { name: topic, partitions: 3 },
      { name: 'refunds', partitions: 1 },
    ];
    const { server, client: service } = await fixture.startEddy({ ports, topics });
    await service.produce([0, 1, 2].map((partition) => ({ topic, partition, value: Buffer.from('a') })));
    const readTopic = async () => findTopicInfo(await service.metadata(), topic) ?? assert.fail('no topic');
    const readOffsets = async () =>
      (await service.describeGroup(group)).partitions.map((item) => item.committed ?? item.startOffset);
    return { server, service, readTopic, readOffsets, target: { service, group, topic } };
  }

  it('deletes only the stopped groups of a preview that is still current', async () => {
    const { service } = await start();
    for (const groupId of [group, 'audit']) await service.admin.alterGroupOffsets(groupId, [at(0)]);
    const preview = await service.describeGroup(group);
    await service.admin.alterGroupOffsets(group, [at(0, 1)]);
    assert.equal((await deleteStoppedGroups(service, [preview])).status, 'outdated');
    requireDone(await deleteStoppedGroups(service, [await service.describeGroup(group)]));
    const remaining = (await service.groups()).map(({ groupId }) => groupId);
    assert.deepEqual(remaining, ['audit']);
  });

  for (const [type, method] of [
    ['consumer', 'alterGroupOffsets'],
    ['share', 'alterShareOffsets'],
  ] as const) {
    it(`names the partition that a ${type} group's reset leaves out, and deletes without its leader`, async () => {
      const { server, service, target, readTopic, readOffsets } = await start([0, 0, 0]);
      await service.admin[method](group, [at(0), at(1), at(2)]);
      const detail = await service.describeGroup(group);
      const broker = detail.coordinator === 3 ? 2 : 3;
      const offline = (await readTopic()).partitions.findIndex(({ leader }) => leader === broker);
      await server.stopNode(broker);
      await eventually('the outage', async () =>
        (await readTopic()).partitions.find(({ leader }) => leader < 0),
      );
      const request = { topic: await readTopic(), target: latest };
      await assert.rejects(planGroupReset(service, detail, request), new RegExp(`no leader: ${offline}`));

      const host = new ScriptedHost('Latest', 'OK', 'Delete', 'Delete');
      await resetOffsets(host, target);
      assert.match(
        host.messages[0] ?? '',
        new RegExp(`^warning: Completed only .* orders-${offline}: No leader`),
      );
      // The coordinator does not describe a share partition without a leader.
      assert.deepEqual(await readOffsets(), type === 'share' ? [1, 1] : [1, 1, 1].with(offline, 0));
      const plan = await planOffsetReset(service, await service.describeGroup(group), request);
      const result = await executeOffsetReset(service, plan);
      assert.throws(() => requireDone(result), {
        name: 'NOT_COMPLETED',
        message: new RegExp(`Not completed for orders-${offline}`),
      });

      await deleteOffsets(host, target);
      assert.deepEqual(await readOffsets(), []);
      await service.admin[method](group, [at(offline)]);
      await deleteGroup(host, target);
      assert.equal((await service.describeGroup(group)).state, 'Dead');
      assert.deepEqual(host.messages.slice(1), [
        'status: Deleted the offsets of billing for topic orders.',
        'status: Deleted consumer group billing.',
      ]);
    });
  }

  it('resets only the chosen topic of a group with several topics, and names it', async () => {
    const { service, readOffsets } = await start();
    await service.produce([{ topic: 'refunds', value: Buffer.from('a') }]);
    await service.admin.alterGroupOffsets(group, [at(0), { ...at(0), topic: 'refunds' }]);
    const host = new ScriptedHost('refunds', 'Latest', 'OK');
    await resetOffsets(host, { service, group });
    assert.deepEqual(await readOffsets(), [0, 1]);
    assert.deepEqual(host.messages, ['status: Offsets were reset in refunds. Partitions affected: 1.']);
  });

  it('shows the number of skipped messages in the title of the preview', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at(0)]);
    const host: HostDialogs = new ScriptedHost('Offset…', '20261230');
    const titles: unknown[] = [];
    host.pickMany = async (_items, { title }) => void titles.push(title);
    await resetOffsets(host, target);
    assert.match(titles.join(), /^Reset Offsets of billing in orders · /);
    assert.match(titles.join(), /write 2026-12-30.*Messages skipped: up to 3/);
  });

  it('keeps a cleared partition cleared in a second preview', async () => {
    const { service, target, readOffsets } = await start();
    await service.admin.alterGroupOffsets(group, [at(0), at(1), at(2)]);
    const host = new ScriptedHost('Latest', 'OK');
    const { pickMany } = ScriptedHost.prototype;
    host.pickMany = async (entries) => {
      host.pickMany = pickMany;
      await service.admin.alterGroupOffsets(group, [at(1, 1)]);
      return entries.slice(1).flatMap((entry) => ('label' in entry && entry.value ? [entry.value] : []));
    };
    await resetOffsets(host, target);
    assert.deepEqual(await readOffsets(), [0, 1, 1]);
  });

  it('counts the messages that a share group has finished after its start offset', async () => {
    const { service, target, readTopic } = await start();
    await service.admin.alterShareOffsets(group, [at(0), at(1), at(2)]);
    const described = await service.describeGroup(group);
    const partitions = described.partitions.map((item) =>
      item.partition === 0 ? { ...item, lag: 0 } : item,
    );
    const detail = { ...described, partitions };
    const count = async (kind: 'earliest' | 'latest') => {
      const plan = await planOffsetReset(service, detail, { topic: await readTopic(), target: { kind } });
      return plan.summaries.flatMap(({ replayed, skipped }) => [replayed, skipped]);
    };
    assert.deepEqual(
      [await count('earliest'), await count('latest')],
      [
        [1, 0],
        [0, 2],
      ],
    );
    service.describeGroup = async () => detail;
    const host = new ScriptedHost('Earliest', 'OK');
    await resetOffsets(host, target);
    assert.match(
      host.pickers.at(-1)?.join() ?? '',
      /^Partition 0: 0 → 0 · replays finished.*1: 0 → 0 · no change/,
    );
    assert.match(host.messages.join(), /Partitions affected: 1\./);
  });

  it('distinguishes the instances of one service before it removes one', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at(0)]);
    const members = [0, 1, 2].map((partition) => ({
      ...{ memberId: `shop-${partition}`, clientId: 'shop', host: '/127.0.0.1' },
      assignment: [{ topic, partitions: [partition] }],
    }));
    const detail = { ...(await service.describeGroup(group)), members };
    service.describeGroup = async () => detail;
    const host = new ScriptedHost('shop #2');
    await removeMember(host, target);
    assert.deepEqual(host.pickers, [['shop #1', 'shop #2', 'shop #3']]);
    assert.match(JSON.stringify(host.confirmations), /Remove shop #2 from billing.*orders-1/);
  });

  it('shows a difference in the preview only for a partition with a commit', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at(0), { ...at(1), offset: 1 }]);
    const host: HostDialogs = new ScriptedHost('Earliest');
    let descriptions: readonly unknown[] = [];
    host.pickMany = async (items) => {
      descriptions = items.map((item) => 'description' in item && item.description?.replace(/ · lag .*/, ''));
      return undefined;
    };
    await resetOffsets(host, target);
    assert.deepEqual(descriptions, ['0 → 0 · no change', '1 → 0 · -1', 'none → 0']);
  });

  it('explains why a time that is typed into the list of positions cannot be selected', async () => {
    const host: HostDialogs = new ScriptedHost();
    let items: readonly PickItem<unknown>[] = [];
    host.pick = async (_items, { itemsForText }) => {
      items = ['2026-12-30 14:05 CST', 'Earl'].flatMap((text) => itemsForText?.(text) ?? []);
      return undefined;
    };
    await promptForResetTarget(host, 'Reset');
    assert.deepEqual(
      items.map(({ value }) => value),
      [undefined],
    );
    assert.match(items[0]?.detail ?? '', /CST is ambiguous/);
  });

  it('does not shift a partition without an offset to its end', async () => {
    const { service, target, readOffsets } = await start();
    await service.admin.alterGroupOffsets(group, [at(0)]);
    const host = new ScriptedHost('Move by…', '1', 'OK');
    await resetOffsets(host, target);
    assert.deepEqual(await readOffsets(), [1]);
    assert.match(host.messages.join(), /left out: 1, 2/);
  });

  it('rejects a shift if a requested partition has no offset', async () => {
    const { service, readTopic } = await start();
    await service.admin.alterGroupOffsets(group, [at(0)]);
    const planning = planGroupReset(service, await service.describeGroup(group), {
      topic: await readTopic(),
      partitions: new Set([0, 1]),
      target: { kind: 'shift', by: 1 },
    });
    await assert.rejects(planning, /no committed offset in orders-1/);
  });

  it('does not apply a reset to a new topic with the same name', async () => {
    const { service, readTopic } = await start();
    const request = { topic: await readTopic(), target: latest };
    const plan = await planGroupReset(service, await service.describeGroup(group), request);
    await service.deleteTopics([topic]);
    await service.createTopic({ name: topic, partitions: 3, replicationFactor: 1 });
    const result = await executeOffsetReset(service, plan);
    assert.throws(() => requireDone(result), /Nothing was changed/);
  });

  for (const [dialog, added] of [
    [deleteOffsets, at(1)],
    [deleteGroup, { ...at(0), topic: 'refunds' }],
  ] as const) {
    it(`${dialog.name} deletes nothing if the group has gained an offset since the prompt`, async () => {
      const { service, target, readOffsets } = await start();
      await service.admin.alterGroupOffsets(group, [at(0)]);
      const host = confirmAfter(() => service.admin.alterGroupOffsets(group, [added]));
      await dialog(host, target);
      assert.deepEqual(await readOffsets(), [0, 0]);
      assert.match(host.messages.join(), /^warning: Nothing was changed/);
    });
  }

  it('removes a static member, but not its successor', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at(0)]);
    const consumer = new ConnectionPool(service.profile, { clientId: 'billing-1' });
    fixture.defer(() => consumer.close());
    const join = () =>
      consumer.request(joinGroupApi, 'any', {
        groupId: group,
        memberId: '',
        groupInstanceId: 'one',
        sessionTimeoutMs: 600_000,
        rebalanceTimeoutMs: 600_000,
        protocolType: 'consumer',
        protocols: [{ name: 'range', metadata: Buffer.alloc(10) }],
      });
    await removeMember(confirmAfter(join), { ...target, member: (await join()).memberId });
    assert.equal((await service.describeGroup(group)).members.length, 1);
    await removeMember(new ScriptedHost('billing-1', 'Remove'), target);
    assert.deepEqual((await service.describeGroup(group)).members, []);
  });
});
