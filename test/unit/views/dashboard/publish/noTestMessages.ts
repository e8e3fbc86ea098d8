/** Test message actions that change nothing. */
import type { TestMessageDependencies } from '../../../../../src/views/dashboard/publish/testMessageActions.ts';

export const noTestMessages: TestMessageDependencies['testMessages'] = {
  keep: async () => undefined,
  update: async () => false,
  rename: async () => undefined,
  remove: async () => false,
  saveSeparately: async () => undefined,
};
