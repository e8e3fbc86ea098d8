/** Tests the confirmation of Delete Messages, and copying a topic's definition. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { env, resetUser, stub, user } from '../fakeVscode.ts';

const { topicActions } = await import('../../../../src/editor/explorer/topicActions.ts');

const partitions = [0, 1].map((partition) => ({ topic: 'orders', partition }));

async function deleteMessages(
  button: string | undefined,
  clicked?: number,
  available = partitions,
  cleanupPolicy = 'delete',
): Promise<readonly unknown[]> {
  resetUser();
  user.selects = button;
  const deleted: unknown[] = [];
  const service = {
    profile: { name: 'staging' },
    metadata: async () => ({ topics: [{ name: 'orders', id: 'a', partitions }] }),
    offsets: async () => available.map((partition) => ({ ...partition, low: 2, high: 5 })),
    describeGroups: async () => [],
    admin: {
      describeTopicConfigs: async () => ({
        values: new Map([['orders', [{ name: 'cleanup.policy', value: cleanupPolicy }]]]),
      }),
      async deleteRecords(offsets: readonly unknown[]) {
        deleted.push(...offsets);
        return { items: offsets, failures: [] };
      },
    },
  };
  const target = {
    service,
    topic: 'orders',
    partition: clicked,
    signal: new AbortController().signal,
    l10n: createFormattingLocalizer(englishLocalizer, 'en'),
  };
  await topicActions(stub, stub, stub, stub)['eddy.topic.deleteRecords'](target as never);
  return deleted;
}

describe('Delete Messages', () => {
  afterEach(resetUser);

  it('empties every partition after one confirmation', async () => {
    const expected = partitions.map((partition) => ({ ...partition, offset: 5 }));
    assert.deepEqual(await deleteMessages('Delete All'), expected);
    assert.deepEqual(user.messages.slice(1), ['status: Deleted the messages from orders.']);
    assert.match(user.messages.join(), /6 messages of orders\?/);
  });

  it('names a partition without a leader', async () => {
    await deleteMessages('Delete All', undefined, partitions.slice(1));
    assert.match(user.messages.join(), /warning: Completed only for orders-1. Not completed for orders-0/);
  });

  it('does not offer other partitions if the clicked one has no leader', async () => {
    assert.deepEqual(await deleteMessages('Delete', 0, partitions.slice(1)), []);
    assert.match(user.messages.join(), /^warning: Not completed for orders-0/);
  });

  it('explains a compacted topic instead of prompting', async () => {
    assert.deepEqual(await deleteMessages('Delete All', undefined, partitions, 'compact'), []);
    assert.match(user.messages.join(), /^warning: Kafka does not delete messages from the compacted topic/);
  });

  it('deletes nothing if the user cancels', async () => {
    assert.deepEqual(await deleteMessages(undefined), []);
  });
});

describe('Copy as Terraform', () => {
  afterEach(resetUser);

  async function copyWithoutConfigs(topics: readonly object[]): Promise<void> {
    const errors = new Map([['orders', new Error('The reason.')]]);
    const service = {
      metadata: async () => ({ topics }),
      admin: { describeTopicConfigs: async () => ({ values: new Map(), errors }) },
    };
    const target = { service, topic: 'orders', l10n: createFormattingLocalizer(englishLocalizer, 'en') };
    await topicActions(stub, stub, stub, stub)['eddy.topic.copyAsTerraform'](target as never);
  }

  it('warns if the copy lacks the configs', async () => {
    await copyWithoutConfigs([{ name: 'orders', partitions: [{ replicas: [1, 2] }] }]);
    assert.match(await env.clipboard.readText(), /replication_factor += 2/);
    assert.match(user.messages.join(), /warning: The copy omits the configs of orders, .* The reason\./);
  });

  it('fails if the topic was deleted', async () => {
    await assert.rejects(copyWithoutConfigs([]), /The reason\./);
  });
});
