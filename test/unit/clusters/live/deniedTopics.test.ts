import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { DeniedTopics } from '../../../../src/clusters/live/deniedTopics.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('DeniedTopics', () => {
  const clock = useFakeClock();

  function setUp() {
    const listDeniedTopics = mock.fn(async (_names: readonly string[]) => ['salaries']);
    const connection = { service: { admin: { listDeniedTopics } } };
    const topics = new DeniedTopics(() => connection.service);
    const listDenied = () => ['orders', 'salaries'].filter((name) => topics.has(name));
    const render = async () => {
      listDenied();
      await clock.advance(1);
      return listDenied();
    };
    return { requests: listDeniedTopics.mock, connection, topics, render };
  }

  it('checks the names of a view with one request, and reports the change once', async () => {
    const { requests, topics, render } = setUp();
    const listener = mock.fn();
    topics.onDidChange(listener);
    await render();
    mock.timers.tick(60_000);
    assert.deepEqual([await render(), requests.callCount(), listener.mock.callCount()], [['salaries'], 1, 1]);
  });

  it('retains the result after a failure, and notices a new permission', async () => {
    const { requests, render } = setUp();
    await render();
    requests.mockImplementation(() => Promise.reject(new Error('down')));
    mock.timers.tick(300_000);
    assert.deepEqual(await render(), ['salaries']);
    requests.mockImplementation(async () => []);
    mock.timers.tick(30_000);
    assert.deepEqual(await render(), []);
  });

  it('forgets the results of another cluster', async () => {
    const { connection, topics, render } = setUp();
    await render();
    connection.service = { ...connection.service };
    assert.equal(topics.has('salaries'), false);
  });
});
