/** Tests how often request faults apply, and to which APIs. */
import assert from 'node:assert/strict';
import { clientHandlers } from '../../../../src/cluster/broker/handlers/table.ts';
import { type FaultTarget, RequestFaults } from '../../../../src/cluster/broker/requestFaults.ts';
import { faultableApis, supportsErrorFault } from '../../../../src/formats/faults/fault.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';

function request(api: string, { topic = '', group = '', clientId = '' } = {}): FaultTarget {
  return { api, clientId, hasTopic: (name) => name === topic, hasGroup: (name) => name === group };
}

describe('RequestFaults', () => {
  it('applies a fault the given number of times, or until it is cleared', () => {
    const faults = new RequestFaults(seededRandom(1));
    faults.inject({ api: 'Produce', effect: { kind: 'disconnect' }, times: 2 });
    faults.inject({ api: 'Fetch', effect: { kind: 'dropResponse' } });
    assert.equal(faults.take(request('Metadata')), undefined);
    assert.deepEqual(
      [1, 2, 3].map(() => faults.take(request('Produce'))?.effect.kind),
      ['disconnect', 'disconnect', undefined],
    );
    assert.deepEqual(
      faults.list.map(({ api }) => api),
      ['Fetch'],
    );
    faults.inject({ api: 'Fetch', effect: { kind: 'disconnect' } });
    assert.equal(
      faults.take(request('Fetch'))?.effect.kind,
      'disconnect',
      'the latest fault replaces the previous one',
    );
    faults.clear();
    assert.equal(faults.take(request('Fetch')), undefined);
  });

  it('retains faults with different scopes, and applies the newest that matches', () => {
    const faults = new RequestFaults(seededRandom(1));
    faults.inject({ api: 'OffsetCommit', effect: { kind: 'disconnect' }, group: 'billing' });
    faults.inject({ api: 'OffsetCommit', effect: { kind: 'dropResponse' }, topic: 'orders', clientId: 'a' });
    const scopes = [
      { group: 'billing', topic: 'orders' },
      { group: 'billing', topic: 'orders', clientId: 'a' },
      { clientId: 'a' },
    ];
    assert.deepEqual(
      scopes.map((scope) => faults.take(request('OffsetCommit', scope))?.effect.kind),
      ['disconnect', 'dropResponse', undefined],
    );
  });

  it('affects a percentage of the requests, and counts only those', () => {
    const faults = new RequestFaults(seededRandom(1));
    faults.inject({ api: 'Fetch', effect: { kind: 'disconnect' }, percent: 30, times: 10_000 });
    const count = Array.from({ length: 10_000 }, () => faults.take(request('Fetch'))).filter(Boolean).length;
    assert.ok(Math.abs(count - 3_000) < 150, `${count} requests were affected`);
    assert.equal(faults.list[0]?.times, 10_000 - count);
  });

  it('limits the number of faults, but still replaces one', () => {
    const faults = new RequestFaults(seededRandom(1));
    const inject = (index: number) =>
      faults.inject({ api: 'Fetch', effect: { kind: 'disconnect' }, topic: `t${index}` });
    for (let index = 0; index < 32; index++) inject(index);
    assert.throws(() => inject(32), /at most 32 faults/);
    inject(0);
    assert.equal(faults.list.length, 32);
  });

  it('covers only client APIs, and supports error faults for all except Metadata', () => {
    const clientApis = new Set([...clientHandlers.values()].map(({ api }) => api.name));
    assert.deepEqual(
      faultableApis.filter((api) => !clientApis.has(api)),
      [],
    );
    assert.deepEqual(
      faultableApis.filter((api) => !supportsErrorFault(api)),
      ['Metadata'],
    );
  });
});
