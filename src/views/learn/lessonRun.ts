/**
 * The progress of an open lesson: its completed steps and the status of the current one. It only evaluates
 * the snapshots that it is given, and has no side effects.
 */
import type { ClusterEvent } from '../../cluster/server/control.ts';
import type { ResultPart } from './learnProtocol.ts';
import type { Lesson, LessonAction, LessonSnapshot, StepHistory, StepStatus } from './lesson.ts';

/** The delay between a button press and the hint that explains why the step is not complete yet. */
const hintDelayMs = 20_000;
/**
 * The maximum number of retained snapshots. One is taken per second, so they cover the last ten minutes of a
 * step.
 */
const maxSnapshots = 600;

/** A completed step, with its task and the observed result. */
export interface CompletedStep {
  readonly task: string;
  readonly result: string;
  readonly parts: readonly ResultPart[];
  readonly linksToChart?: true;
}

export class LessonRun {
  readonly lesson: Lesson;
  readonly #start: LessonSnapshot;
  #done: readonly CompletedStep[] = [];
  #snapshots: readonly LessonSnapshot[];
  #events: readonly ClusterEvent[] = [];
  #status: StepStatus = { kind: 'waiting' };
  #pressedAt: number | undefined;

  constructor(lesson: Lesson, snapshot: LessonSnapshot) {
    this.lesson = lesson;
    this.#start = snapshot;
    this.#snapshots = [snapshot];
  }

  get done(): readonly CompletedStep[] {
    return this.#done;
  }

  /** The task and button action of the current step, or undefined when all steps are done. */
  get currentStep(): { readonly task: string; readonly action: LessonAction | undefined } | undefined {
    const step = this.lesson.steps[this.#done.length];
    return step && { task: step.task(this.#history), action: step.action(this.#history) };
  }

  /** The status of the current step. */
  get status(): StepStatus {
    return this.#status;
  }

  /** The hint about what is still missing. Undefined until `hintDelayMs` after the button was pressed. */
  get missing(): string | undefined {
    const status = this.#status;
    const waitedMs = this.#pressedAt === undefined ? 0 : this.#history.now.at - this.#pressedAt;
    return status.kind === 'waiting' && waitedMs >= hintDelayMs ? status.missing : undefined;
  }

  /** Records the first press of the current step's button. */
  recordPress(at: number): void {
    this.#pressedAt ??= at;
  }

  /**
   * Checks the current step against a new snapshot.
   * @param events all cluster events, oldest first
   * @returns the result if the step has just been completed
   */
  update(
    snapshot: LessonSnapshot,
    events: readonly ClusterEvent[],
  ): Extract<StepStatus, { kind: 'completed' }> | undefined {
    const step = this.lesson.steps[this.#done.length];
    if (step === undefined) return undefined;
    const [before = snapshot] = this.#snapshots;
    this.#snapshots = [before, ...this.#snapshots.slice(1).slice(1 - maxSnapshots), snapshot];
    this.#events = events.filter(({ at }) => at >= before.at);
    this.#status = step.check(this.#history);
    if (this.#status.kind !== 'completed') return undefined;
    const completed = this.#status;
    const { text: result, parts = [], linksToChart } = completed;
    const done = { task: step.task(this.#history), result, parts };
    this.#done = [...this.#done, linksToChart ? { ...done, linksToChart } : done];
    this.#snapshots = [snapshot];
    this.#events = [];
    this.#status = { kind: 'waiting' };
    this.#pressedAt = undefined;
    return completed;
  }

  get #history(): StepHistory {
    const [before = this.#start] = this.#snapshots;
    return {
      start: this.#start,
      before,
      now: this.#snapshots.at(-1) ?? before,
      snapshots: this.#snapshots,
      events: this.#events,
    };
  }
}
