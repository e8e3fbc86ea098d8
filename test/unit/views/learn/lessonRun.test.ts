/** Tests the progress of a lesson through its steps, and the Learn view that displays it. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { buildLearnPage } from '../../../../src/views/learn/learnPage.ts';
import type { Lesson, LessonAction } from '../../../../src/views/learn/lesson.ts';
import { LessonRun } from '../../../../src/views/learn/lessonRun.ts';
import { findObstacle } from '../../../../src/views/learn/obstacles.ts';
import { createSnapshot } from './lessonFixtures.ts';

const action: LessonAction = { label: 'Do it', run: () => undefined };

/** A lesson with two steps. Each completes when enough messages have arrived since the step opened. */
const lesson: Lesson = {
  id: 'counting',
  title: 'Counting',
  minutes: 1,
  view: { view: 'cluster' },
  killsBrokers: true,
  steps: [3, 5].map((count) => ({
    task: () => `Send ${count}.`,
    action: () => action,
    check: ({ before, now }) => {
      const sent = (now.reading.offsets[0]?.high ?? 0) - (before.reading.offsets[0]?.high ?? 0);
      return sent < count
        ? { kind: 'waiting', missing: `${sent} of ${count}` }
        : { kind: 'completed', text: `${sent} came.` };
    },
  })),
  why: { question: 'Why?', answer: 'Because.', action },
};

const snapshotAt = (seconds: number, end: number) => createSnapshot({ seconds, ends: [end] });

describe('LessonRun', () => {
  it('counts only what happened since the step opened', () => {
    const run = new LessonRun(lesson, snapshotAt(0, 10));
    assert.equal(run.update(snapshotAt(1, 12), []), undefined);
    assert.equal(run.update(snapshotAt(2, 14), [])?.text, '4 came.');
    assert.equal(run.currentStep?.task, 'Send 5.');
    assert.equal(run.update(snapshotAt(3, 18), []), undefined);
    run.update(snapshotAt(4, 19), []);
    assert.deepEqual(run.done, [
      { task: 'Send 3.', result: '4 came.', parts: [] },
      { task: 'Send 5.', result: '5 came.', parts: [] },
    ]);
    assert.equal(run.currentStep, undefined);
    assert.equal(run.update(snapshotAt(5, 99), []), undefined);
  });

  it('reports what is missing 20 s after the button was clicked, and no earlier', () => {
    const run = new LessonRun(lesson, snapshotAt(0, 0));
    run.update(snapshotAt(60, 1), []);
    assert.equal(run.missing, undefined);
    run.recordPress(60_000);
    run.update(snapshotAt(79, 1), []);
    assert.equal(run.missing, undefined);
    run.update(snapshotAt(80, 2), []);
    assert.equal(run.missing, '2 of 3');
  });
});

describe('Learn view', () => {
  const state = (run: LessonRun | undefined, clients: readonly string[] = []) => ({
    lessons: [lesson],
    run,
    failure: undefined,
    obstacle: undefined,
    topics: ['learn'],
    snapshot: { ...snapshotAt(0, 0), clients },
    isDone: () => false,
  });

  it('lists the lessons and their leftover topics', () => {
    const page = buildLearnPage(state(undefined), englishLocalizer);
    assert.ok(page.kind === 'list');
    assert.deepEqual(page.lessons, [{ id: 'counting', title: '1. Counting', state: 'next', note: '1 min' }]);
    assert.equal(page.leftovers?.text, 'Lesson topics: learn.');
  });

  it('warns about connected clients before a broker is killed', () => {
    const run = new LessonRun(lesson, snapshotAt(0, 0));
    const [page, withoutClients] = [state(run, ['shop-1']), state(run)].map((viewState) =>
      buildLearnPage(viewState, englishLocalizer),
    );
    assert.ok(page?.kind === 'lesson' && withoutClients?.kind === 'lesson');
    assert.match(page.warning ?? '', /shop-1/);
    assert.equal(withoutClients.warning, null);
    assert.deepEqual([page.progress, page.step?.task], ['1 of 2', 'Send 3.']);
  });

  it('reports what blocks a lesson and offers a fix', () => {
    const obstacle = (snapshot: Parameters<typeof findObstacle>[0], openLesson?: Lesson) =>
      findObstacle(snapshot, openLesson, englishLocalizer);
    assert.equal(obstacle(undefined)?.action.label, 'Start cluster');
    assert.equal(
      obstacle(createSnapshot({ nodes: ['running', 'killed', 'running'] }))?.text,
      'Broker 2 is down.',
    );
    assert.equal(obstacle(createSnapshot({ nodes: ['running', 'killed', 'running'] }), lesson), undefined);
    assert.match(obstacle(createSnapshot({ nodes: ['running'] }), lesson)?.text ?? '', /needs 3 brokers/);
    const usesTopic = { ...lesson, usesTopic: true } as const;
    assert.match(obstacle(createSnapshot({ leaders: [] }), usesTopic)?.text ?? '', /was deleted/);
  });
});
