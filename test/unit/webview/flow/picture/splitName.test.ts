import assert from 'node:assert/strict';
import { splitName } from '../../../../../webview/flow/picture/splitName.ts';

describe('splitName', () => {
  for (const [title, ...lines] of [
    ['breaks at the dot nearest to the middle', 'ecommerce.order.', 'event.created.v1'],
    ['prefers a dot to a hyphen', 'billing.', 'invoice-was-cancelled'],
    ['uses a hyphen if the dot saves little', 'restaurant-', 'approval.v1'],
    ['breaks camel case between words', 'customerAddress', 'WasChanged'],
    ['keeps a short name', 'order.created'],
    ['keeps a long word', 'warehousereplenishments'],
  ] as const) {
    it(title, () => assert.deepEqual(splitName(lines.join('')), lines));
  }
});
