/**
 * Tests the cluster's event log. It reports each change once with its reason, and groups partitions in one
 * line.
 */
import assert from 'node:assert/strict';
import type { ClusterObserver } from '../../../../../src/cluster/broker/clusterObserver.ts';
import type { ClusterEvent } from '../../../../../src/cluster/server/control.ts';
import { ClusterEventLog } from '../../../../../src/cluster/server/events/clusterEventLog.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/bytes.ts';
import { deleteTopicsApi } from '../../../../../src/formats/protocol/messages/deleteTopics.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { TestCluster } from '../../broker/testCluster.ts';

function startObservedCluster(configs: Readonly<Record<string, string>> = {}) {
  const observer: ClusterObserver = {
    topicAutoCreated: (name, clientId) => log.recordAutoCreate(name, clientId),
  };
  const test = TestCluster.started({ configs, observer });
  const lines: string[] = [];
  const events: ClusterEvent[] = [];
  const log = new ClusterEventLog(
    { event: (event) => events.push(event), line: (line) => lines.push(line) },
    () => test.now,
  );
  const poll = (): readonly string[] => {
    const active = test.running.find(({ controller }) => controller !== undefined);
    if (active !== undefined) log.update(active.nodeId, active.image);
    return lines.splice(0);
  };
  const controller = test.controllerId;
  const [second, third] = [1, 2, 3].filter((nodeId) => nodeId !== controller) as [number, number];
  test.createTopic('t', Array(6).fill([second, third, controller]));
  return { test, events, poll, controller, second, third };
}

describe('ClusterEventLog', () => {
  it('logs nothing when nothing changes', () => {
    const { test, poll, controller } = startObservedCluster();
    assert.deepEqual(poll(), [`broker ${controller} is the controller`]);
    test.advance(10_000);
    assert.deepEqual(poll(), []);
  });

  it('logs the previous leader, the new leader and the reason', () => {
    const { test, poll, second, third } = startObservedCluster();
    poll();
    test.network.injectFault(second, { kind: 'isolated' });
    test.until('the broker is fenced', () => test.replica(third, 't').role === 'leader');
    assert.deepEqual(poll(), [
      `broker ${second} is fenced: it sent no heartbeat in time`,
      `t-0, t-1, t-2, t-3 and 2 more: new leader: broker ${third}; previous leader: broker ${second}, which sent no heartbeat in time`,
      `t-0, t-1, t-2, t-3 and 2 more: out of sync: broker ${second}`,
    ]);
    test.network.clearFault(second);
    test.until('all replicas are in sync', () => test.replica(third, 't', 5).isr.length === 3);
    const recoveryLines = poll();
    assert.equal(
      recoveryLines[0],
      `broker ${second} is unfenced: it caught up and sends heartbeats to the controller`,
    );
    assert.match(recoveryLines.at(-1) ?? '', new RegExp(`: in sync again: broker ${second}$`));
  });

  it('distinguishes a stop from a crash', () => {
    const { test, poll, second, third } = startObservedCluster();
    poll();
    test.cluster.stopNode(second);
    test.until('the broker has stopped', () => test.cluster.nodeState(second) === 'stopped');
    test.until('another broker leads', () => test.replica(third, 't', 5).role === 'leader');
    assert.match(poll().join('\n'), new RegExp(`previous leader: broker ${second}, which is shutting down`));
  });

  it('logs the previous controller', () => {
    const { test, poll, controller } = startObservedCluster();
    poll();
    test.cluster.killNode(controller);
    test.until('another controller is elected', () => test.controllerId !== -1);
    assert.deepEqual(poll(), [
      `broker ${test.controllerId} is the controller; previously broker ${controller}`,
    ]);
  });

  it('logs a restart if the leader came back before it was fenced', () => {
    const { test, poll, second, third } = startObservedCluster();
    poll();
    test.cluster.killNode(second);
    test.cluster.startNode(second);
    const lines: string[] = [];
    test.until('the broker registers', () => {
      lines.push(...poll());
      return test.cluster.isReady && test.replica(third, 't', 5).role === 'leader';
    });
    assert.match(lines.join('\n'), new RegExp(`previous leader: broker ${second}, which restarted`));
  });

  it('emits events for broker, partition and topic changes, and when the cluster is healthy again', () => {
    const { test, events, poll, second, third } = startObservedCluster();
    poll();
    events.length = 0;
    test.createTopic('u', [[second, third]]);
    test.network.injectFault(second, { kind: 'isolated' });
    test.until('the broker is fenced', () => test.replica(third, 't').role === 'leader');
    poll();
    const kinds = new Set(events.map(({ type }) => type));
    assert.deepEqual([...kinds].toSorted(), ['fenced', 'isr', 'leader', 'topic']);
    const leaderEvent = events.find((event) => event.type === 'leader');
    assert.ok(
      leaderEvent?.type === 'leader' && leaderEvent.leader === third && leaderEvent.before === second,
    );
    assert.equal(leaderEvent.why, 'heartbeatTimeout');
    test.network.clearFault(second);
    test.until('all replicas are in sync', () => test.replica(third, 't', 5).isr.length === 3);
    test.advance(2_000);
    poll();
    assert.equal(events.filter(({ type }) => type === 'healthy').length, 1);
  });

  it('logs when the preferred leader takes its partitions back', () => {
    const { test, poll, second, third } = startObservedCluster({
      'leader.imbalance.check.interval.seconds': '5',
    });
    poll();
    test.cluster.stopNode(second);
    test.until('another broker leads', () => test.replica(third, 't', 5).role === 'leader');
    test.until('the broker has stopped', () => test.cluster.nodeState(second) === 'stopped');
    test.cluster.startNode(second);
    test.until('the broker is back', () => test.replica(third, 't', 5).isr.length === 3);
    poll();
    test.until('the broker leads again', () => test.replica(second, 't', 5).role === 'leader');
    assert.deepEqual(poll(), [
      `t-0, t-1, t-2, t-3 and 2 more: broker ${second}, the preferred leader, took over from broker ${third}`,
    ]);
  });

  it('reports which client auto-created a topic, and whether the topic was deleted before', () => {
    const { test, events, poll } = startObservedCluster({ 'auto.create.topics.enable': 'true' });
    poll();
    events.length = 0;
    const requestMetadata = (name: string): void => {
      const topics = [{ name, topicId: zeroUuid }];
      test.request(1, metadataApi, { topics, allowAutoTopicCreation: true });
      test.until(`${name} exists`, () => test.running.every(({ image }) => image.topicsByName.has(name)));
      poll();
    };
    const remove = (name: string): void => {
      test.request(test.controllerId, deleteTopicsApi, {
        topics: [{ name, topicId: zeroUuid }],
        timeoutMs: 1_000,
      });
      test.until(
        'the topic is deleted',
        () => !test.running.some(({ image }) => image.topicsByName.has(name)),
      );
      poll();
    };
    requestMetadata('u');
    remove('u');
    requestMetadata('u');
    remove('u');
    test.createTopic('u', [[1, 2]]);
    poll();
    const topicEvents = events.flatMap((event) => {
      if (event.type !== 'topic') return [];
      const { type: _, at: __, topic: ___, ...rest } = event;
      return [rest];
    });
    assert.deepEqual(topicEvents, [
      { change: 'created', client: 'test' },
      { change: 'deleted' },
      { change: 'created', again: true, client: 'test' },
      { change: 'deleted' },
      { change: 'created', again: true },
    ]);
  });

  it('does not attribute a topic to a client whose auto-creation failed', () => {
    const { test, events, poll } = startObservedCluster({
      'auto.create.topics.enable': 'true',
      'default.replication.factor': '5',
    });
    poll();
    events.length = 0;
    const topics = [{ name: 'u', topicId: zeroUuid }];
    test.request(1, metadataApi, { topics, allowAutoTopicCreation: true });
    test.advance(1_000);
    test.createTopic('u', [[1, 2]]);
    poll();
    assert.deepEqual(events, [{ type: 'topic', at: test.now, change: 'created', topic: 'u' }]);
  });

  it('reports a topic that was deleted and recreated between two polls', () => {
    const { test, events, poll } = startObservedCluster();
    poll();
    events.length = 0;
    test.request(test.controllerId, deleteTopicsApi, {
      topics: [{ name: 't', topicId: zeroUuid }],
      timeoutMs: 1_000,
    });
    test.createTopic('t', [[1, 2]]);
    poll();
    const topicEvents = events.map((event) =>
      event.type === 'topic' ? `${event.change} ${event.topic}` : event.type,
    );
    assert.deepEqual(topicEvents, ['deleted t', 'created t']);
  });
});
