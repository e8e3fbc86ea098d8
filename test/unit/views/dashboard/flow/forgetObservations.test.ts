import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { Observation } from '../../../../../src/services/flow/memory/observation.ts';
import { forgetObservations } from '../../../../../src/views/dashboard/flow/forgetObservations.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

describe('forgetObservations', () => {
  it('shows the local date in the format of the Flow view', async () => {
    const host = new ScriptedHost();
    const pick = mock.method(host, 'pick');
    const seenAt = new Date(2026, 2, 4, 23, 59).getTime();
    const observation = { folder: '/shop/billing', kind: 'group', topic: 'orders', seenAt } as Observation;
    const services = [{ name: 'billing', root: '/shop', folder: 'billing' }];
    await forgetObservations(host, { services }, { observations: [observation], forget: async () => {} });
    assert.partialDeepStrictEqual(pick.mock.calls[0]?.arguments[0], [
      { label: 'orders → billing', description: 'last seen 2026-03-04' },
    ]);
  });

  it('forgets all arrows only after a confirmation', async () => {
    const observation = { folder: '/shop/billing', kind: 'group', topic: 'orders', seenAt: 0 } as Observation;
    const services = [{ name: 'billing', root: '/shop', folder: 'billing' }];
    const flow = { observations: [observation], forget: mock.fn(async () => {}) };
    const all = 'Forget all in this workspace';
    await forgetObservations(new ScriptedHost(all), { services }, flow);
    assert.equal(flow.forget.mock.callCount(), 0);
    await forgetObservations(new ScriptedHost(all, 'Forget'), { services }, flow);
    assert.equal(flow.forget.mock.callCount(), 1);
  });
});
