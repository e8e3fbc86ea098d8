import assert from 'node:assert/strict';
import { openTransaction } from '../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { FakeCluster, fakeGroup, fakeMember } from './fakeCluster.ts';

describe('the progress of a group that is assigned a changelog topic', () => {
  const cases = [
    ['rdkafka', 'changelog__billing--orders--default', 'caught-up'],
    ['faust-0.15.3', 'billing-counts-changelog', 'caught-up'],
    ['rdkafka', 'billing-counts-changelog', 'not-committing'],
    ['rdkafka', 'changelog__shipping--orders--default', 'not-committing'],
  ] as const;
  for (const [clientId, changelog, expected] of cases) {
    it(`is ${expected} if ${clientId} never commits ${changelog}`, () => {
      const cluster = new FakeCluster(openTransaction);
      const partitions = ['orders', changelog].map((topic) => ({ topic, partition: 0 }));
      for (const { topic } of partitions) cluster.createTopic(topic);
      cluster.groups = [fakeGroup('billing', [fakeMember(clientId, ...partitions)])];
      cluster.sendHeartbeats();
      cluster.run(1);
      cluster.append({ topic: changelog, partition: 0 }, {});
      cluster.run(30);
      assert.equal(cluster.progress.update(cluster, cluster.groups).groups[0]?.status, expected);
    });
  }
});
