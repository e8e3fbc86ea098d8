import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';

describe('an idle Messages view', () => {
  const clock = useFakeClock();

  it('fetches less often only on a remote cluster', async () => {
    const page = new MessagesPage(clock);
    const read = mock.method(page.cluster.connection.service, 'read');
    const getWaitMs = (): number | undefined => read.mock.calls.at(-1)?.arguments[0].idleWaitMs;
    await page.createTopics('orders', 'refunds');
    await page.read('orders');
    assert.equal(getWaitMs(), undefined);
    page.makeRemote(() => assert.fail());
    await page.read('refunds');
    assert.equal(getWaitMs(), 5_000);
    await page.session.close();
  });
});
