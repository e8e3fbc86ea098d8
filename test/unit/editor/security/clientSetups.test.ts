/** Tests Show Client Configuration while the embedded cluster is stopped. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { resetUser, stub, user } from '../fakeVscode.ts';

const { ClientSetups } = await import('../../../../src/editor/security/clientSetups.ts');

describe('ClientSetups', () => {
  beforeEach(resetUser);

  for (const [button, count] of [
    [undefined, 0],
    ['Start Cluster', 1],
  ] as const) {
    it(`offers to start the embedded cluster, and follows the choice ${button ?? 'Cancel'}`, async () => {
      const local = {
        security: { settings: { protocol: 'PLAINTEXT', users: [], mechanisms: [] } },
        start: mock.fn(async (): Promise<void> => void Object.assign(local, { connection: { service: {} } })),
      };
      user.selects = button;
      await new ClientSetups(local as never, stub).show();
      assert.deepEqual(user.messages, ['information: The embedded cluster is not running.']);
      assert.deepEqual([local.start.mock.callCount(), user.quickPicks.length], [count, count]);
    });
  }
});
