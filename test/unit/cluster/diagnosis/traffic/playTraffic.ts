/** Plays traffic against the progress model, and samples its result next to the truth once per second. */
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { readGroups } from '../summarizeGroup.ts';
import type { Traffic } from './generateTraffic.ts';
import { ModelCluster, type ModelMessage } from './modelCluster.ts';
import { ModelConsumer } from './modelConsumer.ts';

export interface TrafficSample {
  readonly second: number;
  readonly progress: GroupProgress;
  readonly cluster: ModelCluster;
  /** The failing message, after a handler has reached it. */
  readonly cause: ModelMessage | undefined;
  /** The number of poll timeouts at the committed offset of the failing partition. */
  readonly timeoutCount: number;
}

const maxSeconds = 600;
const maxHungMs = 340_000;
const maxConsumers = 2;

export function* playTraffic(traffic: Traffic): Generator<TrafficSample> {
  const { consumer: settings, arrivals, failure, takeoverMs = Infinity } = traffic;
  const cluster = new ModelCluster();
  let consumerCount = 1;
  let consumer = new ModelConsumer(cluster, settings, consumerCount);
  let messageCount = 0;
  let cause: ModelMessage | undefined;
  let workedAt = cluster.now;
  const timeoutOffsets: (number | undefined)[] = [];
  for (let second = 0; second < maxSeconds; second++) {
    cluster.now += 1_000;
    for (const partition of arrivals[second] ?? [])
      cluster.publish(partition, messageCount++ === failure?.index ? failure.type : undefined);
    if (!consumer.isMember) consumer = new ModelConsumer(cluster, settings, ++consumerCount);
    consumer.runSecond();
    cause ??= consumer.failedOn;
    if (cause === undefined) workedAt = cluster.now;
    const committed = cause && cluster.committed[cause.partition];
    if (settings.pollTimeoutMs === undefined) {
      if (cluster.now - workedAt === takeoverMs) consumer.close();
    } else if (cluster.now - consumer.polledAt >= settings.pollTimeoutMs) {
      consumer.leave('consumer poll timeout has expired.');
      timeoutOffsets.push(committed);
    }
    cluster.groups = [consumer.group];
    const progress = readGroups(cluster)[0] as GroupProgress;
    const timeoutCount = timeoutOffsets.filter((offset) => offset === committed).length;
    yield { second, progress, cluster, cause, timeoutCount };
    if (cluster.now - workedAt > maxHungMs) return;
    if (!consumer.isMember && (cause?.failure === 'crash' || consumerCount === maxConsumers)) return;
    if (second >= arrivals.length && progress.waiting === 0) return;
  }
}
