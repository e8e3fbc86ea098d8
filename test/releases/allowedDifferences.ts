/** Every result that may differ from the recording. A release empties this list. */
import type { AllowedDifference } from './findBreaks.ts';

export const allowedDifferences: readonly AllowedDifference[] = [];
