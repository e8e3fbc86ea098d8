/** The rules about groups. */
import type { Rule } from '../rule.ts';

export const groupRules: readonly Rule[] = [];
