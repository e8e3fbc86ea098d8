/** The polling of one tab of `eddy ui`. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { openTab } from '../../../../src/cli/ui/openTab.ts';
import { DashboardSession } from '../../../../src/views/dashboard/dashboardSession.ts';
import { useFakeClock } from '../../../unit/fakeClock.ts';
import { useFolderFixture } from './folderFixture.ts';

describe('a tab of eddy ui', () => {
  const clock = useFakeClock();
  const fixture = useFolderFixture();
  afterEach(() => mock.restoreAll());

  it('is polled only while it is visible, reads its updates and is open', async () => {
    const poll = mock.method(DashboardSession.prototype, 'poll', async () => {});
    const close = mock.method(DashboardSession.prototype, 'close');
    // Without an address, the cluster counts as stopped, so it never changes.
    const opening = fixture.open(
      { id: 'terminal', name: '', bootstrapServers: [] },
      { waitsForProbe: false },
    );
    await clock.advance(1_000);
    const { cluster, project } = await opening;
    const services = { getInputs: () => ({ cluster, project }) };
    const socket = { isCongested: false, send: () => {} };
    const tab = openTab(
      socket,
      { language: 'en', translations: {}, l10n: englishLocalizer },
      'UTC',
      services,
    );
    const isPolled = async (): Promise<boolean> => {
      poll.mock.resetCalls();
      await clock.advance(1_500);
      return poll.mock.callCount() > 0;
    };
    assert.equal(await isPolled(), true);
    socket.isCongested = true;
    assert.equal(await isPolled(), false);
    socket.isCongested = false;
    assert.equal(await isPolled(), true);
    tab.receive({ type: 'visibility', isVisible: false });
    assert.equal(await isPolled(), false);
    tab.receive({ type: 'visibility', isVisible: true });
    assert.equal(await isPolled(), true);
    await tab.close();
    assert.equal(await isPolled(), false);
    assert.equal(close.mock.callCount(), 1);
  });
});
