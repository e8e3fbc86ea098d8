/** Compares how the embedded cluster reacted to a fault with how Kafka with ZooKeeper would react. */
import type { ClusterInfo } from '../../../client/model.ts';
import type { ClusterEvent } from '../../../cluster/server/control.ts';
import type { Comparison, ComparisonSelection, FaultComparison } from './comparisonProtocol.ts';
import { listBrokerFaults, reconstructBrokerLoss } from './faults.ts';
import {
  buildKraftLane,
  buildOutageScenario,
  buildZooKeeperLane,
  computeAxisEnd,
  withLeadersSegment,
} from './lanes.ts';
import { createModelSettings, estimateInitialReads, simulateBrokerLoss } from './zookeeperModel.ts';

/**
 * The number of partitions per topic in the hypothetical large cluster. It is above average, so that most
 * ZooKeeper reads are for partitions and not for topics.
 */
const partitionsPerTopic = 10;

/** The state of the embedded cluster. */
export interface ComparedCluster {
  readonly cluster: ClusterInfo;
  /** Sorted oldest first. */
  readonly events: readonly ClusterEvent[];
  /** The number of brokers, including those that are down. */
  readonly brokers: number;
  /** `broker.session.timeout.ms` */
  readonly sessionTimeoutMs: number;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

export function buildComparison(
  { fault: selected, partitions }: ComparisonSelection,
  state: ComparedCluster,
): Comparison {
  const { sessionTimeoutMs } = state;
  const faults = listBrokerFaults(state.events, state.cluster, state.brokers);
  if (selected === 'zookeeper')
    return { faults, sessionMs: sessionTimeoutMs, scenario: buildOutageScenario() };
  const fault = faults.find(({ at }) => at === selected) ?? faults[0];
  return {
    faults,
    sessionMs: sessionTimeoutMs,
    scenario: fault === undefined ? null : compareFault(fault, partitions, state),
  };
}

function compareFault(
  fault: FaultComparison['fault'],
  partitions: number,
  state: ComparedCluster,
): FaultComparison {
  const settings = createModelSettings(state.sessionTimeoutMs);
  const loss = reconstructBrokerLoss(fault, state.cluster, state.events);
  const kraft = buildKraftLane(fault, loss, state);
  const zookeeper = buildZooKeeperLane(simulateBrokerLoss(loss, settings));
  const endMs = computeAxisEnd([...kraft.segments, ...zookeeper.segments]);
  const { otherBrokers } = loss;
  const largeClusterReads = estimateInitialReads(
    { otherBrokers, topics: partitions / partitionsPerTopic, partitions },
    settings,
  );
  return {
    kind: 'fault',
    fault,
    endMs,
    kraft: withLeadersSegment(kraft, endMs),
    zookeeper: withLeadersSegment(zookeeper, endMs),
    withoutLeader: loss.led - loss.movable,
    largeCluster: { partitions, ...largeClusterReads },
  };
}
