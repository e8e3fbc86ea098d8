/** One topic and its group's offsets. It stores only timestamps, so that long backlogs are cheap. */
import type { TopicPartition } from '../../../../../src/base/kafka/topicPartition.ts';
import type { MessageCount, PartitionRange } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { pollTimeout } from '../../../../../src/cluster/diagnosis/rules/pollTimeout.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { partitionCount } from './generateTraffic.ts';

export interface ModelMessage {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly failure: 'hang' | 'crash' | undefined;
}

export const topic = 'boxes';

export class ModelCluster extends FakeCluster<unknown> {
  readonly committed: number[] = new Array(partitionCount).fill(0);
  readonly logs: readonly ModelMessage[][] = this.committed.map(() => []);

  constructor() {
    super(pollTimeout);
    this.createTopic(topic, partitionCount);
  }

  publish(partition: number, failure: ModelMessage['failure']): void {
    const log = this.logs[partition];
    log?.push({ partition, offset: log.length, timestamp: this.now, failure });
  }

  override getRange({ partition }: TopicPartition): PartitionRange {
    const end = this.logs[partition]?.length ?? 0;
    return { start: 0, end, lastStable: end };
  }

  override countMessages({ partition }: TopicPartition, from: number): MessageCount {
    const log = this.logs[partition] ?? [];
    return { count: log.length - from, first: log[from], isApproximate: false };
  }
}
