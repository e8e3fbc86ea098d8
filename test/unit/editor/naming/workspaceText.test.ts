/** Tests that a command does not replace a file that it could not read. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { workspace } from '../fakeVscode.ts';

const { writeWorkspaceText } = await import('../../../../src/editor/naming/workspaceText.ts');

describe('writeWorkspaceText', () => {
  const { fs, textDocuments } = workspace;
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-text-'));
  });
  after(() => {
    Object.assign(workspace, { fs, textDocuments });
    rmSync(folder, { recursive: true });
  });

  it('creates a missing file, but does not replace an unreadable one', async () => {
    const writeFile = mock.fn();
    Object.assign(workspace, {
      textDocuments: [],
      fs: { readFile: () => Promise.reject(new Error('Busy')), writeFile },
    });
    const file = { fsPath: join(folder, 'cluster.json') };
    await writeWorkspaceText(file as never, '{}');
    writeFileSync(file.fsPath, '{ "port": 9094 }');
    await assert.rejects(writeWorkspaceText(file as never, '{}'), /cannot be read/);
    assert.equal(writeFile.mock.callCount(), 1);
  });
});
