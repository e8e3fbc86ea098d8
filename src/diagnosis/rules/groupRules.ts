/** The rules about groups that receive no messages. */
import type { Rule } from '../rule.ts';
import { mixedSubscriptions } from './mixedSubscriptions.ts';
import { openTransaction } from './openTransaction.ts';
import { skippedMessages } from './skippedMessages.ts';

export const groupRules: readonly Rule[] = [skippedMessages, mixedSubscriptions, openTransaction];
