import assert from 'node:assert/strict';
import { listJoinInputs } from '../../../../../src/cluster/diagnosis/consumers/joinInputs.ts';
import { mixedPartitioners } from '../../../../../src/cluster/diagnosis/rules/mixedPartitioners.ts';
import { FakeCluster, fakeGroup, fakeMember } from '../fakeCluster.ts';

function listPairs(inputs: readonly string[], store: string): readonly string[] {
  const cluster = new FakeCluster(mixedPartitioners);
  for (const name of [...inputs, store, 'stats-counts-changelog']) cluster.createTopic(name);
  const assignment = inputs.map((topic) => ({ topic, partition: 0 }));
  cluster.groups = [fakeGroup('stats', [fakeMember('stats-StreamThread-1-consumer', ...assignment)])];
  return listJoinInputs(cluster).map(({ topics }) => topics.join('+'));
}

describe('listJoinInputs', () => {
  it('pairs a table with each other source topic', () => {
    const inputs = ['a', 'b', 'c', 'stats-a-STATE-STORE-0000000009-repartition'];
    assert.deepEqual(listPairs(inputs, 'stats-b-STATE-STORE-0000000001-changelog'), ['a+b', 'b+c']);
  });

  it('pairs only the first eight inputs of a join of streams', () => {
    assert.equal(listPairs([...'abcdefghij'], 'stats-x-this-join-store-changelog').length, 28);
  });

  it('ignores the join of another application', () => {
    assert.deepEqual(listPairs(['a', 'b'], 'audit-x-this-join-store-changelog'), []);
  });
});
