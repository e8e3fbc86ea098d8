/** Scenario commands for nodes, the network, time and metadata. */
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { errorByCode } from '../../../src/formats/protocol/errors.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { describeQuorumApi } from '../../../src/formats/protocol/messages/describeQuorum.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { formatIsr, formatLeader } from './eventRecorder.ts';
import type { RunCommand, Scenario } from './scenario.ts';
import { parseDuration, parsePartition, type ScenarioCommand } from './transcript.ts';

/**
 * `create orders replicas=1,2,3 [partitions=2] [config=value]` creates a topic on these nodes. The first
 * leads partition 0, and the order rotates for each further partition.
 */
function create({ cluster }: Scenario, { words, options }: ScenarioCommand): readonly string[] {
  const [name = ''] = words;
  const brokerIds = (options.get('replicas') ?? '1').split(',').map(Number);
  const partitions = Number(options.get('partitions') ?? 1);
  const assignments = Array.from({ length: partitions }, (_, index) => ({
    partitionIndex: index,
    brokerIds: [
      ...brokerIds.slice(index % brokerIds.length),
      ...brokerIds.slice(0, index % brokerIds.length),
    ],
  }));
  const configs = [...options]
    .filter(([option]) => option.includes('.'))
    .map(([config, value]) => ({ name: config, value }));
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  const response = cluster.request(anyNode(cluster), createTopicsApi, { topics });
  const { name: error } = errorByCode(response?.topics[0]?.errorCode ?? -1);
  return error === 'NONE' ? [] : [error];
}

/** `metadata orders [create=false]` requests a topic's metadata, and prints its error code. */
const metadata: RunCommand = ({ cluster }, { words: [name = ''], options }) => {
  const response = cluster.request(anyNode(cluster), metadataApi, {
    topics: [{ name, topicId: zeroUuid }],
    allowAutoTopicCreation: options.get('create') !== 'false',
  });
  return [errorByCode(response?.topics[0]?.errorCode ?? -1).name];
};

/** `kill 1` crashes a node. `kill controller` crashes the active controller. */
const kill: RunCommand = ({ cluster }, command) => {
  cluster.kill(parseNodeId(cluster, command));
  return [];
};

/** `cut-power 1` crashes a node and discards its unsynced data. */
const cutPower: RunCommand = ({ cluster }, command) => {
  cluster.cutPower(parseNodeId(cluster, command));
  return [];
};

/** `stop 1` runs a controlled shutdown and waits for it to finish. */
const stop: RunCommand = ({ cluster }, command) => {
  const nodeId = parseNodeId(cluster, command);
  cluster.cluster.stopNode(nodeId);
  cluster.waitFor(`${nodeId} has stopped`, () => cluster.cluster.nodeState(nodeId) === 'stopped');
  return [];
};

/** `quit` shuts down the process with all nodes cleanly. */
const quit: RunCommand = ({ cluster }) => {
  cluster.quit();
  return [];
};

/**
 * `start 1` starts a node and waits until it is registered and unfenced. `start all`, after `quit`, waits
 * until the leaders have settled, as the server does, except with `wait=false`.
 */
const start: RunCommand = ({ cluster }, command) => {
  if (command.words[0] === 'all') {
    cluster.cluster.start();
    if (command.options.get('wait') !== 'false') cluster.finishStartup();
    return [];
  }
  const nodeId = parseNodeId(cluster, command);
  cluster.cluster.startNode(nodeId);
  const isActive = (): boolean => {
    const broker = cluster.cluster.broker(nodeId);
    // The metadata in the node's own log may still show its previous incarnation as active.
    const isCurrentIncarnation = broker?.image.brokers.get(nodeId)?.epoch === broker?.brokerEpoch;
    return isCurrentIncarnation && broker?.image.isActive(nodeId) === true;
  };
  cluster.waitFor(`${nodeId} is active`, isActive);
  return [];
};

/** `isolate 1` disconnects a node from the other nodes. Clients can still reach it. */
const isolate: RunCommand = ({ cluster }, command) => {
  cluster.isolate(parseNodeId(cluster, command));
  return [];
};

/** `cut 2 1` drops all messages from 2 to 1. */
const cut: RunCommand = ({ cluster }, { words }) => {
  cluster.network.cut(Number(words[0]), Number(words[1]));
  return [];
};

/** `heal` restores all links. */
const heal: RunCommand = ({ cluster }) => {
  cluster.heal();
  return [];
};

/** `advance 500ms` runs the cluster for that time. */
const advance: RunCommand = ({ cluster }, { words }) => {
  cluster.advance(parseDuration(words[0] ?? ''));
  return [];
};

/** `leap 7d` skips time for everything that expires, without triggering the timeouts between nodes. */
const leap: RunCommand = ({ cluster }, { words }) => {
  cluster.leap(parseDuration(words[0] ?? ''));
  return [];
};

/** `sleep 70s` suspends the machine, with the cluster and all clients. */
const sleep: RunCommand = ({ cluster }, { words }) => {
  cluster.sleep(parseDuration(words[0] ?? ''));
  return [];
};

/**
 * `until orders-0 leader=2`, `isr=1,2,3` or `isr=none` runs the cluster until the metadata matches.
 * `until orders-0 at=3 end=2` runs it until that replica has this log end offset.
 */
const until: RunCommand = ({ cluster }, { words, options }) => {
  const { topic, partition } = parsePartition(words[0]);
  const leader = options.get('leader');
  const isr = options.get('isr');
  const end = options.get('end');
  cluster.waitFor([...words, ...options].join(' '), () => {
    const registration = cluster.inspector.registration(topic, partition);
    const inSync = [...(registration?.isr ?? [])].sort().join() || 'none';
    const hasLeader =
      leader === undefined ||
      (registration?.leader === Number(leader) &&
        cluster.replica(Number(leader), topic, partition)?.role === 'leader');
    const replica = cluster.replica(Number(options.get('at') ?? 1), topic, partition);
    return (
      registration !== undefined &&
      hasLeader &&
      (isr === undefined || inSync === isr) &&
      (end === undefined || replica?.log.logEndOffset === Number(end))
    );
  });
  return [];
};

/** `describe orders` prints each partition's latest metadata and the actual state of its replicas. */
const describe: RunCommand = ({ cluster }, { words }) => {
  const [topic = ''] = words;
  const partitions = cluster.inspector.image?.topicsByName.get(topic)?.partitions ?? [];
  return partitions.flatMap((registration, index) => {
    const { leaderEpoch, replicas } = registration;
    const head = `${topic}-${index}: ${formatLeader(registration)}, leader epoch ${leaderEpoch}`;
    return [
      `${head}, replicas [${replicas}], ${formatIsr(registration)}`,
      ...replicas.map((nodeId) => `  ${describeReplica(cluster, nodeId, topic, index)}`),
    ];
  });
};

/** `quorum [at=2]` prints a node's DescribeQuorum response. Without `at`, it prints each node's own state. */
const quorum: RunCommand = ({ cluster }, { options }) => {
  const at = options.get('at');
  if (at === undefined) return cluster.cluster.nodeIds.map((nodeId) => describeQuorumState(cluster, nodeId));
  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const result = cluster.request(Number(at), describeQuorumApi, { topics })?.topics[0]?.partitions[0];
  if (result === undefined) return ['no response'];
  const { errorCode, leaderId, leaderEpoch, highWatermark } = result;
  if (errorCode !== 0) return [errorByCode(errorCode).name];
  return [`leader ${leaderId}, epoch ${leaderEpoch}, high watermark ${highWatermark}`];
};

export const clusterCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['create', create],
  ['metadata', metadata],
  ['kill', kill],
  ['cut-power', cutPower],
  ['stop', stop],
  ['quit', quit],
  ['start', start],
  ['isolate', isolate],
  ['cut', cut],
  ['heal', heal],
  ['advance', advance],
  ['leap', leap],
  ['sleep', sleep],
  ['until', until],
  ['describe', describe],
  ['quorum', quorum],
]);

type Cluster = Scenario['cluster'];

function describeReplica(cluster: Cluster, nodeId: number, topic: string, index: number): string {
  const partition = cluster.replica(nodeId, topic, index);
  const log = cluster.inspector.log(nodeId, topic, index);
  if (partition === undefined) return `${nodeId} is down, log end ${log?.logEndOffset ?? 0}`;
  const { role, leaderEpoch, highWatermark } = partition;
  const ends = `log end ${partition.log.logEndOffset}, high watermark ${highWatermark}`;
  return `${nodeId} is ${role === 'none' ? 'without a leader' : role} in epoch ${leaderEpoch}, ${ends}`;
}

function describeQuorumState(cluster: Cluster, nodeId: number): string {
  const broker = cluster.cluster.broker(nodeId);
  if (broker === undefined) return `${nodeId} is down`;
  const { epoch, role, leaderId } = broker.quorum;
  return `${nodeId} is ${role}${role === 'follower' ? ` of ${leaderId}` : ''} in epoch ${epoch}`;
}

function anyNode(cluster: Cluster): number {
  const { nodeIds } = cluster.cluster;
  return cluster.controllerId ?? nodeIds.find((nodeId) => cluster.cluster.broker(nodeId) !== undefined) ?? 1;
}

function parseNodeId(cluster: Cluster, { words }: ScenarioCommand): number {
  const nodeId = words[0] === 'controller' ? cluster.controllerId : Number(words[0]);
  if (nodeId === undefined || !cluster.cluster.nodeIds.includes(nodeId))
    throw new Error(`no node ${words[0]}`);
  return nodeId;
}
