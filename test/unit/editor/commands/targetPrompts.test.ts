/** Tests that the list of targets stays open for the next prompt, so that a webview cannot take the focus. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { resetUser, user, window } from '../fakeVscode.ts';

const { findSavedCluster, pickTopic } = await import('../../../../src/editor/commands/targets.ts');

const service = { metadata: async () => ({ topics: [{ name: 'loans' }] }) };
const prompts = {
  topic: () => pickTopic(service as never),
  cluster: async () =>
    (await findSavedCluster([{ name: 'loans', bootstrapServers: [] } as never], undefined))?.name,
};

describe('the prompt for the target of a command', () => {
  afterEach(() => {
    mock.restoreAll();
    resetUser();
  });

  it('opens before the cluster responds, so that no key reaches the text editor', async () => {
    const create = mock.method(window, 'createQuickPick');
    user.selects = 'loans';
    const topic = prompts.topic();
    const picker = create.mock.calls[0]?.result;
    assert.deepEqual([picker?.isOpen, picker?.busy], [true, true]);
    assert.deepEqual([await topic, picker?.busy, create.mock.callCount()], ['loans', false, 1]);
  });

  for (const [kind, prompt] of Object.entries(prompts)) {
    it(`is still open when the command receives the ${kind}`, async () => {
      const create = mock.method(window, 'createQuickPick');
      user.selects = 'loans';
      assert.equal(await prompt(), 'loans');
      assert.equal(create.mock.calls[0]?.result?.isOpen, true);
    });
  }
});
