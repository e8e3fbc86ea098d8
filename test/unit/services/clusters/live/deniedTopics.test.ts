import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { DeniedTopics } from '../../../../../src/services/clusters/live/deniedTopics.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { advanceSeconds } from './liveHarness.ts';

describe('DeniedTopics', () => {
  const clock = useFakeClock();

  function setUp(names: readonly string[] = ['orders', 'salaries']) {
    const listDeniedTopics = mock.fn(async (_names: readonly string[]) => ['salaries']);
    const connection = { service: { admin: { listDeniedTopics } } };
    const topics = new DeniedTopics(() => connection.service);
    const listDenied = () => names.filter((name) => topics.has(name));
    const render = async () => {
      const subscription = topics.onDidChange(listDenied);
      listDenied();
      await advanceSeconds(1);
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

  it('reports no denial without a remote cluster', () => {
    assert.equal(new DeniedTopics(() => undefined).has('salaries'), false);
  });

  it('notifies the views of a result only if it has changed', async () => {
    const { topics, render } = setUp();
    const results: unknown[] = [];
    topics.onDidChange(() => results.push(topics.has('salaries')));
    await render();
    mock.timers.tick(300_000);
    await render();
    assert.deepEqual(results, [undefined, true]);
  });

  it('does not repeat a failed check each time that a view renders', async () => {
    const { requests, render } = setUp();
    requests.mockImplementation(() => Promise.reject(new Error('down')));
    await render();
    await render();
    assert.equal(requests.callCount(), 1);
  });

  it('checks a name although its view renders constantly', async () => {
    const { topics } = setUp();
    for (let count = 0; count < 3; count++) {
      topics.has('salaries');
      await clock.advance(400);
    }
    assert.equal(topics.has('salaries'), true);
  });

  it('delays the check again when an incomplete name reappears', async () => {
    const { requests, topics, render } = setUp(['sal']);
    topics.has('sal');
    await advanceSeconds(4);
    topics.has('sal');
    await clock.advance(1);
    assert.equal(requests.callCount(), 0);
    await render();
    assert.equal(requests.callCount(), 1);
  });

  it('lists a permitted, valid name as missing while a view of that cluster shows it', async () => {
    const { connection, topics, render } = setUp(['orders', 'salaries', 'not valid']);
    await render();
    assert.deepEqual(topics.listMissing(), ['orders']);
    mock.timers.tick(30_000);
    assert.deepEqual(topics.listMissing(), []);
    await render();
    connection.service = { ...connection.service };
    assert.deepEqual(topics.listMissing(), []);
  });

  it('checks at most 5,000 names', async () => {
    const { requests, render } = setUp(Array.from({ length: 5_001 }, (_, index) => `t${index}`));
    await render();
    assert.equal(requests.calls.flatMap((call) => call.arguments[0]).length, 5_000);
  });
});
