/**
 * A lesson that is being taken: which step is open, what the cluster answered to the others, and what the
 * open one waits for. It looks at facts that somebody hands it, and does nothing itself.
 */
import type { ClusterEvent } from '../server/control.ts';
import type { Lesson, LessonAction, LessonSnapshot, StepHistory, StepStatus } from './lesson.ts';

/** Milliseconds after the button was pressed, until it is said what is missing. */
const hintDelayMs = 20_000;
/** Looks that are kept: one a second, for as long as anybody waits in a step. */
const maxSnapshots = 600;

/** A step that is done: what was to do, and what the cluster did. */
export interface CompletedStep {
  readonly task: string;
  readonly result: string;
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

  /** The open step: what is to do, and what its button does now; undefined when all are done. */
  get currentStep(): { readonly task: string; readonly act: LessonAction | undefined } | undefined {
    const step = this.lesson.steps[this.#done.length];
    return step && { task: step.task(this.#history), act: step.act(this.#history) };
  }

  /** How the open step stands. */
  get status(): StepStatus {
    return this.#status;
  }

  /** What is still missing, once somebody has waited for it long enough. */
  get missing(): string | undefined {
    const status = this.#status;
    const waitedMs = this.#pressedAt === undefined ? 0 : this.#history.now.at - this.#pressedAt;
    return status.kind === 'waiting' && waitedMs >= hintDelayMs ? status.missing : undefined;
  }

  /** The button of the open step was pressed. */
  recordPress(at: number): void {
    this.#pressedAt ??= at;
  }

  /**
   * @param events all that the cluster has told, oldest first
   * @returns what has been seen now, if anything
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
    this.#done = [...this.#done, { task: step.task(this.#history), result: completed.text }];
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
