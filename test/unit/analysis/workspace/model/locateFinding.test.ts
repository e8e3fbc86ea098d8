/** Tests the choice of the listener or producer that a finding concerns. */

import assert from 'node:assert/strict';
import { locateFinding } from '../../../../../src/analysis/workspace/model/locateFinding.ts';
import type { ServiceLocation } from '../../../../../src/analysis/workspace/model/topicMap.ts';

const source = { path: 'A.java', line: 0 };
const listener = { ...source, name: 'orders', act: 'reads', service: 'a' } as const;
const known = (value: string) => ({ kind: 'known', value, source }) as const;
const listenerOf = (group: string) => ({ ...listener, groupId: known(group) });
const own = listenerOf('billing');
const billing = { role: 'consumer', groupId: 'billing', topic: 'orders' };
const locate = (subject: Parameters<typeof locateFinding>[0], references: readonly ServiceLocation[]) =>
  locateFinding(subject, { references, assignments: [] });

describe('locateFinding', () => {
  it("prefers the group ID, and then the service's name", () => {
    const similar = { ...listener, service: 'billing-service' };
    assert.deepEqual(locate(billing, [listenerOf('billing-retry'), similar, own]), [own]);
    assert.deepEqual(locate(billing, [listener, similar]), [similar]);
  });

  it("does not select another group's listener, even if it is the only one", () => {
    assert.deepEqual(locate(billing, [listenerOf('shipping')]), []);
  });

  it('returns all candidates if nothing distinguishes them', () => {
    const listeners = [listener, { ...listener, service: 'b' }];
    assert.deepEqual(locate(billing, listeners), listeners);
  });

  it('requires a matching group if the finding has no topic', () => {
    const subject = { ...billing, topic: undefined };
    assert.deepEqual(locate(subject, [listener]), []);
    assert.deepEqual(locate(subject, [listener, own]), [own]);
  });

  it('selects a producer by its client ID', () => {
    const other = { ...listener, act: 'writes' } as const;
    const shop = { ...other, clientId: known('shop') };
    assert.deepEqual(locate({ role: 'producer', clientId: 'shop-1' }, [other, shop]), [shop]);
  });
});
