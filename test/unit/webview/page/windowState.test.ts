import assert from 'node:assert/strict';
import { readWindowState, writeWindowState } from '../../../../webview/page/windowState.ts';

describe('the copy of the page state in the window', () => {
  it('is not restored in another workspace', () => {
    writeWindowState('shop', { view: 'publish' });
    assert.deepEqual(readWindowState('shop'), { view: 'publish' });
    assert.equal(readWindowState('bank'), undefined);
  });
});
