/** Tests how often request faults apply, and to which APIs. */
import assert from 'node:assert/strict';
import { clientHandlers } from '../../../src/broker/handlers/table.ts';
import { faultableApis, RequestFaults, supportsErrorFault } from '../../../src/broker/requestFaults.ts';

describe('RequestFaults', () => {
  it('applies a fault the given number of times, or until it is cleared', () => {
    const faults = new RequestFaults();
    faults.inject({ api: 'Produce', effect: { kind: 'disconnect' }, times: 2 });
    faults.inject({ api: 'Fetch', effect: { kind: 'dropResponse' } });
    assert.equal(faults.take('Metadata'), undefined);
    assert.deepEqual(
      [1, 2, 3].map(() => faults.take('Produce')?.kind),
      ['disconnect', 'disconnect', undefined],
    );
    assert.deepEqual(
      faults.list.map(({ api }) => api),
      ['Fetch'],
    );
    faults.inject({ api: 'Fetch', effect: { kind: 'disconnect' } });
    assert.equal(faults.take('Fetch')?.kind, 'disconnect', 'the latest fault replaces the previous one');
    faults.clear();
    assert.equal(faults.take('Fetch'), undefined);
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
