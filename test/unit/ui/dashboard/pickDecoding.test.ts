/** Tests the Decode As quick pick, with a fake of `vscode`. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { EventEmitter, type PickItem, stub, window, withStubs } from '../fakeVscode.ts';

const { pickDecoding } = await import('../../../../src/ui/dashboard/pickDecoding.ts');

describe('pickDecoding', () => {
  afterEach(() => {
    mock.restoreAll();
    Object.assign(window, { createQuickPick: stub });
  });

  it('stays open until the next prompt ends, so that the dashboard cannot take the focus', async () => {
    const events: string[] = [];
    const accepted = new EventEmitter<void>();
    const picker = withStubs({
      items: [] as readonly PickItem[],
      selectedItems: [] as readonly PickItem[],
      onDidAccept: accepted.event,
      dispose: () => events.push('close'),
      show(): void {
        picker.selectedItems = picker.items.filter(({ label }) => label.includes('Another message type'));
        accepted.fire();
      },
    });
    Object.assign(window, { createQuickPick: () => picker });
    mock.method(window, 'showQuickPick', async () => {
      events.push('prompt');
      return 'shop.Refund';
    });
    const options = { topic: 'payments', side: 'value', messageTypes: ['shop.Payment', 'shop.Refund'] };
    assert.deepEqual(await pickDecoding(options as never), { message: 'shop.Refund' });
    assert.deepEqual(events, ['prompt', 'close']);
  });
});
