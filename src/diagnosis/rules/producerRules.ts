/** The rules about producers. */
import type { Rule } from '../rule.ts';

export const producerRules: readonly Rule[] = [];
