/** An accepted quick fix needs a confirmation if it makes two topics one. */
import assert from 'node:assert/strict';
import { resetUser, stub, user, withStubs, workspace } from '../fakeVscode.ts';

const { Conventions } = await import('../../../../src/editor/naming/conventions.ts');
const { renameEverywhere } = await import('../../../../src/editor/naming/renameEverywhere.ts');

describe('an accepted rename', () => {
  let conventions: InstanceType<typeof Conventions>;

  beforeEach(() => {
    resetUser();
    user.settings = { 'eddy.naming.service': 'depot' };
    conventions = new Conventions(new Map() as never);
    conventions.setSimilarTopics(new Map([['planets', 'plants']]));
    Object.assign(workspace, { workspaceFolders: [stub] });
  });
  afterEach(() => {
    resetUser();
    Object.assign(workspace, { workspaceFolders: undefined });
  });

  /** Returns true if the rename of `planets`, a probable typo of `plants`, has started. */
  async function accept(newName: string): Promise<boolean> {
    const names = withStubs({
      index: { folders: [] },
      filesIn: () => [{ uri: stub }],
      namesIn: () => ['planets', 'moons'].map((name) => ({ name, isVerbatim: true })),
      check: (_uri: unknown, { name }: { readonly name: string }) => ({
        findings: conventions.check(name, []),
      }),
    });
    let isPlanned = false;
    const liveFlow = {
      get graph() {
        isPlanned = true;
        return stub;
      },
    };
    const sources = { conventions, names, liveFlow, topics: { current: ['comets'] } };
    await renameEverywhere(sources as never, 'planets', newName, true);
    return isPlanned;
  }

  const existingNames = { 'the traffic': 'plants', 'the code': 'moons', 'the cluster': 'comets' };
  for (const [source, name] of Object.entries(existingNames)) {
    it(`waits for a confirmation if ${source} has the new name`, async () => {
      assert.equal(await accept(name), false);
      user.types = name;
      assert.equal(await accept(name), true);
    });
  }

  it('needs no confirmation for an unused name', async () => {
    assert.equal(await accept('depot.planet.event.found.v1'), true);
  });
});
