import assert from 'node:assert/strict';
import { Activities } from '../../../../src/clusters/live/activities.ts';
import { StoppedActivities } from '../../../../src/clusters/live/stoppedActivities.ts';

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
});
