/** Tests when the garbage of deleted messages is collected. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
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

  it('collects the buffers of a replaced cluster, even if the new one is as large', () => {
    const previous = new IdleCollector(assert.fail);
    previous.update(100 * 2 ** 20, 0);
    let count = 0;
    const collector = new IdleCollector(() => (count += 1));
    collector.update(100 * 2 ** 20, 0);
    collector.addGarbageOf(previous);
    for (const now of [1000, 2000, 9000]) collector.update(100 * 2 ** 20, now);
    assert.equal(count, 1);
  });

  it("does not fail where Node's permission model denies the inspector", () => {
    const url = new URL('../../../../src/cluster/server/idleCollector.ts', import.meta.url);
    const script = `
      const collector = new (await import(${JSON.stringify(url)})).IdleCollector();
      collector.update(2 ** 30, 0);
      collector.update(0, 60_000);`;
    const args = ['--permission', '--allow-fs-read=*', '--input-type=module', '--eval', script];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    assert.equal(status, 0, stderr);
  });
});
