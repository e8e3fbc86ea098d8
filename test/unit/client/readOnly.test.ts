/** Tests that a read-only cluster allows reads and rejects changes. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { readOnlyService } from '../../../src/client/readOnly.ts';

/** Creates a service whose methods return their own name. */
function createEchoService(prefix: string): unknown {
  return new Proxy(
    {},
    {
      get: (_, name) =>
        name === 'admin' ? createEchoService('admin.') : async () => `${prefix}${String(name)}`,
    },
  );
}

describe('readOnlyService', () => {
  const inner = createEchoService('') as ClusterService;
  const service = readOnlyService(inner, 'why');
  const call = (path: string): Promise<unknown> => {
    const [first = '', second] = path.split('.');
    const target = (second === undefined ? service : service.admin) as unknown as Record<
      string,
      (options: object) => Promise<unknown>
    >;
    return (target[second ?? first] as (options: object) => Promise<unknown>)({});
  };

  for (const name of [
    'metadata',
    'offsets',
    'offsetsForTime',
    'groups',
    'describeGroup',
    'describeGroups',
    'read',
    'consume',
    'admin.describeTopicConfigs',
    'admin.describeBrokerConfigs',
    'admin.offsetsForTimes',
    'admin.describeAcls',
    'admin.describeQuorum',
    'admin.describeLogDirs',
    'admin.describeProducers',
    'admin.describeOpenTransactions',
  ]) {
    it(`allows ${name}`, async () => assert.equal(await call(name), name));
  }

  for (const name of [
    'createTopic',
    'deleteTopics',
    'produce',
    'admin.alterTopicConfigs',
    'admin.alterBrokerConfigs',
    'admin.createPartitions',
    'admin.deleteRecords',
    'admin.electPreferredLeaders',
    'admin.alterGroupOffsets',
    'admin.deleteGroupOffsets',
    'admin.deleteGroups',
    'admin.removeMembers',
    'admin.abortTransaction',
  ]) {
    it(`rejects ${name}`, async () => assert.rejects(call(name), { name: 'READ_ONLY' }));
  }

  it('rejects joining a group, because that would commit offsets', async () => {
    const joining = service.consume(
      { groupId: 'g', topics: ['t'], from: 'latest' },
      { onRecord: () => undefined, onError: () => undefined },
    );
    await assert.rejects(joining, { name: 'READ_ONLY' });
  });
});
