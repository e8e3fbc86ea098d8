/**
 * Lesson 5: a group resumes at its committed offsets, so messages read after the last commit are delivered
 * again.
 */

import { sum } from '../../../base/collections/sum.ts';
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonStep,
  learnGroup,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import { committedOffsets, findKilledConsumer, findLessonGroup } from '../snapshotQueries.ts';

export function resumingLesson(l10n: Localizer): Lesson {
  return {
    id: 'resuming',
    title: l10n.t('Where a group continues'),
    minutes: 3,
    view: lessonViews.groups,
    usesTopic: true,
    hasTraffic: true,
    setUp: (tools) => tools.setPracticeConsumers(1),
    steps: [stopAll(l10n), runAgain(l10n), killAndRun(l10n)],
    why: {
      question: l10n.t('Why can messages be read twice?'),
      answer: l10n.t(
        'A consumer that crashes cannot commit what it has read. Your code must tolerate repeated messages.',
      ),
      action: {
        label: l10n.t('Open Groups'),
        run: (tools) => tools.show(lessonViews.groups),
      },
    },
  };
}

function stopAll(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Stop all consumers of the group {0}.', learnGroup),
    action: ({ now }) => {
      // A new group starts with the offset 0, which would not show that it continues.
      const [firstOffset = 0] = committedOffsets(now).values();
      if (firstOffset > 0) {
        return { label: l10n.t('Stop all consumers'), run: (tools) => tools.setPracticeConsumers(0) };
      }
      return now.consumers.length > 0 ? undefined : runOne(l10n);
    },
    check: ({ now }): StepStatus => {
      const [committed] = committedOffsets(now);
      if (committed === undefined) {
        return { kind: 'waiting', missing: l10n.t('The group has not committed an offset yet.') };
      }
      if (findLessonGroup(now)?.state !== 'Empty' || now.consumers.some(({ isKilled }) => !isKilled)) {
        return { kind: 'waiting', missing: l10n.t('The group still has members.') };
      }
      const [partition, offset] = committed;
      const text = l10n.t(
        'When the group stopped, its committed offset in partition {0} was {1}.',
        partition,
        String(offset),
      );
      return { kind: 'completed', text };
    },
  };
}

function runAgain(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Run 1 consumer again.'),
    action: () => runOne(l10n),
    check: ({ before, now }): StepStatus => {
      const read = now.consumers.filter(({ isKilled }) => !isKilled).flatMap((consumer) => consumer.read);
      // The previous result names the first partition.
      const [partition = 0] = committedOffsets(before).keys();
      const resumed = read.find((range) => range.partition === partition);
      if (resumed === undefined) return waitForRead(partition, l10n);
      const text = l10n.t('It continued at offset {0} of partition {1}.', String(resumed.first), partition);
      return { kind: 'completed', text };
    },
  };
}

function killAndRun(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Kill the consumer, then run another one.'),
    action: (history) => {
      const running = history.now.consumers.find(({ isKilled }) => !isKilled);
      if (running === undefined) return runOne(l10n);
      if (findKilledConsumer(history) !== undefined) return undefined;
      return { label: l10n.t('Kill {0}', running.name), run: (tools) => tools.killConsumer(running.name) };
    },
    check: (history): StepStatus => {
      const killed = findKilledConsumer(history);
      if (killed === undefined) return { kind: 'waiting' };
      const next = history.now.consumers.find(({ isKilled }) => !isKilled);
      if (next === undefined) {
        return { kind: 'waiting', missing: l10n.t('No other practice consumer is running yet.') };
      }
      const overlaps = killed.read.flatMap((range) => {
        const after = next.read.find(({ partition }) => partition === range.partition);
        return after === undefined ? [] : [Math.max(0, range.next - after.first)];
      });
      const unread = killed.read.find(
        (range) => !next.read.some(({ partition }) => partition === range.partition),
      );
      if (unread !== undefined) {
        // After the session timeout, the next consumer can get the name of the killed one.
        const isMember = findLessonGroup(history.now)?.members.some(
          ({ clientId }) => clientId === killed.name,
        );
        if (!isMember || next.name === killed.name) return waitForRead(unread.partition, l10n);
        const missing = l10n.t(
          'The group waits up to 10 s for {0}, then {1} continues.',
          killed.name,
          next.name,
        );
        return { kind: 'waiting', missing };
      }
      const duplicates = sum(overlaps);
      return {
        kind: 'completed',
        text:
          duplicates === 0
            ? l10n.t('This time no message was read twice: all offsets were committed.')
            : l10n.t('Messages that were read twice: {0}. Their offsets were not committed.', duplicates),
      };
    },
  };
}

function waitForRead(partition: number, l10n: Localizer): StepStatus {
  const missing = l10n.t('No running practice consumer has read from partition {0} yet.', partition);
  return { kind: 'waiting', missing };
}

function runOne(l10n: Localizer): LessonAction {
  return { label: l10n.t('Run 1 consumer'), run: (tools) => tools.setPracticeConsumers(1) };
}
