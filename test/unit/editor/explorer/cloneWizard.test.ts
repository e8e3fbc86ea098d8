/** Tests which target and name Clone Topic suggests, and that its last step names the target. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { presets } from '../../../../src/formats/naming/presets.ts';
import { resetUser, window, withStubs } from '../fakeVscode.ts';

const { runCloneWizard } = await import('../../../../src/editor/explorer/cloneWizard.ts');

const clusterIds = ['embedded', 'dev', 'qa'];
const createService = (name: string) => ({
  profile: { name },
  metadata: async () => ({ topics: [] }),
  offsets: async () => [],
});

interface Scenario {
  readonly topic?: string;
  readonly preset?: string;
  readonly running: readonly string[];
  readonly writable?: readonly string[];
  /** The user's choice in each list of clusters. `Enter` accepts the preselected one. */
  readonly picks: readonly string[];
}

/** Clones from `qa`, and selects Back until no pick remains. Returns a summary of each name prompt. */
async function listNamePrompts({
  topic = 'loans',
  preset = 'eddy',
  running,
  picks,
  writable = clusterIds,
}: Scenario): Promise<readonly string[]> {
  const remainingPicks = [...picks];
  const prompts: string[] = [];
  let openCount = 0;
  const createQuickPick = () => {
    let pick: string | undefined;
    return withStubs({
      value: '',
      items: [] as { label: string }[],
      activeItems: [] as unknown[],
      get selectedItems() {
        return pick === 'Enter' ? this.activeItems : this.items.filter(({ label }) => label === pick);
      },
      onDidAccept(listener: () => void): void {
        pick = remainingPicks.shift();
        assert.ok(pick !== undefined, 'The wizard shows an unexpected list.');
        queueMicrotask(listener);
      },
    });
  };
  mock.method(window, 'createQuickPick', createQuickPick);
  mock.method(window, 'createInputBox', () =>
    withStubs({
      prompt: '',
      value: '',
      step: 'none',
      [remainingPicks.length > 0 ? 'onDidTriggerButton' : 'onDidHide']: queueMicrotask,
      show(): void {
        prompts.push(`step ${this.step}: ${this.value} ${/on \w+/.exec(this.prompt)}`);
      },
    }),
  );
  const cluster = {
    id: 'qa',
    all: clusterIds.map((id) => ({ id, name: id, readOnly: !writable.includes(id) })),
    async borrow(id: string) {
      if (!running.includes(id)) return undefined;
      openCount++;
      return { service: createService(id), close: async () => openCount-- };
    },
  };
  const l10n = createFormattingLocalizer(englishLocalizer, 'en');
  const convention = { ...defaultConvention, ...presets[preset]?.keys };
  const rules = { check: (name: string) => checkTopicName(name, convention) };
  await runCloneWizard(cluster as never, { service: createService('qa') as never, topic, rules, l10n });
  assert.equal(openCount, 0);
  return prompts;
}

describe('Clone Topic from a remote cluster', () => {
  beforeEach(resetUser);
  afterEach(() => mock.restoreAll());

  it('preselects the embedded cluster while it runs', async () => {
    const prompts = await listNamePrompts({ running: ['embedded'], picks: ['Enter'] });
    assert.deepEqual(prompts, ['step 2: loans on embedded']);
  });

  it('otherwise names the remote cluster as the target', async () => {
    assert.deepEqual(await listNamePrompts({ running: [], picks: ['Enter'] }), ['step 2: loans.copy on qa']);
  });

  it('returns to the chosen cluster after Back', async () => {
    const prompts = await listNamePrompts({ running: clusterIds, picks: ['dev', 'Enter', 'qa'] });
    assert.deepEqual(prompts, ['step 2: loans on dev', 'step 2: loans on dev', 'step 2: loans.copy on qa']);
  });

  for (const [preset, topic, copy] of [
    ['eddy', 'library.loan.event.renewed.v1', 'library.loan.event.renewed_copy.v1'],
    ['kebab', 'library-loan-renewed', 'library-loan-renewed_copy'],
    ['snake', 'library_loan_renewed', 'library_loan_renewed-copy'],
  ] as const) {
    it(`suggests a name that follows the convention ${preset}`, async () => {
      const prompts = await listNamePrompts({ topic, preset, running: [], picks: ['qa'] });
      assert.deepEqual(prompts, [`step 2: ${copy} on qa`]);
    });
  }

  it('has one step without a number if only the selected cluster is writable', async () => {
    const prompts = await listNamePrompts({ running: [], writable: ['qa'], picks: [] });
    assert.deepEqual(prompts, ['step none: loans.copy on qa']);
  });
});
