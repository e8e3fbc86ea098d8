/** Environment variables that a program passes to a container, with Testcontainers or .NET Aspire. */
import { inEnvironment } from './picks.ts';
import type { Rule } from './rules.ts';

const environment = {
  hint: /KAFKA\w*TOPIC/,
  pick: inEnvironment,
  saysKafka: true,
} as const;

export const containerRules: readonly Rule[] = [
  {
    ...environment,
    form: 'call',
    name: /^(?:[wW]ithEnv(?:ironment)?|addEnv|with_envs?|with_env_var)$/,
    places: ['0+'],
    arguments: [1, 2],
  },
];
