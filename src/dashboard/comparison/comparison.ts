/**
 * What the live cluster did after a fault, beside what Kafka with ZooKeeper would do after the same: all that
 * is shown of it. Pure.
 */
import type { ClusterInfo } from '../../client/model.ts';
import type { ClusterEvent } from '../../server/control.ts';
import type { Comparison, ComparisonWish, PlayedFault } from './comparisonProtocol.ts';
import { brokerFaults, lossOf } from './faults.ts';
import { axisEnd, kraftLane, outage, withLeaders, zookeeperLane } from './lanes.ts';
import { firstReading, playLoss, settingsFor } from './zookeeperModel.ts';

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

export function compare({ fault: wanted, partitions }: ComparisonWish, known: ComparedCluster): Comparison {
  const { sessionMs } = known;
  const faults = brokerFaults(known.events, known.cluster, known.brokers);
  if (wanted === 'zookeeper') return { faults, sessionMs, played: outage() };
  const fault = faults.find(({ at }) => at === wanted) ?? faults[0];
  return { faults, sessionMs, played: fault === undefined ? null : play(fault, partitions, known) };
}

function play(fault: PlayedFault['fault'], partitions: number, known: ComparedCluster): PlayedFault {
  const settings = settingsFor(known.sessionMs);
  const loss = lossOf(fault, known.cluster, known.events);
  const kraft = kraftLane(fault, loss, known);
  const zookeeper = zookeeperLane(playLoss(loss, settings));
  const endMs = axisEnd([...kraft.stretches, ...zookeeper.stretches]);
  const { otherBrokers } = loss;
  const large = firstReading({ otherBrokers, topics: partitions / partitionsPerTopic, partitions }, settings);
  return {
    kind: 'fault',
    fault,
    endMs,
    kraft: withLeaders(kraft, endMs),
    zookeeper: withLeaders(zookeeper, endMs),
    withoutLeader: loss.led - loss.movable,
    large: { partitions, ...large },
  };
}
