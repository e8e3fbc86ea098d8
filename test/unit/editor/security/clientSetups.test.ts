/** Tests which cluster is selected after Show Client Configuration is cancelled. */
import assert from 'node:assert/strict';
import { resetUser, stub } from '../fakeVscode.ts';

const { ClientSetups } = await import('../../../../src/editor/security/clientSetups.ts');

describe('ClientSetups', () => {
  afterEach(resetUser);

  /** Runs the command while a remote cluster is selected, and returns the clusters that it has selected. */
  async function cancel(
    running: object | undefined,
    started: object | undefined,
  ): Promise<readonly string[]> {
    const selections: string[] = [];
    const settings = { protocol: 'PLAINTEXT', users: [], mechanisms: [] };
    const clusters = {
      local: { connection: running, security: { settings } },
      get selected(): string {
        return selections.at(-1) ?? 'staging';
      },
      select: async (id: string) => void selections.push(id),
      ensureConnection: async () => started,
    };
    await new ClientSetups(clusters as never, stub).show();
    return selections;
  }

  it('does not leave the remote cluster while the embedded one runs', async () => {
    assert.deepEqual(await cancel({}, undefined), []);
  });

  it('returns to the remote cluster if the user does not start the embedded one', async () => {
    assert.deepEqual(await cancel(undefined, undefined), ['embedded', 'staging']);
  });

  it('returns to the remote cluster if the user starts the embedded one, and then cancels', async () => {
    assert.deepEqual(await cancel(undefined, {}), ['embedded', 'staging']);
  });
});
