/**
 * Rules for the environment variables that a program passes to a container with Testcontainers or .NET
 * Aspire.
 */

import type { LibraryRule } from '../rules.ts';
import { fromEnvironment } from '../topicExtractors.ts';

const environment = {
  hint: /KAFKA\w*TOPIC/,
  extract: fromEnvironment,
  impliesKafka: true,
} as const;

export const containerRules: readonly LibraryRule[] = [
  {
    ...environment,
    form: 'call',
    name: /^(?:[wW]ithEnv(?:ironment)?|addEnv|with_envs?|with_env_var)$/,
    topicAt: ['0+'],
    arguments: [1, 2],
  },
];
