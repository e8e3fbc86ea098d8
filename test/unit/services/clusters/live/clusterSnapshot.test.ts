/** Tests reading groups whose coordinator is unavailable, and reading partition reassignments. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../../src/client/clusterService.ts';
import { ProgressReader } from '../../../../../src/client/diagnosis/progressReader.ts';
import { KafkaError } from '../../../../../src/client/errors.ts';
import type { ClusterInfo, GroupDetail } from '../../../../../src/client/model.ts';
import {
  addProgress,
  asLastKnown,
  isStale,
  type PolledGroup,
  readClusterDetails,
  withLastWarning,
} from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import { listBrokerIds } from '../../../../../src/services/clusters/live/listBrokerIds.ts';
import {
  createProgress,
  createSnapshot,
  orders,
  partition,
  retrying,
  topic,
} from '../../../views/sidebar/support.ts';
import { createGroup } from '../../flow/flowSamples.ts';
import { SharedClusterFake } from './scheduler/sharedClusterFake.ts';

const group = (groupId: string, state = 'Stable'): GroupDetail => ({
  groupId,
  state,
  protocolType: 'consumer',
  protocol: 'range',
  coordinator: 1,
  members: [],
  partitions: [],
});
const notCoordinatorError = new KafkaError({
  code: 16,
  name: 'NOT_COORDINATOR',
  retriable: true,
  message: '',
});

/** Returns a fake cluster that lists these groups and describes single groups with `describeGroup`. */
function clusterWith(
  listed: readonly GroupDetail[],
  describeGroup: (groupId: string) => Promise<GroupDetail>,
): ClusterService {
  return {
    describeGroups: async () => listed,
    describeGroup,
  } as unknown as ClusterService;
}

const read = async (service: ClusterService, before: readonly PolledGroup[]) =>
  (await readClusterDetails(service, createSnapshot().cluster, [], before)).groups.map(
    ({ groupId, state, lastKnown }) =>
      [groupId, state, lastKnown === true ? 'last known' : ''].join(' ').trim(),
  );

describe('groups that are no longer listed', () => {
  const createGroups = (length: number) => Array.from({ length }, (_, index) => group(`test-${index}`));

  it('removes up to 1,000 deleted groups in one poll', async () => {
    const service = clusterWith([], async (groupId) => group(groupId, 'Dead'));
    assert.deepEqual(await read(service, createGroups(1_001)), ['test-1000 Stable last known']);
  });

  it('looks up only 20 groups while their coordinator is unavailable', async () => {
    let requestCount = 0;
    const service = clusterWith([], async () => {
      requestCount++;
      throw notCoordinatorError;
    });
    assert.equal((await read(service, createGroups(60))).length, 60);
    assert.equal(requestCount, 20);
  });

  it('keeps the last known state while the coordinator moves', async () => {
    const service = clusterWith([group('audit')], () => Promise.reject(notCoordinatorError));
    assert.deepEqual(await read(service, [group('audit'), group('billing')]), [
      'audit Stable',
      'billing Stable last known',
    ]);
  });

  it('keeps a warning, but no other progress, for as long as the coordinator is down', async () => {
    const service = clusterWith([], () => Promise.reject(notCoordinatorError));
    let groups: readonly PolledGroup[] = (['reading', 'retrying'] as const).map((status) => ({
      ...group(status),
      progress: createGroup(status, [orders], { status }).progress,
    }));
    for (let poll = 0; poll < 2; poll++)
      ({ groups } = await readClusterDetails(service, createSnapshot().cluster, [], groups));
    assert.deepEqual(
      groups.map(({ lastWarning }) => lastWarning?.status),
      [undefined, 'retrying'],
    );
  });

  it('removes a group that the coordinator reports as Dead', async () => {
    const service = clusterWith([], async (groupId) => group(groupId, 'Dead'));
    assert.deepEqual(await read(service, [group('billing')]), []);
  });

  it('uses the state from the new coordinator once it responds', async () => {
    const service = clusterWith([], async (groupId) => group(groupId, 'Empty'));
    assert.deepEqual(await read(service, [{ ...group('billing'), lastKnown: true }]), ['billing Empty']);
  });

  it('describes failed groups individually, and falls back to the last known or listed state', async () => {
    const failure = { name: 'NOT_COORDINATOR', message: '', retriable: true };
    const listed = ['audit', 'billing', 'new'].map((groupId) => ({ ...group(groupId, 'Listed'), failure }));
    const describeGroup = async (groupId: string) =>
      groupId === 'audit' ? group(groupId, 'Empty') : Promise.reject(notCoordinatorError);
    assert.deepEqual(await read(clusterWith(listed, describeGroup), [group('audit'), group('billing')]), [
      'audit Empty',
      'billing Stable last known',
      'new Listed',
    ]);
  });

  it('does not retry a group after an authorization error', async () => {
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '', retriable: false };
    const service = clusterWith([{ ...group('billing', 'Empty'), failure }], assert.fail);
    assert.deepEqual(await read(service, [group('billing')]), ['billing Empty']);
  });

  it('sorts a last known group among the others', async () => {
    const service = clusterWith([group('c'), group('a')], () => Promise.reject(notCoordinatorError));
    assert.deepEqual(await read(service, [group('b')]), ['a Stable', 'b Stable last known', 'c Stable']);
  });

  it('shows the last warning in place of the progress', () => {
    const stuck = { ...group('billing'), progress: createProgress(retrying) };
    const shown = [asLastKnown(stuck), withLastWarning(asLastKnown(stuck)), withLastWarning(stuck)];
    assert.deepEqual(
      shown.map(({ progress }) => progress?.status),
      [undefined, 'retrying', 'retrying'],
    );
  });

  it('measures no progress from the old commits of a last known group', async () => {
    const { service } = new SharedClusterFake(2, 2);
    const groups = [asLastKnown(await service.describeGroup('g0')), await service.describeGroup('g1')];
    const details = await addProgress(new ProgressReader(service), { groups, offsets: [] });
    assert.deepEqual(
      details.groups.map(({ progress }) => progress?.groupId),
      [undefined, 'g1'],
    );
  });

  it('describes no extra groups on the first refresh', async () => {
    assert.deepEqual(await read(clusterWith([group('a')], assert.fail), []), ['a Stable']);
  });
});

describe('partition reassignments', () => {
  const moves = [{ topic: orders, partition: 0, to: [9], from: [1] }];
  const service = {
    ...clusterWith([], async (groupId) => group(groupId)),
    admin: { listReassignments: async () => moves },
  };
  const read = async (isr: readonly number[], changes: Partial<ClusterInfo> = {}) => {
    const topics = [
      topic(orders, [partition(0, { replicas: [1, 9], isr }), partition(1)]),
      topic('healthy', [partition(0)]),
    ];
    const cluster = { ...createSnapshot().cluster, topics, ...changes };
    return (await readClusterDetails(service as unknown as ClusterService, cluster, [], [])).reassignments;
  };

  it('lists a reassignment whose target broker is down', async () => {
    assert.deepEqual(await read([1]), moves);
  });

  it('skips the request while all replicas are in sync', async () => {
    assert.deepEqual(await read([1, 9]), []);
  });

  it('skips the request without a reachable controller', async () => {
    const brokers = createSnapshot().cluster.brokers.map((broker) => ({
      ...broker,
      unreachable: broker.id === 2,
    }));
    assert.deepEqual(await read([1], { controllerId: -1 }), []);
    assert.deepEqual(await read([1], { controllerId: 2, brokers }), []);
    assert.deepEqual(await read([1], { controllerId: 1, brokers }), moves);
    assert.deepEqual(await read([1], { controllerId: -1, isControllerAccessDenied: true }), moves);
  });
});

describe('isStale', () => {
  it('is true only for data that is known to be over 30 s old', () => {
    assert.deepEqual(
      [undefined, 70_000, 69_999].map((at) => isStale({ at: 100_000 }, at)),
      [false, false, true],
    );
  });
});

describe('listBrokerIds', () => {
  it('includes the brokers that are down, in numeric order', () => {
    const cluster = {
      ...createSnapshot().cluster,
      topics: [topic(orders, [partition(0, { replicas: [10, 1] })])],
    };
    assert.deepEqual(listBrokerIds(cluster, [{ nodeId: 4, port: 1, state: 'killed' }]), [1, 2, 3, 4, 10]);
  });
});
