/** Builds the content of the Learn view, which is either the list of lessons or the open lesson. */
import type { Localizer } from '../../base/localizer.ts';
import type { LearnButton, LearnNotice, LearnPage, LearnRequest, OpenLesson } from './learnProtocol.ts';
import type { Lesson, LessonAction } from './lesson.ts';
import type { LessonController } from './lessonController.ts';
import type { LessonRun } from './lessonRun.ts';
import { showChart } from './lessons/sharing.ts';

/** The state of `LessonController` that the view shows. */
export type LearnState = Pick<
  LessonController,
  'lessons' | 'run' | 'failure' | 'obstacle' | 'topics' | 'isDone' | 'snapshot'
>;

export function buildLearnPage(state: LearnState, l10n: Localizer): LearnPage {
  return state.run === undefined ? buildListPage(state, l10n) : buildLessonPage(state, state.run, l10n);
}

function buildListPage(state: LearnState, l10n: Localizer): LearnPage {
  const { lessons, topics } = state;
  const next = lessons.find((lesson) => !state.isDone(lesson));
  return {
    kind: 'list',
    title: l10n.t('Lessons'),
    notice: buildNotice(state),
    lessons: lessons.map((lesson, index) => {
      const isDone = state.isDone(lesson);
      return {
        id: lesson.id,
        title: formatTitle(lesson, index),
        state: isDone ? 'done' : lesson === next ? 'next' : 'later',
        note: isDone ? l10n.t('done') : l10n.t('{0} min', lesson.minutes),
      };
    }),
    next: next === undefined ? null : startButton(state, next, l10n),
    leftovers:
      topics.length === 0
        ? null
        : {
            text: l10n.t('Lesson topics: {0}.', topics.join(', ')),
            button: { label: l10n.t('Delete them'), request: { type: 'remove' } },
          },
  };
}

function buildLessonPage(state: LearnState, run: LessonRun, l10n: Localizer): OpenLesson {
  const { lesson, done, currentStep } = run;
  const { question, answer, action } = lesson.why;
  const index = state.lessons.indexOf(lesson);
  const next = currentStep === undefined ? state.lessons[index + 1] : undefined;
  const count = lesson.steps.length;
  return {
    kind: 'lesson',
    title: formatTitle(lesson, index),
    progress: l10n.t('{0} of {1}', Math.min(done.length + 1, count), count),
    notice: buildNotice(state),
    warning: buildWarning(state, lesson, l10n),
    done: done.map(({ task, result, parts, linksToChart }) => ({
      task,
      result,
      parts,
      link: linksToChart ? actionButton('chart', showChart(l10n)) : null,
    })),
    step: currentStep === undefined ? null : buildStep(run, currentStep),
    why: { question, text: answer, button: actionButton('why', action) },
    next: next === undefined ? null : startButton(state, next, l10n),
  };
}

function buildStep(
  run: LessonRun,
  { task, action }: { task: string; action: LessonAction | undefined },
): OpenLesson['step'] {
  const { status, missing } = run;
  return {
    task,
    button: action === undefined ? null : actionButton('step', action),
    hint:
      status.kind === 'offTrack'
        ? { text: status.text, button: actionButton('undo', status.undo) }
        : missing === undefined
          ? null
          : { text: missing, button: null },
    meter: (status.kind === 'waiting' && status.meter) || null,
  };
}

/** Warns that other clients will lose their connections when the lesson kills a broker. */
function buildWarning({ snapshot }: LearnState, { killsBrokers }: Lesson, l10n: Localizer): string | null {
  const clients = snapshot?.clients ?? [];
  if (!killsBrokers || clients.length === 0) return null;
  return l10n.t('This lesson stops brokers that other clients are connected to: {0}.', clients.join(', '));
}

/** A failure takes precedence, because it relates to the button that the user pressed last. */
function buildNotice({ failure, obstacle }: LearnState): LearnNotice | null {
  if (failure !== undefined) return { text: failure, button: null };
  return obstacle === undefined
    ? null
    : { text: obstacle.text, button: actionButton('notice', obstacle.action) };
}

function startButton({ lessons }: LearnState, lesson: Lesson, l10n: Localizer): LearnButton {
  const label = l10n.t('Start lesson {0}', lessons.indexOf(lesson) + 1);
  return { label, request: { type: 'open', lesson: lesson.id } };
}

function actionButton(
  button: Extract<LearnRequest, { readonly type: 'press' }>['button'],
  { label }: LessonAction,
): LearnButton {
  return { label, request: { type: 'press', button } };
}

function formatTitle({ title }: Lesson, index: number): string {
  return `${index + 1}. ${title}`;
}
