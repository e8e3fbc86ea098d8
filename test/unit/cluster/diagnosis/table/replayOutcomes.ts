/** Replays the Spring recording, and samples the outcome that the views show for each message and group. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { GroupDetail } from '../../../../../src/client/model.ts';
import { describeOutcome } from '../../../../../src/cluster/diagnosis/history/describeOutcome.ts';
import {
  getSeverity,
  judgeOutcome,
  type Outcome,
} from '../../../../../src/cluster/diagnosis/history/judgeOutcome.ts';
import type { ClusterMonitor } from '../../../../../src/cluster/server/monitor/clusterMonitor.ts';
import { followMessages, type SampledMessage } from '../../../../../src/services/outcomes/followMessages.ts';
import type { MessageProgress } from '../../../../../src/views/dashboard/progress/progressProtocol.ts';
import { playRecording } from './playRecording.ts';
import { type SpringRecording, setupNames } from './springRecording.ts';

export interface OutcomeSample {
  readonly at: number;
  /** The history of sends also uses the group's progress. Messages uses only the delivery. */
  readonly view: 'history' | 'messages';
  readonly topic: string;
  readonly offset: number;
  readonly group: string;
  readonly outcome: Outcome;
  readonly isWarning: boolean;
  readonly text: string;
}

const l10n = englishFormatter;

export function replayOutcomes(recording: SpringRecording): readonly OutcomeSample[] {
  const samples: OutcomeSample[] = [];
  const rows = new Map<string, MessageProgress>();
  const addSamples = (monitor: ClusterMonitor, at: number): void => {
    monitor.diagnose();
    const groups = describeGroups(monitor);
    for (const message of readMessages(monitor)) {
      const { topic, partition, offset, history } = message;
      const send = {
        topic,
        partitions: [{ partition, first: offset, last: offset }],
        startedAt: recording.startedAt,
        at: recording.startedAt,
      };
      for (const delivery of history.deliveries) {
        const { group } = delivery;
        const key = `${topic} ${offset} ${group}`;
        const detail = groups.find(({ groupId }) => groupId === group) ?? assert.fail(group);
        const row = followMessages(detail, send, {
          now: at,
          l10n,
          previous: rows.get(key),
          samples: [message],
        });
        rows.set(key, row);
        samples.push(
          { at, view: 'history', topic, offset, group, ...present(row) },
          { at, view: 'messages', topic, offset, group, ...present(judgeOutcome(delivery)) },
        );
      }
    }
  };
  return playRecording(recording, addSamples, () => samples);
}

function present(outcome: Outcome): Pick<OutcomeSample, 'outcome' | 'isWarning' | 'text'> {
  return { outcome, isWarning: getSeverity(outcome) === 'warning', text: describeOutcome(outcome, l10n) };
}

function readMessages(monitor: ClusterMonitor): readonly SampledMessage[] {
  return monitor.groups
    .countMessages(setupNames)
    .flatMap(({ topic, partition, count }) =>
      monitor
        .readHistory([{ topic, partition, spans: [{ start: 0, end: count }] }])
        .map((history, offset) => ({ topic, partition, offset, history })),
    );
}

/** Returns only the fields that the history of sends reads. */
function describeGroups({ groups }: ClusterMonitor): readonly GroupDetail[] {
  return groups.readHistorySource().groups.map(({ groupId, kind: type, members, offsets }) => {
    const partitions = offsets.map(({ topic, partition, offset }) => ({
      topic,
      partition,
      committed: offset,
    }));
    const [progress] = groups.readProgress(groupId);
    return { groupId, type, members, partitions, progress } as unknown as GroupDetail;
  });
}
