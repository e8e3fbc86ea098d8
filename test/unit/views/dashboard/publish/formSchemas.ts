/** Stub schemas for the Publish form, without a workspace. Every prompt is cancelled. */

import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { TopicEncoders } from '../../../../../src/client/produce/encoding/topicEncoders.ts';
import { loadEncoder } from '../../../../../src/client/schemas/encoder.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import type { FormSchemas } from '../../../../../src/views/dashboard/publish/draftSchemas.ts';
import { listedRegistry } from '../../../client/schemas/listedRegistry.ts';

export function formSchemas(registry = listedRegistry): FormSchemas {
  return {
    l10n,
    load: (request) =>
      loadEncoder(request, { registry, choices: noChoices, folder: import.meta.dirname, l10n }),
    openTopic: async ({ topic }) =>
      new TopicEncoders({
        topic,
        registry,
        choices: noChoices,
        folder: import.meta.dirname,
        l10n,
      }),
    pick: async () => undefined,
    open: async () => undefined,
    register: async () => undefined,
  };
}
