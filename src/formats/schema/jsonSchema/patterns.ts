/**
 * Matches the regular expressions of a schema with RE2, which runs in linear time. RE2 supports neither
 * lookaround nor backreferences.
 */
import { RE2JS } from 're2js';
import type { StepBudget } from './budget.ts';
import { toRe2Syntax } from './re2Syntax.ts';

/** Limits the pattern length, because repetitions multiply the size of the compiled program. */
const maxLength = 2000;

export class PatternMatcher {
  readonly #compiled = new Map<string, RE2JS | undefined>();
  readonly #budget: StepBudget;

  constructor(budget: StepBudget) {
    this.#budget = budget;
  }

  /** Returns undefined if RE2 does not support the pattern. */
  matches(pattern: string, text: string): boolean | undefined {
    if (!this.#compiled.has(pattern)) this.#compile(pattern);
    const compiled = this.#compiled.get(pattern);
    this.#budget.spend(1 + (text.length * (compiled?.programSize() ?? 0)) / 20);
    return compiled?.matcher(text).find();
  }

  #compile(pattern: string): void {
    const compiled = pattern.length > maxLength ? undefined : compile(toRe2Syntax(pattern, this.#budget));
    this.#compiled.set(pattern, compiled);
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
