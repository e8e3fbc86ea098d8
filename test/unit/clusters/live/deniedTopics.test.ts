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
      const subscription = topics.onDidChange(listDenied);
      listDenied();
      await clock.advance(1_500);
      subscription.dispose();
      return listDenied();
    };
    return { requests: listDeniedTopics.mock, connection, topics, render };
  }

  it('checks the names of a view with one request', async () => {
    const { requests, topics, render } = setUp();
    await render();
    const listener = mock.fn();
    topics.onDidChange(listener);
    mock.timers.tick(60_000);
    assert.deepEqual([await render(), requests.callCount(), listener.mock.callCount()], [['salaries'], 1, 0]);
  });

  it('checks only the name at which the user stops typing', async () => {
    const { requests, topics } = setUp();
    let name = '';
    topics.onDidChange(() => topics.has(name));
    for (const letter of 'salaries') {
      name += letter;
      topics.has(name);
      await clock.advance(300);
    }
    await clock.advance(1_500);
    assert.deepEqual(
      requests.calls.map((call) => call.arguments[0]),
      [['salaries']],
    );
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
    assert.equal(topics.has('salaries'), undefined);
  });
});
