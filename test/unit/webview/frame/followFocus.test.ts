/** Tests when a command takes the focus from a control of the dashboard. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { followFocus } from '../../../../webview/frame/followFocus.ts';
import { view } from '../../../../webview/state/state.ts';

describe('a command after a click in the dashboard', () => {
  const blur = mock.fn();
  let page: EventTarget;
  let show: ReturnType<typeof followFocus>;

  beforeEach(() => {
    blur.mock.resetCalls();
    page = new EventTarget();
    Object.assign(globalThis, {
      window: page,
      document: { hasFocus: () => true, activeElement: { blur } },
      MutationObserver: class {
        observe(): void {}
      },
    });
    show = followFocus({} as never, []);
    page.dispatchEvent(new Event('pointerdown'));
  });

  afterEach(() => {
    for (const name of ['window', 'document', 'MutationObserver']) Reflect.deleteProperty(globalThis, name);
  });

  it('leaves the focus in the open view', () => {
    show(view.value);
    assert.equal(blur.mock.callCount(), 0);
  });

  it('takes the focus for another view', () => {
    show(view.value === 'groups' ? 'publish' : 'groups');
    assert.equal(blur.mock.callCount(), 1);
  });

  it('takes the focus if the user has left the page since', () => {
    page.dispatchEvent(new Event('blur'));
    show(view.value);
    assert.equal(blur.mock.callCount(), 1);
  });
});
