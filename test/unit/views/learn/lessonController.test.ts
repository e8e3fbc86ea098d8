/** Tests that lessons open and close in order under rapid requests, and leave no traffic running. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { Activities } from '../../../../src/services/clusters/live/activities.ts';
import { DashboardViewState } from '../../../../src/views/dashboard/dashboardViewState.ts';
import { PracticePool } from '../../../../src/views/dashboard/groups/practicePool.ts';
import { type DashboardTarget, type Lesson, lessonViews } from '../../../../src/views/learn/lesson.ts';
import { LessonController } from '../../../../src/views/learn/lessonController.ts';
import { createSnapshot } from './lessonFixtures.ts';

describe('LessonController', () => {
  const noop = async (): Promise<void> => undefined;
  const action = { label: 'Do it', run: noop };
  const createLesson = (id: string, setUp: () => Promise<void>): Lesson => ({
    id,
    title: id,
    minutes: 1,
    view: { view: 'groups', group: id },
    hasTraffic: true,
    setUp,
    steps: [{ task: () => 'Wait.', action: () => action, check: () => ({ kind: 'waiting' }) }],
    why: { question: 'Why?', answer: 'Because.', action },
  });
  let activities: Activities;
  let controller: LessonController;
  let shownViews: DashboardTarget[];
  let shown: DashboardViewState;

  beforeEach(() => {
    activities = new Activities();
    shownViews = [];
    shown = new DashboardViewState();
    const { reading: snapshot, nodes } = createSnapshot({});
    const subscription = { dispose: () => undefined };
    const globalState = { get: () => undefined, update: noop };
    const events = { events: [], requests: [], counts: { events: 0, requests: 0 } };
    const changes = {
      changeNode: noop,
      traceRequests: noop,
      findPublishers: async () => [],
      refreshNodes: async () => undefined,
    };
    controller = new LessonController({
      live: {
        snapshot,
        cluster: snapshot.cluster,
        refresh: noop,
        watch: () => subscription,
        onDidChange: () => subscription,
      },
      lessons: [],
      globalState,
      workspaceState: globalState,
      l10n: englishLocalizer,
      shown,
      now: () => 0,
      confirm: async () => undefined,
      connection: () => undefined,
      embeddedCluster: () => ({ nodes, events: events as never, clients: [], ...changes }),
      startCluster: noop,
      practice: new PracticePool(activities, { snapshot }),
      activities,
      every: () => () => undefined,
      show: async (target) => shownViews.push(target),
      runCommand: noop,
      topicsChanged: noop,
    });
  });

  it('opens the last selected lesson even if an earlier one is slower to set up', async () => {
    const slow = createLesson('slow', () => new Promise((resolve) => setTimeout(resolve, 5)));
    await Promise.all([controller.open(slow), controller.open(createLesson('fast', noop))]);
    assert.equal(controller.run?.lesson.id, 'fast');
  });

  it('brings the picture into view for a step, unless the user has opened another view', async () => {
    await controller.open({ ...createLesson('leader', noop), view: lessonViews.picture });
    for (const view of ['groups', 'cluster'] as const) {
      shown.view = view;
      await controller.press('step');
    }
    assert.deepEqual(shownViews, [lessonViews.picture, { ...lessonViews.picture, preserveFocus: true }]);
  });

  it("opens the lesson's view after the setup has created what it shows", async () => {
    const viewCountsAtSetup: number[] = [];
    await controller.open(createLesson('lag', async () => void viewCountsAtSetup.push(shownViews.length)));
    assert.deepEqual(viewCountsAtSetup, [0]);
    assert.deepEqual(shownViews, [{ view: 'groups', group: 'lag' }]);
  });

  it('offers to start the traffic again after the user has stopped it', async () => {
    await controller.open(createLesson('sharing', noop));
    const readNotice = () => controller.obstacle?.text;
    assert.equal(readNotice(), undefined);
    for (const { stop } of activities.running) stop();
    assert.equal(readNotice(), 'This lesson needs its traffic, which has stopped.');
    await controller.press('notice');
    assert.deepEqual([readNotice(), activities.running.length], [undefined, 1]);
  });

  it('reports no stopped traffic before the first consumer of a lesson has joined', async () => {
    await controller.open({ ...createLesson('sharing', noop), hasTraffic: 'withConsumer' });
    assert.deepEqual([controller.obstacle, activities.running], [undefined, []]);
  });

  it('starts no traffic for a lesson whose setup fails', async () => {
    await controller.open(createLesson('broken', () => Promise.reject(new Error('No leader.'))));
    assert.match(controller.failure ?? '', /No leader/);
    assert.deepEqual([controller.run, activities.running], [undefined, []]);
  });

  it("starts no traffic if it is closed during a lesson's setup", async () => {
    const slow = createLesson('slow', () => new Promise((resolve) => setTimeout(resolve, 5)));
    await Promise.all([controller.open(slow), controller.close()]);
    assert.deepEqual([controller.run, activities.running], [undefined, []]);
  });
});
