/** Replays the recording of one group, and samples what the views read. */
import type {
  GroupDelivery,
  OffsetSpan,
} from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import type { Finding } from '../../../../../src/cluster/diagnosis/rule.ts';
import type { ClusterMonitor } from '../../../../../src/cluster/server/monitor/clusterMonitor.ts';
import { playRecording } from './playRecording.ts';
import type { Recording } from './recording.ts';

export interface Sample {
  readonly at: number;
  readonly progress: GroupProgress;
  readonly findings: readonly Finding[];
  /** The keys of the messages that the views mark. */
  readonly marked: readonly string[];
}

export interface Timeline {
  /** One sample per second while the group exists. */
  readonly samples: readonly Sample[];
  /** The final deliveries of the latest messages, by key. */
  readonly deliveries: ReadonlyMap<string, GroupDelivery | undefined>;
}

const topic = 'parcels';
const maxDeliveriesPerPartition = 100;

export function replay(recording: Recording): Timeline {
  const { groupId } = recording;
  const samples: Sample[] = [];
  const addSample = (monitor: ClusterMonitor, at: number): void => {
    const { findings } = monitor.diagnose();
    const [progress] = monitor.groups.readProgress(groupId);
    if (progress === undefined) return;
    const marked = monitor
      .listExceptions([topic])
      .flatMap(({ partition, spans }) => spans.flatMap((span) => listKeys(partition, span)));
    samples.push({ at, progress, findings, marked });
  };
  const deliveries = playRecording(recording, addSample, (monitor) => readDeliveries(monitor, groupId));
  return { samples, deliveries };
}

function readDeliveries(monitor: ClusterMonitor, groupId: string): Timeline['deliveries'] {
  const deliveries = new Map<string, GroupDelivery | undefined>();
  for (const { partition, count: end } of monitor.groups.countMessages([topic])) {
    const span = { start: Math.max(0, end - maxDeliveriesPerPartition), end };
    const histories = monitor.readHistory([{ topic, partition, spans: [span] }]);
    for (const [index, key] of listKeys(partition, span).entries())
      deliveries.set(
        key,
        histories[index]?.deliveries.find(({ group }) => group === groupId),
      );
  }
  return deliveries;
}

function listKeys(partition: number, { start, end }: OffsetSpan): readonly string[] {
  return Array.from({ length: end - start }, (_, index) => `${partition}@${start + index}`);
}
