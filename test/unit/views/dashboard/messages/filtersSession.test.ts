import assert from 'node:assert/strict';
import type {
  DashboardRequest,
  DashboardUpdate,
} from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { FiltersSession } from '../../../../../src/views/dashboard/messages/filtersSession.ts';
import type { MessageFilter } from '../../../../../src/views/dashboard/messages/messagesProtocol.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';

const filter = (text: string): MessageFilter => ({ text, mode: 'expression', matchCase: false });

describe('FiltersSession', () => {
  it('remembers valid filters and posts the one that the user picks', async () => {
    const stored = new Map<string, unknown>();
    const posted: DashboardUpdate[] = [];
    const session = new FiltersSession({ post: (message) => void posted.push(message) } as DashboardFrame, {
      workspaceState: {
        get: (key) => stored.get(key),
        update: async (key, value) => void stored.set(key, value),
      },
      pickFilter: async (_topic, saved) => saved.all[0]?.filter,
    });
    const send = async (message: DashboardRequest): Promise<void> => await session.receive(message);
    await send({ type: 'chooseFilter', topic: 'orders', filter: filter('') });
    assert.deepEqual(posted, []);
    await send({ type: 'rememberFilter', topic: 'orders', filter: filter('offset > 5') });
    await send({ type: 'rememberFilter', topic: 'orders', filter: filter('offset >') });
    await send({ type: 'chooseFilter', topic: 'orders', filter: filter('') });
    assert.deepEqual(posted, [{ type: 'filterChosen', filter: filter('offset > 5') }]);
    assert.equal(session.receive({ type: 'chooseFilter', topic: 5 }), undefined);
  });
});
