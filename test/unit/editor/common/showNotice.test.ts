/** Tests that the point of a notification is visible without a click. */
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { window, workspace } from '../fakeVscode.ts';

const { showNotice } = await import('../../../../src/editor/common/showNotice.ts');

describe('showNotice', () => {
  const { showWarningMessage } = window;
  let shown: readonly string[];
  const selectFirstButton = async (...texts: string[]) => {
    shown = texts;
    return texts[1];
  };
  beforeEach(() => void Object.assign(window, { showWarningMessage: selectFirstButton }));
  afterEach(() => {
    Object.assign(window, { showWarningMessage });
    Object.assign(workspace, { workspaceFolders: undefined });
  });

  it('expands a long text with a button that is not an action', async () => {
    const text = 'The topic exists. '.repeat(4);
    assert.equal(await showNotice('warning', text), undefined);
    assert.deepEqual(shown, [text, 'Close']);
    assert.equal(await showNotice('warning', text, 'Open'), 'Open');
    assert.deepEqual(shown, [text, 'Open']);
  });

  it('shortens a leading path, and names its folder only if there are several', async () => {
    const folders = ['shop', 'shop-web'].map((name) => ({ name, uri: { fsPath: resolve(name) } }));
    const text = `${resolve('shop-web', 'a.csv')} is empty.`;
    Object.assign(workspace, { workspaceFolders: folders });
    await showNotice('warning', text);
    assert.deepEqual(shown, [`${join('shop-web', 'a.csv')} is empty.`]);
    Object.assign(workspace, { workspaceFolders: folders.slice(1) });
    await showNotice('warning', text);
    assert.deepEqual(shown, ['a.csv is empty.']);
  });
});
