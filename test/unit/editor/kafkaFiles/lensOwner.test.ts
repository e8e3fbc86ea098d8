/** Tests the choice of the extension that shows the actions in `.kafka` files. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { extensions, resetUser, user } from '../fakeVscode.ts';

const { LensOwner } = await import('../../../../src/editor/kafkaFiles/lensOwner.ts');

describe('LensOwner', () => {
  beforeEach(resetUser);
  afterEach(() => {
    mock.restoreAll();
    resetUser();
  });

  async function prompt(): Promise<{ readonly isEddy: boolean; readonly stored: readonly unknown[] }> {
    const state = new Map<string, unknown>();
    const owner = new LensOwner({ get: state.get.bind(state), update: state.set.bind(state) } as never);
    await owner.prompt();
    return { isEddy: owner.isEddy, stored: [...state.values()] };
  }

  it('offers and stores no choice if the other extension is not installed', async () => {
    assert.deepEqual(await prompt(), { isEddy: true, stored: [] });
    assert.match(user.messages.join(), /^information: Eddy shows .* is not installed or is disabled\.$/);
  });

  for (const [label, isEddy, stored] of [
    ['Eddy', true, 'eddy'],
    ['Tools for Apache Kafka', false, 'other'],
  ] as const) {
    it(`stores the choice of ${label} if both are installed`, async () => {
      mock.method(extensions as { getExtension(): unknown }, 'getExtension', () => ({}));
      user.selects = label;
      assert.deepEqual(await prompt(), { isEddy, stored: [stored] });
    });
  }
});
