/** Tests the row that replaces the schemas if the registry cannot open its port. */
import assert from 'node:assert/strict';
import { unavailablePortNode } from '../../../../src/views/sidebar/schemaItems.ts';
import { l10n } from './support.ts';

describe('unavailablePortNode', () => {
  it('shows whether the port is in use or reserved', () => {
    assert.match(JSON.stringify(unavailablePortNode(8081, undefined, l10n)), /is in use.*another program/);
    assert.match(JSON.stringify(unavailablePortNode(8081, 'reserved', l10n)), /is not available.*Hyper-V/);
  });
});
