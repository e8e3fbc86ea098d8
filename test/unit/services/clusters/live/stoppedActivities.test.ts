import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { Activities } from '../../../../../src/services/clusters/live/activities.ts';
import { StoppedActivities } from '../../../../../src/services/clusters/live/stoppedActivities.ts';

describe('StoppedActivities', () => {
  const schedule = { kind: 'schedule', topic: 'a.b', interval: 5_000 } as const;
  const stored = new Map<string, unknown>();
  const workspaceState = {
    get: <Value>(key: string) => stored.get(key) as Value | undefined,
    update: async (key: string, value: unknown) => void stored.set(key, value),
  };

  beforeEach(() => stored.clear());

  it('reports activities that a reload stopped to the next window only', () => {
    const activities = new Activities();
    const first = new StoppedActivities(activities, workspaceState);
    assert.deepEqual(first.stopped, []);
    activities.add('schedule', schedule, () => {});
    first.dispose();
    activities.remove('schedule');
    assert.deepEqual(new StoppedActivities(new Activities(), workspaceState).stopped, [schedule]);
    assert.deepEqual(new StoppedActivities(new Activities(), workspaceState).stopped, []);
  });

  it('omits activities that the user had already stopped', () => {
    const activities = new Activities();
    const first = new StoppedActivities(activities, workspaceState);
    activities.add('schedule', schedule, () => {});
    activities.remove('schedule');
    first.dispose();
    assert.deepEqual(new StoppedActivities(new Activities(), workspaceState).stopped, []);
  });

  it('writes only if the list has changed', () => {
    const activities = new Activities();
    const update = mock.fn(workspaceState.update);
    const stopped = new StoppedActivities(activities, { ...workspaceState, update });
    activities.add('schedule', schedule, () => {});
    activities.add('schedule', schedule, () => {});
    stopped.dispose();
    assert.equal(update.mock.callCount(), 1);
  });
});

describe('Activities', () => {
  it('reports each change, keeps the start order, and stops only the given activity', () => {
    const activities = new Activities();
    const lists: string[] = [];
    activities.onDidChange(() => lists.push(activities.running.map(({ id }) => id).join()));
    for (const topic of ['a', 'b', 'a'])
      activities.add(topic, { kind: 'consumer', topic }, () => activities.remove(topic));
    activities.stop('a');
    activities.stop('unknown');
    activities.remove('unknown');
    assert.deepEqual(lists, ['a', 'a,b', 'a,b', 'b']);
  });
});
