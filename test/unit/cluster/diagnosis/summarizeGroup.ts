/** Formats the progress of a fake cluster's groups as one line each. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { describeNote } from '../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { GroupProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { openTransaction } from '../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import type { ConsumerScenario } from './consumerScenario.ts';
import { FakeCluster } from './fakeCluster.ts';

const startMs = new FakeCluster(openTransaction).now;
const l10n = { ...englishFormatter, time: (at: number) => `${(at - startMs) / 1_000} s` };

export function readGroups<Evidence>(cluster: FakeCluster<Evidence>): readonly GroupProgress[] {
  return cluster.progress.update(cluster, cluster.groups).groups;
}

/** Returns the status, a check mark, the lag and the note. */
export function summarize(progress: GroupProgress | undefined): string {
  assert.ok(progress !== undefined);
  const { status, isFine, waiting } = progress;
  return [status, isFine ? '✓' : '', waiting ?? '?', describeNote(progress, l10n)]
    .filter((part) => part !== '' && part !== undefined)
    .join(' ');
}

export function summarizeAfter(
  scenario: ConsumerScenario,
  ...args: Parameters<ConsumerScenario['run']>
): string {
  scenario.run(...args);
  return summarize(readGroups(scenario.cluster)[0]);
}
