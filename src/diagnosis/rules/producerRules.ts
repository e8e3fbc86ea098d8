/** The rules about producers. */
import type { Rule } from '../rule.ts';
import { mixedFormats } from './mixedFormats.ts';
import { mixedPartitioners } from './mixedPartitioners.ts';
import { producerPerMessage } from './producerPerMessage.ts';
import { rejectedRequests } from './rejectedRequests.ts';
import { unknownTopic } from './unknownTopic.ts';

export const producerRules: readonly Rule[] = [
  unknownTopic,
  mixedPartitioners,
  mixedFormats,
  producerPerMessage,
  rejectedRequests,
];
