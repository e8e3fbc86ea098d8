/** Tests which open documents are checked. */
import assert from 'node:assert/strict';
import { stub, workspace } from '../fakeVscode.ts';

const { DocumentWatch } = await import('../../../../src/editor/common/documentWatch.ts');

describe('DocumentWatch', () => {
  afterEach(() => {
    Reflect.deleteProperty(workspace, 'getWorkspaceFolder');
    Object.assign(workspace, { textDocuments: [], fs: stub });
  });

  it('skips a read-only document, unless it is in a workspace folder', () => {
    const isWritable = new Map([
      ['file', true],
      ['untitled', undefined],
      ['git', false],
      ['archive', false],
    ]);
    Object.assign(workspace, {
      textDocuments: [...isWritable.keys()].map((scheme) => ({ uri: { scheme } })),
      fs: { isWritableFileSystem: (scheme: string) => isWritable.get(scheme) },
      getWorkspaceFolder: ({ scheme }: { scheme: string }) => (scheme === 'archive' ? {} : undefined),
    });
    const checked: string[] = [];
    new DocumentWatch({
      appliesTo: () => true,
      check: ({ uri }) => checked.push(uri.scheme),
      onClose: () => {},
    }).dispose();
    assert.deepEqual(checked, ['file', 'untitled', 'archive']);
  });
});
