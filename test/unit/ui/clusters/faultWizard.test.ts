/** Tests the Inject Fault wizard, with a fake of `vscode`. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { EventEmitter, type PickItem, stub, window, withStubs } from '../fakeVscode.ts';

const { promptForFault } = await import('../../../../src/ui/clusters/faultWizard.ts');

/** Creates a quick pick that selects the item with one of these labels. */
function createPicker(labels: readonly string[]) {
  const accepted = new EventEmitter<void>();
  const picker = withStubs({
    items: [] as readonly PickItem[],
    selectedItems: [] as readonly PickItem[],
    onDidAccept: accepted.event,
    show(): void {
      picker.selectedItems = picker.items.filter(({ label }) => labels.includes(label));
      accepted.fire();
    },
  });
  return picker;
}

describe('promptForFault', () => {
  afterEach(() => {
    mock.restoreAll();
    Object.assign(window, { createQuickPick: stub });
  });

  it('rejects an invalid topic name, and injects a fault for a topic into all brokers', async () => {
    const labels = ['Produce', 'Close the connection', 'Requests for one topic…', 'Once'];
    Object.assign(window, { createQuickPick: () => createPicker(labels) });
    const accepted = new EventEmitter<void>();
    const errors: (string | undefined)[] = [];
    const input = withStubs({
      value: '',
      validationMessage: undefined as string | undefined,
      onDidAccept: accepted.event,
      show(): void {
        for (const name of ['new orders', 'new-orders']) {
          input.value = name;
          accepted.fire();
          errors.push(input.validationMessage);
        }
      },
    });
    mock.method(window, 'createInputBox', () => input);
    assert.deepEqual(await promptForFault(1), {
      type: 'injectFaultIntoAll',
      fault: { api: 'Produce', effect: { kind: 'disconnect' }, times: 1, topic: 'new-orders' },
    });
    assert.match(errors[0] ?? '', /^Topic names cannot contain " "/);
  });
});
