/** Stub schemas for a cluster without a registry and a workspace without format settings. */
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { RecordDecoder } from '../../../../../src/client/formats/recordDecoder.ts';
import type { TopicSchemas } from '../../../../../src/views/dashboard/messages/messagesDecoder.ts';

export const noSchemas: TopicSchemas = {
  createDecoder: async () => ({
    decoder: new RecordDecoder({ registry: undefined, choices: {}, l10n: englishLocalizer }),
    problems: [],
  }),
  choose: async () => false,
  open: async () => undefined,
  onDidSave: () => ({ dispose: () => undefined }),
};
