/** Tests metadata snapshots in a cluster: catching up, restarts and bounded memory use. */
import assert from 'node:assert/strict';
import type { Disk } from '../../../../src/cluster/broker/disk.ts';
import { deleteTopicsApi } from '../../../../src/formats/protocol/messages/deleteTopics.ts';
import { zeroUuid } from '../../../../src/formats/protocol/schema.ts';
import { TestCluster } from './testCluster.ts';

/** Writes a snapshot every few records and retains only the latest. */
const configs = {
  'metadata.log.max.record.bytes.between.snapshots': '1000',
  'metadata.log.segment.bytes': '1000',
  'metadata.max.retention.bytes': '1',
};

function deleteTopic(test: TestCluster, name: string): void {
  const topics = [{ name, topicId: zeroUuid }];
  const nodeId = test.running[0]?.nodeId ?? -1;
  const { responses } = test.request(nodeId, deleteTopicsApi, { topicNames: [], topics, timeoutMs: 1_000 });
  assert.equal(responses[0]?.errorCode, 0);
}

/** Creates and deletes topics, so that the metadata log grows and its start is truncated. */
function churn(test: TestCluster, rounds: number): void {
  const replicas = test.running.map(({ nodeId }) => nodeId);
  for (let round = 0; round < rounds; round++) {
    create(test, `brief${round}`, [replicas, replicas]);
    deleteTopic(test, `brief${round}`);
  }
}

function create(test: TestCluster, name: string, assignments: readonly (readonly number[])[]): void {
  const [first] = test.running;
  assert.ok(first !== undefined);
  test.createTopicOn(first.nodeId, name, assignments);
}

function metadataBytes(disk: Disk): number {
  return disk.metadataLog.sizeBytes + disk.metadataSnapshots.sizeBytes;
}

/** Returns the size of the buffers that the log retains, which can exceed the size of the log. */
function heldBytes({ metadataLog }: Disk): number {
  const buffers = new Set(metadataLog.segments.flatMap((segment) => [...segment.buffers]));
  return [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
}

function haveSameImage(test: TestCluster): boolean {
  const images = test.running.map(({ image }) => image);
  return images.every(
    (image) => image.offset === images[0]?.offset && image.topicsById.size === images[0]?.topicsById.size,
  );
}

describe('metadata snapshots', () => {
  it('keep the metadata size bounded', () => {
    const test = TestCluster.started({ configs });
    churn(test, 20);
    const sizes: number[] = [];
    for (let part = 0; part < 5; part++) {
      churn(test, 20);
      sizes.push(Math.max(...test.cluster.nodeIds.map((id) => metadataBytes(test.cluster.disk(id)))));
    }
    assert.ok(Math.max(...sizes) < 6_000, `${sizes} bytes`);
    for (const id of test.cluster.nodeIds) {
      const disk = test.cluster.disk(id);
      assert.ok(
        disk.metadataLog.logStartOffset > 400,
        `the log begins at ${disk.metadataLog.logStartOffset}`,
      );
      assert.ok(heldBytes(disk) <= 3 * 1024 * 1024, `${heldBytes(disk)} bytes are held`);
    }
  });

  it('are identical on every node', () => {
    const test = TestCluster.started({ configs });
    churn(test, 5);
    const byOffset = new Map<number, Buffer>();
    let snapshotCount = 0;
    for (const id of test.cluster.nodeIds) {
      for (const { offset, bytes } of test.cluster.disk(id).metadataSnapshots.all) {
        assert.ok(byOffset.get(offset)?.equals(bytes) ?? true, `the snapshot ${offset} of node ${id}`);
        byOffset.set(offset, bytes);
        snapshotCount += 1;
      }
    }
    assert.ok(snapshotCount > byOffset.size, 'at least two nodes have a snapshot of the same offset');
  });

  it('update a node that was down while topics were created and deleted', () => {
    const test = TestCluster.started({ configs });
    create(test, 'stays', [[1, 2, 3]]);
    create(test, 'goes', [[1, 2, 3]]);
    test.produce(test.replica(1, 'stays').leader, 'stays', ['a']);
    const deletedTopicId = test.topicId('goes');
    test.cluster.killNode(3);
    test.until('node 3 is fenced', () => test.running.every(({ image }) => !image.isActive(3)));
    const before = test.cluster.disk(3).metadataLog.logEndOffset;
    deleteTopic(test, 'goes');
    churn(test, 10);
    create(test, 'comes', [[3, 1]]);
    assert.ok(
      test.cluster.disk(1).metadataLog.logStartOffset > before,
      'the records that node 3 needs are deleted',
    );
    assert.ok(test.cluster.disk(3).log(deletedTopicId, 0) !== undefined);
    test.cluster.startNode(3);
    test.until('node 3 is back', () => test.cluster.isReady && haveSameImage(test));
    assert.ok(test.cluster.disk(3).metadataLog.logStartOffset > before, 'node 3 loaded a snapshot');
    assert.equal(
      test.cluster.disk(3).log(deletedTopicId, 0),
      undefined,
      'the log of the deleted topic is removed',
    );
    for (const topic of ['stays', 'comes']) {
      test.until(`${topic} is in sync`, () =>
        test.running.every(
          ({ image }) => image.topicsByName.get(topic)?.partitions[0]?.isr.includes(3) === true,
        ),
      );
    }
    assert.equal(test.replica(3, 'stays').log.logEndOffset, 1);
  });

  it('update an isolated node, which deletes and creates replicas to match', () => {
    const test = TestCluster.started({ configs });
    create(test, 'stays', [[1, 2, 3]]);
    create(test, 'goes', [[1, 2, 3]]);
    const deletedTopicId = test.topicId('goes');
    const isolatedId = [1, 2, 3].find((id) => id !== test.controllerId) ?? -1;
    const node = test.cluster.broker(isolatedId);
    assert.ok(node !== undefined);
    test.network.isCut = (from, to) => from !== to && (from === isolatedId || to === isolatedId);
    const others = test.running.filter(({ nodeId }) => nodeId !== isolatedId);
    test.until('it is fenced', () => others.every(({ image }) => !image.isActive(isolatedId)));
    const lastOffset = node.image.offset;
    for (let round = 0; round < 12; round++) {
      const body = { topicNames: [], topics: [{ name: 'goes', topicId: zeroUuid }], timeoutMs: 1_000 };
      test.request(others[0]?.nodeId ?? -1, deleteTopicsApi, body);
      test.createTopicOn(others[0]?.nodeId ?? -1, 'goes', [[1, 2, 3]], others);
    }
    assert.ok(
      test.cluster.disk(others[0]?.nodeId ?? -1).metadataLog.logStartOffset > lastOffset,
      'the records that it needs are deleted',
    );
    test.network.isCut = () => false;
    test.until('it is back', () => test.cluster.isReady && haveSameImage(test));
    assert.equal(test.cluster.broker(isolatedId), node, 'without a restart');
    assert.equal(node.replicas.find(deletedTopicId, 0), undefined);
    assert.ok(node.replicas.find(test.topicId('goes'), 0) !== undefined);
    assert.ok(node.replicas.find(test.topicId('stays'), 0) !== undefined);
  });

  it('restore the image of brokers and the controller after a restart', () => {
    const test = TestCluster.started({ configs });
    create(test, 'stays', [[1, 2, 3]]);
    churn(test, 10);
    for (const id of test.cluster.nodeIds) test.cluster.killNode(id);
    assert.ok(test.cluster.nodeIds.every((id) => test.cluster.disk(id).metadataLog.logStartOffset > 0));
    for (const id of test.cluster.nodeIds) test.cluster.startNode(id);
    for (const { image } of test.running)
      assert.ok(image.topicsByName.has('stays'), 'loaded from the local snapshot');
    assert.equal(
      test.cluster.isReady,
      false,
      'the registrations in the snapshot belong to previous incarnations',
    );
    test.until('the cluster is ready', () => test.cluster.isReady);
    assert.equal(
      test.cluster.broker(test.controllerId)?.controller?.state.image.topicsByName.has('stays'),
      true,
    );
    create(test, 'after', [[1, 2, 3]]);
    test.until('its leader is elected', () => test.replica(1, 'after').leader !== -1);
    assert.equal(test.produce(test.replica(1, 'after').leader, 'after', ['b'])?.errorCode, 0);
  });

  it('are also written after the snapshot interval if the metadata has changed', () => {
    const test = TestCluster.started({ configs: { 'metadata.log.max.snapshot.interval.ms': '60000' } });
    test.advance(120_000);
    const snapshotOffsets = () => test.cluster.disk(1).metadataSnapshots.all.map(({ offset }) => offset);
    assert.deepEqual(snapshotOffsets(), [], 'nothing has changed');
    create(test, 'orders', [[1, 2, 3]]);
    const [first] = snapshotOffsets();
    assert.ok(first !== undefined);
    create(test, 'payments', [[1, 2, 3]]);
    assert.deepEqual(snapshotOffsets(), [first], 'the next snapshot is not due yet');
    assert.equal(test.cluster.disk(1).metadataLog.logStartOffset, 0, 'the log is retained');
  });
});
