/** Tests the confirmation of Delete Messages. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { resetUser, stub, user } from '../fakeVscode.ts';

const { topicActions } = await import('../../../../src/editor/explorer/topicActions.ts');

const partitions = [0, 1].map((partition) => ({ topic: 'orders', partition }));

async function deleteMessages(button: string | undefined): Promise<readonly unknown[]> {
  resetUser();
  user.selects = button;
  const deleted: unknown[] = [];
  const service = {
    offsets: async () => partitions.map((partition) => ({ ...partition, low: 2, high: 5 })),
    admin: {
      async deleteRecords(offsets: readonly unknown[]) {
        deleted.push(...offsets);
        return { failures: [] };
      },
    },
  };
  const target = { service, topic: 'orders', l10n: createFormattingLocalizer(englishLocalizer, 'en') };
  await topicActions(stub, stub, stub)['eddy.topic.deleteRecords'](target as never);
  return deleted;
}

describe('Delete Messages', () => {
  afterEach(resetUser);

  it('empties every partition after one confirmation', async () => {
    const expected = partitions.map((partition) => ({ ...partition, offset: -1 }));
    assert.deepEqual(await deleteMessages('Delete All'), expected);
    assert.equal(user.messages.length, 1);
    assert.match(user.messages.join(), /6 messages of orders\?/);
  });

  it('deletes nothing if the user cancels', async () => {
    assert.deepEqual(await deleteMessages(undefined), []);
  });
});
