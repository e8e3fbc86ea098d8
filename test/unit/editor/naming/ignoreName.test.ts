/** Ignore Name with an invalid `.eddy/naming.json`. */
import assert from 'node:assert/strict';
import { resetUser, stub, user, withStubs, workspace } from '../fakeVscode.ts';

const { ignoreName } = await import('../../../../src/editor/naming/adopt.ts');

describe('ignoring a name', () => {
  afterEach(() => {
    Object.assign(workspace, { workspaceFolders: undefined, fs: stub });
  });

  for (const [history, lastConfig] of Object.entries({ 'never valid': undefined, 'valid before': {} }))
    it(`reports an invalid naming file that was ${history}`, async () => {
      resetUser();
      Object.assign(workspace, {
        workspaceFolders: [{ uri: { fsPath: '/shop' } }],
        fs: { readFile: async () => Buffer.from('{ "ignore": "old-*" }') },
      });
      const conventions = withStubs({ teamConfig: () => lastConfig });
      await ignoreName({ conventions } as never, 'orders', undefined);
      assert.match(user.messages.join(), /^warning: Cannot read \.eddy\/naming\.json/);
    });
});
