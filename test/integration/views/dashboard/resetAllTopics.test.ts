/** Tests the entry "All topics" of Reset Offsets with real brokers. */
import assert from 'node:assert/strict';
import { planGroupReset } from '../../../../src/client/admin/groupOffsets.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { findTopicInfo } from '../../../../src/client/connection/metadata.ts';
import { allTopics } from '../../../../src/client/groups/resetOffsets.ts';
import { deleteOffsets } from '../../../../src/views/dashboard/groups/groupDialogs.ts';
import { resetOffsets } from '../../../../src/views/dashboard/groups/resetOffsets.ts';
import type { HostDialogs } from '../../../../src/views/dashboard/host/dashboardHost.ts';
import { eventually } from '../../../conformance/support.ts';
import { ScriptedHost, type UserInput } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

const group = 'billing';
const at = (topic: string, partition: number, offset = 1) => ({ topic, partition, offset });

/** Records the title and the rows of each preview. `review` runs before the user responds. */
function createHost(
  inputs: readonly UserInput[],
  review: (count: number) => unknown = () => {},
  topicChoice = ['All topics'],
) {
  const host = new ScriptedHost(...topicChoice, ...inputs);
  const previews: { readonly title: string; readonly rows: readonly string[] }[] = [];
  const pickMany = host.pickMany.bind(host);
  (host as HostDialogs).pickMany = async (entries, { title = '' }) => {
    const items = entries.filter((entry) => 'label' in entry);
    const rows = items.map(({ label, description, detail }) => [label, description, detail].join(' | '));
    previews.push({ title, rows });
    await review(previews.length);
    return await pickMany(entries);
  };
  return { host, previews };
}

describe('Reset Offsets in all topics', () => {
  const fixture = useFolderFixture();

  /** Each partition has one replica and two messages. Only those of `orders` are recent. */
  async function start(ports = [0]) {
    const counts = { audit: 1, orders: 3, refunds: 1 };
    const topics = Object.entries(counts).map(([name, partitions]) => ({ name, partitions }));
    const { server, client: service } = await fixture.startEddy({ ports, topics });
    const messages = topics.flatMap(({ name: topic, partitions }) => {
      const timestamp = Date.now() - (topic === 'orders' ? 0 : 7_200_000);
      return Array.from({ length: 2 * partitions }, (_, index) => ({
        ...{ topic, partition: index % partitions },
        ...{ timestamp, value: Buffer.from('a') },
      }));
    });
    await service.produce(messages);
    const readOffsets = async () =>
      (await service.describeGroup(group)).partitions.map(
        ({ topic, partition, committed, startOffset }) =>
          `${topic}-${partition}: ${committed ?? startOffset}`,
      );
    return { server, service, readOffsets, target: { service, group } };
  }

  for (const method of ['alterGroupOffsets', 'alterShareOffsets'] as const) {
    it(`writes every partition of the group's topics with one call of ${method}`, async () => {
      const { service, target, readOffsets } = await start();
      const alter = service.admin[method];
      await alter(group, [at('orders', 0), at('refunds', 0)]);
      let callCount = 0;
      service.admin[method] = (...[groupId, offsets]: Parameters<typeof alter>) => {
        callCount++;
        return alter(groupId, offsets);
      };
      const { host, previews } = createHost(['Earliest', 'OK']);
      await resetOffsets(host, target);
      assert.deepEqual(host.pickers.slice(0, 2), [
        ['orders', 'refunds', 'All topics'],
        ['Earliest', 'Latest', '1 hour ago', 'Date and time…'],
      ]);
      assert.match(previews[0]?.title ?? '', /^Reset Offsets of billing in All Topics · [\d.:]+$/);
      assert.deepEqual(await readOffsets(), ['orders-0: 0', 'orders-1: 0', 'orders-2: 0', 'refunds-0: 0']);
      assert.deepEqual(host.messages, ['status: Offsets were reset in 2 topics. Partitions affected: 4.']);
      assert.equal(callCount, 1);
    });
  }

  it('warns of the skipped messages of a quiet topic first, although a busy topic has newer ones', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at('audit', 0, 2), at('orders', 0, 2), at('refunds', 0)]);
    const { host, previews } = createHost(['1 hour ago']);
    await resetOffsets(host, target);
    assert.match(previews[0]?.title ?? '', /Start at the first message since .*\d:\d\d/);
    const [quiet = '', ...others] = previews[0]?.rows ?? [];
    assert.match(quiet, /^refunds \| lag 0 \| Messages skipped: up to 1\. There is no message since/);
    assert.deepEqual(others, ['audit | no change · lag 0 | ', 'orders | replays up to 2 · lag up to 6 | ']);
  });

  it('names the time and its zone next to the warning for one topic', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at('refunds', 0)]);
    const { host, previews } = createHost(['1 hour ago'], undefined, []);
    await resetOffsets(host, { ...target, topic: 'refunds' });
    assert.match(previews[0]?.title ?? '', /first message since [\d-]+ [\d:]+ \S+ · There is no message/);
  });

  it('does not count deleted messages as skipped', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at('audit', 0, 0), at('refunds', 0, 0)]);
    await service.admin.deleteRecords([at('audit', 0)]);
    const { host, previews } = createHost(['Latest']);
    await resetOffsets(host, target);
    assert.deepEqual(previews[0]?.rows, [
      'audit | lag 0 | Messages skipped: up to 1.',
      'refunds | lag 0 | Messages skipped: up to 2.',
    ]);
  });

  it('keeps the offsets of a topic that the user has cleared', async () => {
    const { service, target, readOffsets } = await start();
    await service.admin.alterGroupOffsets(group, [at('audit', 0), at('refunds', 0)]);
    const host = new ScriptedHost('All topics', 'Earliest');
    host.pickMany = async (entries) =>
      entries.flatMap((entry) =>
        'label' in entry && entry.label === 'audit' && entry.value ? [entry.value] : [],
      );
    await resetOffsets(host, target);
    assert.deepEqual(await readOffsets(), ['audit-0: 0', 'refunds-0: 1']);
    assert.deepEqual(host.messages, ['status: Offsets were reset in audit. Partitions affected: 1.']);
  });

  it('keeps the selection in a second preview, and adds no topic to a limited reset', async () => {
    const { service, target, readOffsets } = await start();
    await service.admin.alterGroupOffsets(group, [at('audit', 0, 0), at('refunds', 0, 0)]);
    const host = new ScriptedHost('All topics', 'Latest', 'OK');
    const { pickMany } = ScriptedHost.prototype;
    host.pickMany = async (entries) => {
      host.pickMany = pickMany;
      await service.admin.alterGroupOffsets(group, [at('refunds', 0), at('orders', 0)]);
      return entries.flatMap((entry) =>
        'label' in entry && entry.label === 'refunds' && entry.value ? [entry.value] : [],
      );
    };
    await resetOffsets(host, target);
    assert.deepEqual(await readOffsets(), ['audit-0: 0', 'orders-0: 1', 'refunds-0: 2']);
  });

  for (const [change, offset, expected] of [
    ['a changed offset in the last topic', at('refunds', 0, 2), ['orders-0: 1', 'refunds-0: 2']],
    ['an offset in a further topic', at('audit', 0), ['audit-0: 1', 'orders-0: 1', 'refunds-0: 1']],
  ] as const) {
    it(`changes nothing, and shows the preview again after ${change}`, async () => {
      const { service, target, readOffsets } = await start();
      await service.admin.alterGroupOffsets(group, [at('orders', 0), at('refunds', 0)]);
      const { host, previews } = createHost(['Earliest', 'OK'], () =>
        service.admin.alterGroupOffsets(group, [offset]),
      );
      await resetOffsets(host, target);
      assert.deepEqual([previews.length, await readOffsets()], [2, expected]);
    });
  }

  it('names a partition without a leader, which the command line rejects', async () => {
    const { server, service, target } = await start([0, 0, 0]);
    await service.admin.alterGroupOffsets(group, [at('orders', 0), at('refunds', 0)]);
    const detail = await service.describeGroup(group);
    await server.stopNode(detail.coordinator === 3 ? 2 : 3);
    const { partition } = await eventually('the outage', async () => {
      const orders = (await service.metadata()).topics.find(({ name }) => name === 'orders');
      return orders?.partitions.find(({ leader }) => leader < 0);
    });
    await assert.rejects(
      planGroupReset(service, detail, { topic: allTopics, target: { kind: 'earliest' } }),
      new RegExp(`Some partitions of orders have no leader: ${partition}\\..*Nothing was changed`),
    );
    const { host } = createHost(['Latest', 'OK']);
    await resetOffsets(host, target);
    assert.match(
      host.messages.join(),
      new RegExp(`^warning: Completed only .* Not completed for orders-${partition}`),
    );
  });

  it('reports no success if a share group may have offsets in a topic without a leader', async () => {
    const { server, service, target, readOffsets } = await start([0, 0, 0]);
    const replicated = ['invoices', 'payments'];
    for (const name of replicated) await service.createTopic({ name, partitions: 1, replicationFactor: 3 });
    await service.admin.alterShareOffsets(
      group,
      replicated.map((name) => at(name, 0, 0)),
    );
    await service.produce(replicated.map((topic) => ({ topic, value: Buffer.from('a') })));
    const broker = (await service.describeGroup(group)).coordinator === 3 ? 2 : 3;
    const orders = findTopicInfo(await service.metadata(), 'orders') ?? assert.fail('no topic');
    const offline = orders.partitions.findIndex(({ leader }) => leader === broker);
    await service.admin.alterShareOffsets(group, [at('orders', offline)]);
    await server.stopNode(broker);
    await eventually(
      'the outage',
      async () => (await readOffsets()).join() === 'invoices-0: 0,payments-0: 0',
    );
    await assert.rejects(
      planGroupReset(service, await service.describeGroup(group), {
        topic: allTopics,
        target: { kind: 'latest' },
      }),
      /Some partitions of orders have no leader/,
    );
    const { host, previews } = createHost(['Latest', 'OK']);
    await resetOffsets(host, target);
    assert.match(previews[0]?.title ?? '', /without a leader are left out in these topics: .*orders/);
    assert.match(host.messages.join(), /^warning: .*Not completed for .*orders-\d/);
  });

  it('reports a possibly hidden topic only if an ACL denies the user one', async () => {
    const sasl = {
      mechanisms: ['PLAIN'],
      users: [{ name: 'app', password: 'app' }],
      maxReauthMs: 0,
    } as const;
    const security = { sasl, authorizer: { superUsers: [], allowsWithoutAcl: true } };
    const { profile } = await fixture.startEddy({ security });
    const login = { mechanism: 'PLAIN', username: 'app', password: 'app' } as const;
    const service = new ClusterClient({ profile: { ...profile, security: { sasl: login } } });
    fixture.defer(() => service.close());
    await service.createTopic({ name: 'refunds', partitions: 1, replicationFactor: 1 });
    await service.admin.alterGroupOffsets(group, [at('orders', 0), at('refunds', 0)]);
    const previewAfterAcl = async (name: string, principal: string): Promise<string> => {
      const acl = { type: 'topic', name, isPrefix: true, principal, host: '*', isDenied: false } as const;
      await service.admin.createAcls(acl, ['Read']);
      const { host, previews } = createHost(['Earliest']);
      await resetOffsets(host, { service, group });
      return previews[0]?.title ?? assert.fail('no preview');
    };
    assert.doesNotMatch(await previewAfterAcl('ord', 'User:app'), /permissions/);
    assert.match(await previewAfterAcl('salaries.', 'User:other'), /Your permissions may hide other topics/);
  });

  it('rejects a group without offsets on the command line', async () => {
    const { service } = await start();
    const request = { topic: allTopics, target: { kind: 'earliest' } } as const;
    const planning = planGroupReset(service, await service.describeGroup(group), request);
    await assert.rejects(planning, /billing has no offsets to reset/);
  });

  it('is not offered by Delete Offsets', async () => {
    const { service, target } = await start();
    await service.admin.alterGroupOffsets(group, [at('orders', 0), at('refunds', 0)]);
    const host = new ScriptedHost();
    await deleteOffsets(host, target);
    assert.deepEqual(host.pickers, [['orders', 'refunds']]);
  });
});
