/** The contract between the compatibility rules and the check that applies them. */
import type { StepBudget } from '../budget.ts';
import type { PatternMatcher } from '../patterns.ts';
import type { Shape } from './shape.ts';

/** A change that makes the two schemas incompatible. */
export interface Violation {
  readonly type: string;
  readonly message: string;
  /** The property name or item index of the value. `*` means all other properties or items. */
  readonly step?: string;
  /** The part of the reader to mark in the editor. */
  readonly marked?: Shape | undefined;
}

/** Two nested schemas that must be compatible too. */
export interface Requirement {
  readonly reader: Shape;
  readonly writer: Shape;
  readonly step?: string;
}

export type Finding = Violation | Requirement;

export interface RuleContext {
  readonly budget: StepBudget;
  readonly patterns: PatternMatcher;
  /**
   * Returns the number of problems known so far for two nested schemas. If it is 0 and a problem is found
   * later, the calling rule runs again.
   */
  countProblems(reader: Shape, writer: Shape): number;
}

export type Rule = (reader: Shape, writer: Shape, context: RuleContext) => Iterable<Finding>;

/** Reports a keyword that only the reader has. */
export function keywordAdded(type: string, keyword: string): Violation {
  return { type, message: `Only the reader has ${keyword}. Use it in both schemas or in neither.` };
}
