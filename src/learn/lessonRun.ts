/**
 * A lesson that is being taken: which step is open, what the cluster answered to the others, and what the
 * open one waits for. It looks at facts that somebody hands it, and does nothing itself.
 */
import type { ClusterEvent } from '../server/control.ts';
import type { Act, Check, Facts, Lesson, Run } from './lesson.ts';

/** Milliseconds after the button was pressed, until it is said what is missing. */
const patience = 20_000;
/** Looks that are kept: one a second, for as long as anybody waits in a step. */
const mostLooks = 600;

/** A step that is done: what was to do, and what the cluster did. */
export interface DoneStep {
  readonly task: string;
  readonly result: string;
}

export class LessonRun {
  readonly lesson: Lesson;
  readonly #start: Facts;
  #done: readonly DoneStep[] = [];
  #looks: readonly Facts[];
  #events: readonly ClusterEvent[] = [];
  #check: Check = { kind: 'waiting' };
  #pressedAt: number | undefined;

  constructor(lesson: Lesson, facts: Facts) {
    this.lesson = lesson;
    this.#start = facts;
    this.#looks = [facts];
  }

  get done(): readonly DoneStep[] {
    return this.#done;
  }

  /** The open step: what is to do, and what its button does now; undefined when all are done. */
  get open(): { readonly task: string; readonly act: Act | undefined } | undefined {
    const step = this.lesson.steps[this.#done.length];
    return step && { task: step.task(this.#run), act: step.act(this.#run) };
  }

  /** How the open step stands. */
  get check(): Check {
    return this.#check;
  }

  /** What is still missing, once somebody has waited for it long enough. */
  get missing(): string | undefined {
    const check = this.#check;
    const waited = this.#pressedAt === undefined ? 0 : this.#run.now.at - this.#pressedAt;
    return check.kind === 'waiting' && waited >= patience ? check.missing : undefined;
  }

  /** The button of the open step was pressed. */
  pressed(at: number): void {
    this.#pressedAt ??= at;
  }

  /**
   * @param told all that the cluster has told, oldest first
   * @returns what has been seen now, if anything
   */
  look(facts: Facts, told: readonly ClusterEvent[]): Extract<Check, { kind: 'completed' }> | undefined {
    const step = this.lesson.steps[this.#done.length];
    if (step === undefined) return undefined;
    const [before = facts] = this.#looks;
    this.#looks = [before, ...this.#looks.slice(1).slice(1 - mostLooks), facts];
    this.#events = told.filter(({ at }) => at >= before.at);
    this.#check = step.check(this.#run);
    if (this.#check.kind !== 'completed') return undefined;
    const seen = this.#check;
    this.#done = [...this.#done, { task: step.task(this.#run), result: seen.text }];
    this.#looks = [facts];
    this.#events = [];
    this.#check = { kind: 'waiting' };
    this.#pressedAt = undefined;
    return seen;
  }

  get #run(): Run {
    const [before = this.#start] = this.#looks;
    return {
      start: this.#start,
      before,
      now: this.#looks.at(-1) ?? before,
      looks: this.#looks,
      events: this.#events,
    };
  }
}
