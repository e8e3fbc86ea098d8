/**
 * Settles the partition leaders after all nodes have started together, which Kafka does not do. Each
 * registration removes its broker from the ISRs, so one broker ends up leading most partitions. The periodic
 * leader rebalance would move them, and the coordinators with them, after the clients have connected.
 *
 * This file only runs that rebalance early. A replica must still rejoin the ISR before it can lead.
 */
import type { Broker } from './broker.ts';
import type { TopicImage } from './controller/metadataImage.ts';
import { noLeader } from './controller/partitionChange.ts';
import type { Timers } from './timers.ts';

const checkIntervalMs = 5;
/** Counted from the time at which all brokers are ready. It allows for many retries of a follower's fetch. */
const settleTimeoutMs = 2_000;

interface StartingCluster {
  readonly isReady: boolean;
  readonly runningBrokers: readonly Broker[];
}

/** @param done receives false if the timeout has expired. Leaders can then still move. */
export function settleLeaders(
  cluster: StartingCluster,
  timers: Timers,
  done: (isSettled: boolean) => void,
): void {
  let deadlineMs = Number.POSITIVE_INFINITY;
  const check = (): void => {
    if (cluster.isReady) {
      deadlineMs = Math.min(deadlineMs, timers.activeMs + settleTimeoutMs);
      const brokers = cluster.runningBrokers;
      for (const { controller } of brokers) controller?.rebalanceLeaders();
      if (haveCurrentMetadata(brokers) && brokers.every(isBrokerSettled)) {
        done(true);
        return;
      }
    }
    if (timers.activeMs >= deadlineMs) done(false);
    else timers.schedule(timers.now + checkIntervalMs, check);
  };
  check();
}

/** Returns true if every broker has applied all changes of the controller, including the latest elections. */
function haveCurrentMetadata(brokers: readonly Broker[]): boolean {
  const offsets = brokers.flatMap(({ controller }) => controller?.state.image.offset ?? []);
  return offsets.length > 0 && brokers.every(({ image }) => image.offset >= Math.max(...offsets));
}

function isBrokerSettled(broker: Broker): boolean {
  return [...broker.image.topicsById.values()].every((topic) => isTopicSettled(broker, topic));
}

function isTopicSettled(broker: Broker, topic: TopicImage): boolean {
  return topic.partitions.every(({ leader, replicas, isr }, index) => {
    // All brokers are ready, so only an unclean election can give this partition a leader.
    if (leader === noLeader) return true;
    const isCatchingUp = replicas.some((replica) => broker.image.isActive(replica) && !isr.includes(replica));
    if (isCatchingUp) return false;
    // A leader with a stale high watermark rejects ListOffsets, and has not loaded its coordinator.
    return broker.replicas.find(topic.id, index)?.isHighWatermarkStale !== true;
  });
}
