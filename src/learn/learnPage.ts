/** The Learn view in words: the list of lessons, or the one that is open. Pure. */
import type { Localizer } from '../base/localizer.ts';
import type { Learning } from './learning.ts';
import type { Button, LearnPage, LearnRequest, Notice, OpenLesson } from './learnProtocol.ts';
import type { Act, Lesson } from './lesson.ts';
import type { LessonRun } from './lessonRun.ts';

/** What there is to show of `Learning`. */
export type LearnState = Pick<
  Learning,
  'lessons' | 'run' | 'failure' | 'obstacle' | 'topics' | 'isDone' | 'facts'
>;

export function learnPage(state: LearnState, l10n: Localizer): LearnPage {
  return state.run === undefined ? listPage(state, l10n) : lessonPage(state, state.run, l10n);
}

function listPage(state: LearnState, l10n: Localizer): LearnPage {
  const { lessons, topics } = state;
  const next = lessons.find((lesson) => !state.isDone(lesson));
  return {
    kind: 'list',
    title: l10n.t('Lessons'),
    notice: noticeOf(state),
    lessons: lessons.map((lesson, index) => {
      const isDone = state.isDone(lesson);
      return {
        id: lesson.id,
        title: titleOf(lesson, index),
        state: isDone ? 'done' : lesson === next ? 'next' : 'later',
        note: isDone ? l10n.t('done') : l10n.t('{0} min', lesson.minutes),
      };
    }),
    next: next === undefined ? null : startButton(state, next, l10n),
    rest:
      topics.length === 0
        ? null
        : {
            text: l10n.t('Topics of the lessons: {0}.', topics.join(', ')),
            button: { label: l10n.t('Delete them'), request: { type: 'remove' } },
          },
  };
}

function lessonPage(state: LearnState, run: LessonRun, l10n: Localizer): OpenLesson {
  const { lesson, done, open } = run;
  const { question, answer, act } = lesson.why;
  const index = state.lessons.indexOf(lesson);
  const next = open === undefined ? state.lessons[index + 1] : undefined;
  const count = lesson.steps.length;
  return {
    kind: 'lesson',
    title: titleOf(lesson, index),
    progress: l10n.t('{0} of {1}', Math.min(done.length + 1, count), count),
    notice: noticeOf(state),
    warning: warningOf(state, lesson, l10n),
    done,
    step: open === undefined ? null : stepOf(run, open),
    why: { question, text: answer, button: pressing('why', act) },
    next: next === undefined ? null : startButton(state, next, l10n),
  };
}

function stepOf(run: LessonRun, { task, act }: { task: string; act: Act | undefined }): OpenLesson['step'] {
  const { check, missing } = run;
  return {
    task,
    button: act === undefined ? null : pressing('step', act),
    hint:
      check.kind === 'offTrack'
        ? { text: check.text, button: pressing('undo', check.undo) }
        : missing === undefined
          ? null
          : { text: missing, button: null },
    meter: (check.kind === 'waiting' && check.meter) || null,
  };
}

/** Whoever else works with the cluster loses connections when a broker is killed. */
function warningOf({ facts }: LearnState, { killsBrokers }: Lesson, l10n: Localizer): string | null {
  const clients = facts?.clients ?? [];
  if (!killsBrokers || clients.length === 0) return null;
  return l10n.t('This lesson stops brokers that others are connected to: {0}.', clients.join(', '));
}

/** What failed comes first: it is about what was pressed last. */
function noticeOf({ failure, obstacle }: LearnState): Notice | null {
  if (failure !== undefined) return { text: failure, button: null };
  return obstacle === undefined ? null : { text: obstacle.text, button: pressing('notice', obstacle.act) };
}

function startButton({ lessons }: LearnState, lesson: Lesson, l10n: Localizer): Button {
  const label = l10n.t('Start lesson {0}', lessons.indexOf(lesson) + 1);
  return { label, request: { type: 'open', lesson: lesson.id } };
}

function pressing(
  button: Extract<LearnRequest, { readonly type: 'press' }>['button'],
  { label }: Act,
): Button {
  return { label, request: { type: 'press', button } };
}

function titleOf({ title }: Lesson, index: number): string {
  return `${index + 1}. ${title}`;
}
