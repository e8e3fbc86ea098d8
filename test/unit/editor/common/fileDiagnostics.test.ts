/** Tests which updates of diagnostics reach VS Code. */
import assert from 'node:assert/strict';
import { languages, workspace } from '../fakeVscode.ts';

const { FileDiagnostics } = await import('../../../../src/editor/common/fileDiagnostics.ts');

describe('FileDiagnostics', () => {
  afterEach(() => {
    Reflect.deleteProperty(languages, 'createDiagnosticCollection');
    Object.assign(workspace, { textDocuments: [] });
  });

  it('updates a file only after a change of its diagnostics or its text', () => {
    const calls: string[] = [];
    const collection = { set: () => calls.push('set'), delete: () => calls.push('delete') };
    const document = { uri: 'file:///a.kafka' as never, version: 1 };
    Object.assign(languages, { createDiagnosticCollection: () => collection });
    Object.assign(workspace, { textDocuments: [document] });
    const diagnostics = new FileDiagnostics('test');
    const update = (...messages: string[]): string | undefined => {
      diagnostics.set(
        document.uri,
        messages.map((message) => ({ message }) as never),
      );
      return calls.pop();
    };
    assert.deepEqual([update(), update('a'), update('a'), update('b')], [undefined, 'set', undefined, 'set']);
    document.version++;
    assert.deepEqual([update('b'), update(), update(), update('b')], ['set', 'delete', undefined, 'set']);
  });
});
