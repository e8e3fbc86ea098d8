/**
 * Lessons begin and end one after the other, however fast somebody chooses, and leave nothing running that no
 * lesson shows.
 */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { Activities } from '../../../src/clusters/live/activities.ts';
import { PracticePool } from '../../../src/dashboard/groups/practicePool.ts';
import type { Lesson } from '../../../src/learn/lesson.ts';
import { LessonController } from '../../../src/learn/lessonController.ts';
import { factsOf } from './classFacts.ts';

describe('Learning', () => {
  const nothing = async (): Promise<void> => undefined;
  const action = { label: 'Do it', run: nothing };
  const lessonOf = (id: string, setUp: () => Promise<void>): Lesson => ({
    id,
    title: id,
    minutes: 1,
    hasTraffic: true,
    setUp,
    steps: [{ task: () => 'Wait.', action: () => action, check: () => ({ kind: 'waiting' }) }],
    why: { question: 'Why?', answer: 'Because.', action },
  });
  let activities: Activities;
  let learning: LessonController;

  beforeEach(() => {
    activities = new Activities();
    const { reading: snapshot, nodes } = factsOf({});
    const listening = { dispose: () => undefined };
    const globalState = { get: () => undefined, update: nothing };
    const events = { events: [], requests: [], counts: { events: 0, requests: 0 } };
    const changes = { changeNode: nothing, traceRequests: nothing, refreshNodes: async () => undefined };
    learning = new LessonController({
      live: {
        snapshot,
        cluster: snapshot.cluster,
        refresh: nothing,
        watch: () => listening,
        onDidChange: () => listening,
      },
      lessons: [],
      globalState,
      workspaceState: globalState,
      l10n: englishLocalizer,
      shown: { view: undefined, topic: undefined, comparedPartitions: undefined },
      now: () => 0,
      connection: () => undefined,
      embeddedCluster: () => ({ nodes, events: events as never, clients: [], ...changes }),
      startCluster: nothing,
      practice: new PracticePool(activities, { snapshot }),
      activities,
      every: () => () => undefined,
      show: nothing,
      runCommand: nothing,
      topicsChanged: nothing,
    });
  });

  it('opens the lesson that was chosen last, also when the one before takes longer to begin', async () => {
    const slow = lessonOf('slow', () => new Promise((resolve) => setTimeout(resolve, 5)));
    await Promise.all([learning.open(slow), learning.open(lessonOf('fast', nothing))]);
    assert.equal(learning.run?.lesson.id, 'fast');
  });

  it('lets no messages arrive for a lesson that could not begin', async () => {
    await learning.open(lessonOf('broken', () => Promise.reject(new Error('No leader.'))));
    assert.match(learning.failure ?? '', /No leader/);
    assert.deepEqual([learning.run, activities.running], [undefined, []]);
  });

  it('lets no messages arrive once it was closed while a lesson began', async () => {
    const slow = lessonOf('slow', () => new Promise((resolve) => setTimeout(resolve, 5)));
    await Promise.all([learning.open(slow), learning.close()]);
    assert.deepEqual([learning.run, activities.running], [undefined, []]);
  });
});
