/** Tests that the editor reports a cluster file with a wrong name. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';
import { resetUser, stub, user, workspace } from '../fakeVscode.ts';

const { findProjectFile } = await import('../../../../src/editor/clusters/projectFile.ts');

describe('findProjectFile', () => {
  const directory = temporaryDirectory();
  afterEach(() => void Object.assign(workspace, { workspaceFolders: undefined }));

  it('shows one warning for a file that it ignores', () => {
    resetUser();
    Object.assign(workspace, { workspaceFolders: [{ uri: { scheme: 'file', fsPath: directory() } }] });
    mkdirSync(join(directory(), '.eddy'));
    writeFileSync(join(directory(), '.eddy', 'cluster.yaml'), '');
    assert.equal(findProjectFile(stub), undefined);
    findProjectFile(stub);
    assert.equal(user.messages.length, 1);
    assert.match(user.messages[0] ?? '', /^warning: .*cluster\.yaml is ignored/);
  });
});
