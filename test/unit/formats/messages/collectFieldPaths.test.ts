/** Tests the limit on the field paths that a filter suggests. */
import assert from 'node:assert/strict';
import { collectFieldPaths } from '../../../../src/formats/messages/filter/fieldPath.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('collectFieldPaths', () => {
  it('limits the paths of a flat object, and still lists the key', () => {
    const value = Object.fromEntries(Array.from({ length: 2_000 }, (_, index) => [`field${index}`, index]));
    const paths = collectFieldPaths([record(0, { key: 'a', value })]);
    assert.deepEqual(paths.slice(199), ['value.field199', 'key']);
  });
});
