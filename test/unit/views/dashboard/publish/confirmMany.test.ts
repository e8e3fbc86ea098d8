/** Tests the prompt before many messages are published to a remote cluster. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { confirmMany } from '../../../../../src/views/dashboard/publish/confirmMany.ts';

describe('confirmMany', () => {
  it('prompts for many messages on a remote cluster, until the user agrees', async () => {
    const questions: string[] = [];
    const host = {
      l10n: createFormattingLocalizer(englishLocalizer, 'en'),
      confirm: async ({ message }: { readonly message: string }) =>
        questions.push(message) > 1 ? 'Publish' : undefined,
    };
    const profile = { id: 'a', name: 'staging', bootstrapServers: [] };
    assert.equal(await confirmMany(host, { ...profile, id: 'embedded' }, 'orders', 1000), true);
    const results: boolean[] = [];
    for (const count of [10, 11, Number.POSITIVE_INFINITY, 1000])
      results.push(await confirmMany(host, profile, 'orders', count));
    assert.deepEqual(results, [true, false, true, true]);
    assert.deepEqual(questions, [
      'Publish 11 messages to orders on staging?',
      'Publish repeatedly to orders on staging?',
    ]);
  });
});
