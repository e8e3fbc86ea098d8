/** Tests which target Clone Topic preselects, and that its last step names the target. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { resetUser, window, withStubs } from '../fakeVscode.ts';

const { runCloneWizard } = await import('../../../../src/editor/explorer/cloneWizard.ts');

const createService = (name: string) => ({
  profile: { name },
  metadata: async () => ({ topics: [] }),
  offsets: async () => [],
});

/** Accepts the preselected cluster, and returns the prompt of the next step. */
async function acceptDefaultTarget(isEmbeddedRunning: boolean): Promise<string> {
  const createQuickPick = () =>
    withStubs({
      activeItems: [] as unknown[],
      get selectedItems() {
        return this.activeItems;
      },
      onDidAccept: queueMicrotask,
    });
  Object.assign(window, { createQuickPick });
  const input = Object.assign(window.createInputBox(), { prompt: '' });
  mock.method(window, 'createInputBox', () => input);
  const embedded = { service: createService('Embedded cluster'), close: async () => {} };
  const clusters = {
    choices: { selected: 'qa', all: ['embedded', 'qa'].map((id) => ({ id, name: id, readOnly: false })) },
    borrow: async (id: string) => (id === 'embedded' && isEmbeddedRunning ? embedded : undefined),
  };
  const l10n = createFormattingLocalizer(englishLocalizer, 'en');
  await runCloneWizard(clusters as never, { service: createService('qa') as never, topic: 'loans', l10n });
  return input.prompt;
}

describe('Clone Topic from a remote cluster', () => {
  beforeEach(resetUser);
  afterEach(() => {
    mock.restoreAll();
    Reflect.deleteProperty(window, 'createQuickPick');
  });

  it('preselects the embedded cluster while it runs', async () => {
    assert.match(await acceptDefaultTarget(true), /^Name of the copy on Embedded cluster\./);
  });

  it('otherwise names the remote cluster as the target', async () => {
    assert.match(await acceptDefaultTarget(false), /^Name of the copy on qa\./);
  });
});
