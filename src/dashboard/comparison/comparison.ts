/**
 * What the live cluster did after a fault, beside what Kafka with ZooKeeper would do after the same: all that
 * is shown of it. Pure.
 */
import type { ClusterInfo } from '../../client/model.ts';
import type { ClusterEvent } from '../../server/control.ts';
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

/** Of the large cluster: more than most have, so that the partitions count. */
const partitionsPerTopic = 10;

/** What is known of the embedded cluster. */
export interface ComparedCluster {
  readonly cluster: ClusterInfo;
  /** Oldest first. */
  readonly events: readonly ClusterEvent[];
  /** Running or not. */
  readonly brokers: number;
  /** `broker.session.timeout.ms` */
  readonly sessionMs: number;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

export function buildComparison(
  { fault: selected, partitions }: ComparisonSelection,
  state: ComparedCluster,
): Comparison {
  const { sessionMs } = state;
  const faults = listBrokerFaults(state.events, state.cluster, state.brokers);
  if (selected === 'zookeeper') return { faults, sessionMs, scenario: buildOutageScenario() };
  const fault = faults.find(({ at }) => at === selected) ?? faults[0];
  return { faults, sessionMs, scenario: fault === undefined ? null : compareFault(fault, partitions, state) };
}

function compareFault(
  fault: FaultComparison['fault'],
  partitions: number,
  state: ComparedCluster,
): FaultComparison {
  const settings = createModelSettings(state.sessionMs);
  const loss = reconstructBrokerLoss(fault, state.cluster, state.events);
  const kraft = buildKraftLane(fault, loss, state);
  const zookeeper = buildZooKeeperLane(simulateBrokerLoss(loss, settings));
  const endMs = computeAxisEnd([...kraft.segments, ...zookeeper.segments]);
  const { otherBrokers } = loss;
  const large = estimateInitialReads(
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
    largeCluster: { partitions, ...large },
  };
}
