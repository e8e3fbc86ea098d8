/** Checks that the client table in the manual matches the results of the interop tests. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { clientsPagePath, readResults, renderClientsPage } from '../interop/clients/clientTable.ts';

describe('docs/reference/clients.md', () => {
  it('contains the table that the interop tests generated', () => {
    assert.equal(readFileSync(clientsPagePath, 'utf8'), renderClientsPage(readResults()));
  });
});
