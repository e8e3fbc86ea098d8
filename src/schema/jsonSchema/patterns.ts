/**
 * Regular expressions of a schema, matched by RE2 in linear time. It has no lookaround and no backreferences.
 */
import { RE2JS } from 're2js';
import type { StepBudget } from './budget.ts';

/** Repeats multiply what is compiled of it. */
const maxLength = 2000;

export class PatternMatcher {
  /** Whether one was asked for that RE2 cannot match. */
  hasSkipped = false;
  readonly #compiled = new Map<string, RE2JS | undefined>();
  readonly #budget: StepBudget;

  constructor(budget: StepBudget) {
    this.#budget = budget;
  }

  /** Undefined where RE2 cannot tell. */
  matches(pattern: string, text: string): boolean | undefined {
    if (!this.#compiled.has(pattern)) this.#compile(pattern);
    const compiled = this.#compiled.get(pattern);
    this.#budget.spend(1 + (text.length * (compiled?.programSize() ?? 0)) / 20);
    return compiled?.matcher(text).find();
  }

  #compile(pattern: string): void {
    const compiled = pattern.length > maxLength ? undefined : compile(pattern);
    this.#compiled.set(pattern, compiled);
    this.hasSkipped ||= compiled === undefined;
    this.#budget.spend(100 + 30 * pattern.length + 8 * (compiled?.programSize() ?? 0));
  }
}

function compile(pattern: string): RE2JS | undefined {
  try {
    return RE2JS.compile(RE2JS.translateRegExp(pattern));
  } catch {
    return undefined;
  }
}
