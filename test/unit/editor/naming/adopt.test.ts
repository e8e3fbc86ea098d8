/** Adopt Naming Convention in a workspace with a misspelled topic name. */
import assert from 'node:assert/strict';
import { resetUser, stub, user, withStubs, workspace } from '../fakeVscode.ts';

const { adoptConvention } = await import('../../../../src/editor/naming/adopt.ts');
const { Conventions } = await import('../../../../src/editor/naming/conventions.ts');

describe('adopting the convention with a typo', () => {
  afterEach(() => {
    resetUser();
    Object.assign(workspace, { workspaceFolders: undefined, fs: stub });
  });

  async function adopt(choice: string): Promise<string> {
    resetUser();
    user.settings = { 'eddy.naming.service': 'depot' };
    user.selects = choice;
    const conventions = new Conventions(new Map() as never);
    conventions.setSimilarTopics(new Map([['palets', 'pallets']]));
    const uri = { fsPath: '/depot/app.js', path: '/depot/app.js' };
    const names = withStubs({
      filesIn: () => [{ uri, names: [{ name: 'palets' }, { name: 'pallets' }] }],
      check: (_uri: unknown, { name }: { readonly name: string }) => ({
        verdict: 'convention',
        findings: conventions.check(name, []),
      }),
    });
    Object.assign(workspace, {
      workspaceFolders: [{ uri: { fsPath: '/depot', path: '/depot' } }],
      fs: { readFile: async () => Buffer.from('{}') },
    });
    await adoptConvention({ names, conventions } as never, undefined);
    return user.messages.join('\n');
  }

  it('adds only the correct name to the baseline, and reports the typo', async () => {
    assert.match(
      await adopt('Keep the existing names'),
      /excluded: 1.*\nwarning: Probable typos .* 1 \(palets\)/,
    );
  });

  it('renames neither name, and reports both', async () => {
    assert.match(
      await adopt('Rename the existing names…'),
      /^warning: .* typo: palets, pallets\. Use Rename Topic.*$/,
    );
  });
});
