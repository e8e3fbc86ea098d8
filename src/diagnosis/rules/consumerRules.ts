/** The rules about consumers. */
import type { Rule } from '../rule.ts';

export const consumerRules: readonly Rule[] = [];
