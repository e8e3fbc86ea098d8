/** Every result that may differ from the recording. A release empties this list. */
import type { AllowedDifference } from './findBreaks.ts';

export const allowedDifferences: readonly AllowedDifference[] = [
  {
    use: 'lower the retention of a stored topic with messages',
    command: `select(.name == "retention.ms").value'`,
    changelog: 'no default retention time',
    today: '-1\n',
  },
];
