import assert from 'node:assert/strict';
import { selectLatestState } from '../../../../webview/page/saved.ts';

describe('selectLatestState', () => {
  const earlier = { savedAtMs: 1_000, topic: 'loans' };
  const later = { savedAtMs: 2_000, topic: 'fees' };

  it("selects the page's own state after the page was hidden", () => {
    assert.equal(selectLatestState(later, earlier), later);
  });

  it("selects the host's copy if VS Code has restored an outdated state", () => {
    assert.equal(selectLatestState(earlier, later), later);
  });

  it("selects the host's copy of 0.5.0 until the page has saved again", () => {
    const hostCopy = { topic: 'fees' };
    assert.equal(selectLatestState({ topic: 'loans' }, hostCopy), hostCopy);
    assert.equal(selectLatestState(earlier, hostCopy), earlier);
  });

  it('selects the only state that exists', () => {
    const state = { topic: 'loans' };
    assert.equal(selectLatestState(state, null), state);
    assert.equal(selectLatestState(undefined, state), state);
  });
});
