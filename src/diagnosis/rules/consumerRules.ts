/** The rules about consumers. */
import type { Rule } from '../rule.ts';
import { commitOffByOne } from './commitOffByOne.ts';
import { neverCommits } from './neverCommits.ts';
import { pollTimeout } from './pollTimeout.ts';
import { stuckConsumer } from './stuckConsumer.ts';

export const consumerRules: readonly Rule[] = [stuckConsumer, commitOffByOne, pollTimeout, neverCommits];
