/** Tests how the Publish form learns that its registry responds again. */
import assert from 'node:assert/strict';
import { RegistryError, type RegistryFailure } from '../../../../../src/client/schemas/registryService.ts';
import { AdvisorEncoders } from '../../../../../src/views/dashboard/publish/advisorEncoders.ts';
import { listedRegistry } from '../../../client/schemas/listedRegistry.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { formSchemas } from './formSchemas.ts';

describe('AdvisorEncoders during a registry failure', () => {
  async function setup(failure: RegistryFailure) {
    const state = { isFailing: true, nowMs: 0, requestCount: 0, changeCount: 0 };
    const registry: typeof listedRegistry = {
      ...listedRegistry,
      async version(...args) {
        state.requestCount++;
        if (state.isFailing) throw new RegistryError(failure, 'It failed.');
        return await listedRegistry.version(...args);
      },
    };
    const frame = { connection: { ...new FakeCluster().connection, registry }, now: () => state.nowMs };
    const encoders = new AdvisorEncoders(frame as never, { formSchemas: formSchemas(registry) });
    assert.ok(await encoders.hasRegistryFailure('orders', 'value'));
    const pollAfter = async (elapsedMs: number): Promise<void> => {
      state.nowMs += elapsedMs;
      await encoders.poll(async () => void state.changeCount++);
    };
    await pollAfter(0);
    return { state, pollAfter };
  }

  it('reports the end of an outage once, and does not send a request for each poll', async () => {
    const { state, pollAfter } = await setup('unreachable');
    const { requestCount } = state;
    await pollAfter(1_000);
    assert.deepEqual([state.requestCount, state.changeCount], [requestCount, 0]);
    state.isFailing = false;
    await pollAfter(60_000);
    await pollAfter(60_000);
    assert.equal(state.changeCount, 1);
  });

  it('does not repeat a rejected login', async () => {
    const { state, pollAfter } = await setup('unauthorized');
    const { requestCount } = state;
    await pollAfter(60_000);
    assert.deepEqual([state.requestCount, state.changeCount], [requestCount, 0]);
  });
});
