/** Tests which messages a full cluster or a full disk may delete. The seed selects the sizes and the order. */
// @slow

import assert from 'node:assert/strict';
import { LimitedCluster, mebibyte } from './limitedCluster.ts';

const seed = Number(process.env.EDDY_SEED ?? 1);
const limitBytes = 16 * mebibyte;
const compacted = { 'cleanup.policy': 'compact' };
const unlimited = { 'retention.ms': '-1' };

for (const place of ['in memory', 'on disk'] as const) {
  describe(`the limit of a cluster ${place}, seed ${seed}`, () => {
    let cluster: LimitedCluster;

    beforeEach(() => {
      cluster = new LimitedCluster(place, seed, limitBytes);
      cluster.create('orders');
      cluster.write('orders', 2 + cluster.random());
    });

    it('trims only the largest topics, in any order of writes', () => {
      for (const topic of ['clicks', 'views']) cluster.create(topic);
      for (let step = 0; step < 30; step++)
        assert.equal(cluster.write(cluster.random() < 0.5 ? 'clicks' : 'views', 1), undefined);
      assert.ok(cluster.trimmed.length > 0 && !cluster.trimmed.includes('orders'));
    });

    it('leaves other topics a twentieth of the limit if the largest one is compacted', () => {
      cluster.create('small');
      cluster.write('small', 0.3);
      cluster.create('table', compacted);
      assert.match(cluster.write('table', 20) ?? '', /limit of 16 MiB.*table, is compacted/);
      assert.deepEqual(cluster.trimmed, ['orders']);
      assert.ok(cluster.log('orders').sizeBytes >= limitBytes / 20);
      cluster.kill(3);
      cluster.delete('table');
      cluster.test.advance(1_000);
      assert.equal(cluster.usage.refusing, false);
    });

    it('keeps reporting the rejections while only smaller writes fit', () => {
      cluster.create('table', compacted);
      const reason = cluster.write('table', 20);
      cluster.write('orders', 1 / mebibyte, 10);
      assert.deepEqual(cluster.usage.rejectionReasons, [reason]);
    });

    it('trims no other topic while the largest one is offline', () => {
      cluster.create('load', {}, [3]);
      cluster.write('load', 9 + cluster.random());
      cluster.kill(3);
      assert.match(cluster.write('orders', 8) ?? '', /load, is offline/);
      assert.deepEqual(cluster.trimmed, []);
      cluster.test.cluster.startNode(3);
      cluster.test.advance(3_000);
      assert.equal(cluster.write('orders', 0.1), undefined);
      assert.deepEqual(cluster.trimmed, ['load']);
    });

    it('does not count a deleted topic that a stopped broker still has', () => {
      cluster.create('load');
      cluster.write('load', 15);
      cluster.kill(3);
      cluster.delete('load');
      assert.equal(cluster.write('orders', 10), undefined);
      assert.deepEqual(cluster.trimmed, []);
    });
  });
}

describe(`low disk space, seed ${seed}`, () => {
  let cluster: LimitedCluster;

  function setFreeSpace(mebibytes: number): void {
    cluster.freeBytes = mebibytes * mebibyte;
    cluster.test.advance(1_000);
  }

  beforeEach(() => {
    cluster = new LimitedCluster('on disk', seed, 1024 * mebibyte);
    cluster.create('idle', {}, [1]);
    cluster.write('idle', 8);
  });

  it('makes a growing topic replace its own messages, and never shrinks it', () => {
    cluster.create('load', {}, [1]);
    cluster.write('load', 6);
    setFreeSpace(32);
    for (let step = 0; step < 40; step++) {
      assert.equal(cluster.write('load', 1), undefined);
      const { sizeBytes } = cluster.log('load');
      assert.ok(sizeBytes >= 6 * mebibyte && sizeBytes < 40 * mebibyte, `${sizeBytes} bytes`);
    }
    assert.equal(cluster.write('idle', 1), undefined);
    assert.deepEqual(cluster.trimmed, ['load']);
  });

  it('stops a slow writer before it fills the disk', () => {
    cluster.create('load', {}, [1]);
    for (let step = 0; step < 50; step++) {
      const freeMebibytes = 48 - cluster.log('load').sizeBytes / mebibyte;
      assert.ok(freeMebibytes > 8, `${freeMebibytes} MiB are free`);
      setFreeSpace(freeMebibytes);
      assert.equal(cluster.write('load', 1), undefined);
    }
    assert.deepEqual(cluster.trimmed, ['load']);
  });

  it('stops reporting a rejection when the topic gets a retention time', () => {
    cluster.create('archive', unlimited, [1]);
    setFreeSpace(32);
    assert.match(cluster.write('archive', 40) ?? '', /unlimited retention/);
    cluster.configure('archive', 'retention.ms', '3600000');
    assert.deepEqual(cluster.usage.rejectionReasons, []);
    assert.equal(cluster.write('archive', 1), undefined);
  });

  for (const configs of [unlimited, compacted]) {
    it(`rejects only the growing topic if it has ${JSON.stringify(configs)}`, () => {
      cluster.create('archive', configs, [1]);
      setFreeSpace(32);
      assert.match(cluster.write('archive', 40) ?? '', /2 GiB free.*archive has unlimited retention/);
      assert.equal(cluster.write('idle', 1), undefined);
      assert.equal(cluster.usage.refusing, true);
      setFreeSpace(2_048);
      assert.partialDeepStrictEqual(cluster.usage, { refusing: false, lowFreeBytes: 2_048 * mebibyte });
      assert.equal(cluster.write('archive', 1), undefined);
      assert.deepEqual(cluster.trimmed, []);
    });
  }
});
