/** The manual's table of clients says what the interop tests have seen, and nothing else. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { clientsPagePath, readResults, renderClientsPage } from '../interop/clients/clientTable.ts';

describe('docs/clients.md', () => {
  it('has the table that its tests have written', () => {
    assert.equal(readFileSync(clientsPagePath, 'utf8'), renderClientsPage(readResults()));
  });
});
