/** Tests the status and the finding of a group that restarts at the end of partitions without a commit. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import { describeNote } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { skippedMessages } from '../../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';

const partitions = [0, 1, 2];
let nextId = 20_000;

/** A service with `auto.offset.reset=latest`. Each partition has two messages from before its first start. */
class Service {
  readonly cluster = new FakeCluster(skippedMessages);
  readonly #topic: string;
  readonly #groupId: string;
  readonly #commits = new Map<number, number>();
  #client = fakeClient('app');
  #memberId: string | undefined;

  constructor({ topic = 'orders', groupId = 'shipping' } = {}) {
    this.#topic = topic;
    this.#groupId = groupId;
    this.cluster.createTopic(topic, partitions.length);
    this.publish(2, 2, 2);
  }

  publish(...counts: readonly number[]): this {
    for (const [partition, count] of counts.entries())
      this.cluster.append({ topic: this.#topic, partition }, ...new Array(count).fill({}));
    return this;
  }

  /** @param onStart runs before the next update */
  start(onStart = (): unknown => undefined): this {
    const [topic, groupId, client] = [this.#topic, this.#groupId, fakeClient('app', 'kafkajs', nextId++)];
    this.#client = client;
    this.#memberId = `app-${client.connectionId}`;
    this.cluster.observe({ type: 'memberActive', client, groupId, memberId: this.#memberId });
    for (const partition of partitions) {
      const offset = this.#commits.get(partition);
      this.cluster.observe({ type: 'offsetRead', client, groupId, topic, partition, offset });
      this.cluster.observe({
        type: 'fetched',
        client,
        topic,
        partition,
        offset: offset ?? this.#getEnd(partition),
      });
    }
    onStart();
    return this.wait(1);
  }

  seekToEnd(partition: number): this {
    const position = { topic: this.#topic, partition, offset: this.#getEnd(partition) };
    this.cluster.observe({ type: 'fetched', client: this.#client, ...position });
    return this.wait(1);
  }

  stop(): this {
    const memberId = this.#memberId ?? assert.fail();
    this.cluster.observe({ type: 'memberRemoved', groupId: this.#groupId, memberId, cause: 'left' });
    this.cluster.observe({ type: 'disconnected', client: this.#client });
    this.#memberId = undefined;
    return this.wait(1);
  }

  /** Publishes a message to the partition, which the running service receives. */
  receive(partition: number): this {
    const [topic, client] = [this.#topic, this.#client];
    this.cluster.append({ topic, partition }, {});
    const delivered = [{ topic, partition, until: this.#getEnd(partition) }];
    this.cluster.observe({ type: 'fetchCompleted', client, delivered });
    return this.wait(1);
  }

  commit(partition: number, offset = this.#getEnd(partition)): this {
    this.#commits.set(partition, offset);
    return this.wait(1);
  }

  /** No update runs before the next step. */
  deleteGroup(): this {
    this.#commits.clear();
    this.cluster.progress.removeGroup(this.#groupId);
    return this;
  }

  /** For a seek or a reset to the end, KafkaJS commits -1. Its consumer then requests the offset again. */
  clearOffset(partition: number, offset = -1): this {
    const request = { client: this.#client, groupId: this.#groupId, topic: this.#topic, partition };
    this.cluster.observe({ type: 'commitSent', ...request, offset });
    if (this.#memberId === undefined) return this;
    this.cluster.observe({ type: 'offsetRead', ...request, offset: undefined });
    return this.seekToEnd(partition);
  }

  /** Removes all messages, and publishes two seed messages to each partition. */
  resetCluster(): this {
    for (const partition of partitions) {
      const start = this.#getEnd(partition);
      this.cluster.starts.set(`${this.#topic}-${partition}`, start);
      if (this.#commits.has(partition)) this.#commits.set(partition, start);
    }
    this.cluster.progress.forgetStarts();
    return this.publish(2, 2, 2);
  }

  deleteOffset(partition: number): this {
    this.#commits.delete(partition);
    return this.wait(1);
  }

  wait(seconds: number): this {
    const [topic, groupId, memberId] = [this.#topic, this.#groupId, this.#memberId];
    const member = fakeMember('app', ...partitions.map((partition) => ({ topic, partition })));
    const offsets = [...this.#commits].map(([partition, offset]) => ({ topic, partition, offset }));
    this.cluster.groups = [
      fakeGroup(groupId, memberId === undefined ? [] : [{ ...member, memberId, family: 'kafkajs' }], offsets),
    ];
    this.cluster.now += seconds * 1_000;
    if (memberId !== undefined)
      this.cluster.observe({ type: 'memberActive', client: this.#client, groupId, memberId });
    this.cluster.run();
    return this;
  }

  /** Returns the findings after their delay. */
  listFindings(): readonly string[] {
    return this.wait(10)
      .cluster.run()
      .map(({ message, fix }) => `${message} ${fix}`);
  }

  /** Returns the group's note if it is a warning. */
  findWarning(): string | undefined {
    const { cluster } = this;
    const progress = cluster.progress.update(cluster, cluster.groups).groups[0] ?? assert.fail();
    return needsAttention(progress) ? describeNote(progress, englishFormatter) : undefined;
  }

  #getEnd(partition: number): number {
    return this.cluster.getRange({ topic: this.#topic, partition })?.end ?? assert.fail();
  }
}

/** The service has committed only in partition 0. Seven messages then arrive in the others. */
function stopAndPublish(options?: ConstructorParameters<typeof Service>[0]): Service {
  return new Service(options).start().receive(0).commit(0).stop().publish(0, 3, 4);
}

function assertNothingReported(service: Service): void {
  assert.deepEqual([service.listFindings(), service.findWarning()], [[], undefined]);
}

describe('A restart at the end of partitions without a commit', () => {
  it('reports the messages since the first start, and the first missed offsets', () => {
    const service = stopAndPublish().start();
    assert.match(service.findWarning() ?? '', /^After a restart .* Skipped messages: 7\.$/);
    assert.match(
      service.listFindings().join(),
      /^After a restart .* group shipping .* messages: 7\. Subscribe with fromBeginning.* orders-1@2, orders-2@2\. /,
    );
  });

  it("uses the client's term after the consumer has closed", () => {
    assert.match(stopAndPublish().start().stop().listFindings().join(), /fromBeginning: true/);
  });

  it('explains how to avoid the finding after a deliberate seek', () => {
    assert.match(
      stopAndPublish().start().listFindings().join(),
      /on purpose, commit that offset or turn this rule off\.$/,
    );
  });

  it('is not reported for the seed messages of a cluster reset', () => {
    assertNothingReported(stopAndPublish().resetCluster().start());
    assertNothingReported(stopAndPublish().resetCluster().wait(1).start().stop().start());
    assertNothingReported(stopAndPublish().start().resetCluster().stop().start());
  });

  it('reports only the messages since the first start after a cluster reset', () => {
    const service = stopAndPublish().resetCluster().start().stop().publish(0, 3).start();
    assert.match(service.listFindings().join(), /messages: 3\. .* offsets: orders-1@7\. /);
  });

  it('omits the messages that the previous consumer has received', () => {
    const service = new Service().start().receive(0).commit(0).receive(1).stop().publish(0, 3).start();
    assert.match(service.listFindings().join(), /messages: 3\. .* offsets: orders-1@3\. /);
  });

  it('remains after the group has committed later messages', () => {
    const service = stopAndPublish().start().receive(1).commit(1).receive(2).commit(2);
    assert.match(service.listFindings().join(), /messages: 7\./);
  });

  it('adds the messages of a second restart', () => {
    const service = stopAndPublish().start().stop().publish(0, 2).start();
    assert.match(service.listFindings().join(), /messages: 9\. .* orders-1@2, orders-2@2\. /);
  });

  it('ends with a reset to the named offsets', () => {
    const service = stopAndPublish().start().stop().commit(1, 2);
    assert.match(service.listFindings().join(), /messages: 4\. .* offsets: orders-2@2\. /);
    assert.deepEqual(service.commit(2, 2).listFindings(), []);
  });

  it('ends with a restart after five minutes, but not with an earlier one', () => {
    const service = stopAndPublish().start().stop().start();
    assert.equal(service.wait(300).listFindings().length, 1);
    assertNothingReported(service.stop().start());
  });

  it('is not reported if no message has arrived in the meantime', () => {
    assertNothingReported(new Service().start().receive(0).commit(0).stop().start());
  });

  it('is not reported after a reset to the end', () => {
    assertNothingReported(stopAndPublish().commit(1).commit(2).start());
  });

  it("is not reported after the partitions' offsets were deleted", () => {
    const service = new Service().start().receive(0).commit(0).receive(1).commit(1).stop();
    assertNothingReported(service.publish(0, 3).deleteOffset(1).start());
  });

  it('is not reported if the group was deleted and recreated between two updates', () => {
    const service = stopAndPublish().deleteGroup();
    assertNothingReported(service.start(() => service.commit(0)).receive(0));
  });

  it('is not reported after a seek or a reset to the end in KafkaJS', () => {
    assertNothingReported(new Service().start().receive(0).commit(0).publish(0, 3).clearOffset(1));
    assertNothingReported(stopAndPublish().clearOffset(1).clearOffset(2).start());
  });

  it('is reported if the consumer starts at the end after a reset to the earliest offset', () => {
    assert.match(stopAndPublish().clearOffset(1, -2).start().listFindings().join(), /messages: 7\./);
  });

  it('is not reported for a group that had no commit', () => {
    assertNothingReported(new Service().start().stop().publish(3, 3, 3).start().receive(0).commit(0));
  });

  it('is not reported for a group whose first commit follows the restart immediately', () => {
    const service = new Service().start().stop().publish(3, 3, 3);
    assertNothingReported(service.start(() => service.commit(0)).receive(0));
  });

  it('is reported if a commit in the partition follows the restart immediately', () => {
    const service = stopAndPublish();
    assert.match(
      service
        .start(() => service.commit(1))
        .listFindings()
        .join(),
      /messages: 7\./,
    );
  });

  it('is not assumed if a running consumer seeks to the end', () => {
    const restart = () => new Service().start().receive(0).commit(0).stop().start();
    assert.deepEqual(restart().receive(1).commit(1).publish(0, 5).seekToEnd(1).listFindings(), []);
    assert.deepEqual(restart().wait(10).publish(0, 5).seekToEnd(1).listFindings(), []);
  });

  it('is not reported if the first start was not observed', () => {
    assertNothingReported(new Service().commit(0).publish(0, 3, 4).start());
  });

  for (const options of [{ topic: 'orders.reply' }, { groupId: 'test-1798761600000' }])
    it(`is not reported for ${Object.values(options)}`, () => {
      assertNothingReported(stopAndPublish(options).start());
    });
});
