/** Tests when the garbage of deleted messages is collected. */
import assert from 'node:assert/strict';
import { IdleCollector } from '../../../../src/cluster/server/idleCollector.ts';

/** Reports one size per second, and returns the seconds with a collection. */
function listCollections(...heldMebibytes: number[]): number[] {
  const seconds: number[] = [];
  let second = 0;
  const collector = new IdleCollector(() => seconds.push(second));
  for (const mebibytes of heldMebibytes) {
    collector.update(mebibytes * 2 ** 20, second * 1000);
    second += 1;
  }
  return seconds;
}

describe('IdleCollector', () => {
  it('collects once, two seconds after a release', () => {
    assert.deepEqual(listCollections(100, 500, 0, 0, 0, 0, 0), [3]);
  });

  it('adds up small releases', () => {
    assert.deepEqual(listCollections(100, 80, 80, 80, 60, 60, 60), [5]);
  });

  it('does not interrupt a cluster that replaces what it releases', () => {
    assert.deepEqual(listCollections(500, 400, 500, 400, 500, 490, 490, 490), []);
  });
});
