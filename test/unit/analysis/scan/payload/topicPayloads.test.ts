/** Tests which uses of a topic are examined for their types, and in which order. */
import assert from 'node:assert/strict';
import { collectPayloads } from '../../../../../src/analysis/workspace/analysis/topicPayloads.ts';
import { listener, text } from '../../../formats/messages/shape/payloadFixtures.ts';

/** A path that contains "Shop" publishes. */
async function collect(paths: readonly string[], preferredPath = '') {
  const uses = paths.map((path) => ({
    name: 'orders',
    role: path.includes('Shop') ? ('writes' as const) : ('reads' as const),
    path,
    line: 1,
    serviceFolder: '.',
  }));
  const found = await collectPayloads(
    'orders',
    uses,
    { path: preferredPath, line: 1 },
    async ({ path, role }) => [listener(path, text, { role })],
  );
  return { ...found, paths: found.payloads.map(({ site }) => site.path) };
}

describe('collectPayloads', () => {
  it('returns listeners before publishers, and tests only without production code', async () => {
    assert.deepEqual((await collect(['Shop.java', 'ATest.java', 'A.java', 'A.java'])).paths, [
      'A.java',
      'Shop.java',
    ]);
    assert.deepEqual((await collect(['ATest.java'])).paths, ['ATest.java']);
  });

  it('limits the uses, but always examines the preferred one', async () => {
    const { paths, unreadCount } = await collect(
      Array.from({ length: 20 }, (_, index) => `A${index}.java`),
      'A19.java',
    );
    assert.deepEqual([paths[0], paths.length, unreadCount], ['A19.java', 12, 8]);
  });
});
