/** Tests the pickers and the text input of the dashboard's host, with a fake of `vscode`. */
import assert from 'node:assert/strict';
import { setImmediate as settle } from 'node:timers/promises';
import { createDeferred } from '../../deferred.ts';
import { EventEmitter, type PickItem, window, withStubs } from '../fakeVscode.ts';

const { input, loadForPrompt, pick, pickMany } = await import('../../../../src/editor/common/quickInputs.ts');

/** Replaces the next quick pick or input box with one that the test controls. */
function fakeQuickInput() {
  const [accepted, back] = [new EventEmitter<void>(), new EventEmitter<void>()];
  const hidden = new EventEmitter<void>();
  const changed = new EventEmitter<string>();
  const fake = withStubs({
    value: '',
    items: [] as readonly PickItem[],
    selectedItems: [] as readonly PickItem[],
    validationMessage: undefined as unknown,
    ignoreFocusOut: false,
    isDisposed: false,
    disposed: createDeferred(),
    onDidAccept: accepted.event,
    onDidChangeValue: changed.event,
    onDidTriggerButton: back.event,
    onDidHide: hidden.event,
    escape: () => hidden.fire(),
    goBack: () => back.fire(),
    dispose(): void {
      fake.isDisposed = true;
      fake.disposed.resolve();
    },
    type(text: string): void {
      fake.value = text;
      changed.fire(text);
    },
    async accept(label?: string): Promise<void> {
      fake.selectedItems = fake.items.filter((item) => item.label === label);
      accepted.fire();
      await settle();
    },
  });
  Object.assign(window, { createQuickPick: () => fake, createInputBox: () => fake });
  return fake;
}

describe('quick inputs', () => {
  const { createQuickPick, createInputBox } = window;
  afterEach(() => void Object.assign(window, { createQuickPick, createInputBox }));

  for (const prompt of [pick, pickMany]) {
    it(`${prompt.name} ignores a loss of focus, and lets the next prompt replace it`, async () => {
      const picker = fakeQuickInput();
      const result = prompt([{ label: 'a', value: 1 }], {});
      assert.equal(picker.ignoreFocusOut, true);
      void picker.accept('a');
      await result;
      assert.equal(picker.isDisposed, false);
      await picker.disposed.promise;
    });
  }

  it('closes a prompt immediately if the user continues in a text editor', async () => {
    const picker = fakeQuickInput();
    const result = pick([{ label: 'a', value: 1 }], { returnsToEditor: true });
    void picker.accept('a');
    assert.equal(await result, 1);
    assert.equal(picker.isDisposed, true);
  });

  it('keeps the text that is typed during a load, and ignores an early Enter', async () => {
    const picker = fakeQuickInput();
    const load = createDeferred();
    const itemsForText = (text: string) => [{ label: text, value: text }];
    const result = loadForPrompt(load.promise).then(() =>
      pick([{ label: 'loans', value: 'loans' }], { itemsForText }),
    );
    picker.type('lo');
    await picker.accept();
    load.resolve();
    await settle();
    assert.deepEqual([picker.value, picker.items.map(({ label }) => label)], ['lo', ['loans', 'lo']]);
    await picker.accept('loans');
    assert.equal(await result, 'loans');
  });

  it('replaces the selection of an input with the text that is typed during a load', async () => {
    fakeQuickInput().type('paid');
    await loadForPrompt(settle());
    const box = fakeQuickInput();
    const result = input({ value: 'a.<b>.v1', selection: { start: 2, end: 5 } });
    await box.accept();
    assert.equal(await result, 'a.paid.v1');
  });

  it('closes the picker of a load that fails', async () => {
    const picker = fakeQuickInput();
    await assert.rejects(loadForPrompt(Promise.reject(new Error('Offline'))), /Offline/);
    await picker.disposed.promise;
  });

  it('stops waiting for a load after Escape', async () => {
    const picker = fakeQuickInput();
    const result = loadForPrompt(createDeferred().promise);
    picker.escape();
    assert.equal(await result, undefined);
    await picker.disposed.promise;
  });

  it('numbers the steps only if there are several', async () => {
    const counters: string[] = [];
    for (const total of [1, 2]) {
      const box = Object.assign(fakeQuickInput(), { step: 0, totalSteps: 0 });
      const result = input({ prompt: 'Name', step: { number: 1, total, onBack: () => {} } });
      counters.push(`${box.step}/${box.totalSteps}`);
      await box.accept();
      await result;
    }
    assert.deepEqual(counters, ['0/0', '1/2']);
  });

  it('lists late and typed items last, and does not accept an item without a value', async () => {
    const picker = fakeQuickInput();
    const result = pick<string | null>([{ icon: 'warning', label: 'note', value: undefined }], {
      moreEntries: Promise.resolve([{ label: 'late', value: null }]),
      itemsForText: (text) => [{ label: text, value: text }],
    });
    picker.type(' typed ');
    await picker.accept('$(warning) note');
    assert.deepEqual(
      picker.items.map(({ label }) => label),
      ['$(warning) note', 'late', 'typed'],
    );
    await picker.accept('late');
    assert.equal(await result, null);
  });

  it('accepts the typed text before its item is shown, but not an unseen suggestion', async () => {
    const picker = fakeQuickInput();
    const result = pick([], { itemsForText: (text) => [{ label: text.toLowerCase(), value: text }] });
    picker.type('Orders');
    await picker.accept();
    picker.type('audit');
    await picker.accept();
    assert.equal(await result, 'audit');
  });

  it('hides the label of a fallback from sorting, unless it is a listed name that is typed in full', async () => {
    const picker = fakeQuickInput();
    const result = pick(
      [
        { label: 'old-orders', value: 1 },
        { label: 'orders', isFallback: true, value: 2 },
      ],
      {},
    );
    const labels = ['order', '', 'orders'].map((text) => {
      picker.type(text);
      return picker.items.map(({ label }) => label.trim()).join();
    });
    assert.deepEqual(labels, ['old-orders,$(add)', 'old-orders,orders', 'old-orders,orders']);
    await picker.accept('orders');
    assert.equal(await result, 2);
  });

  it('moves a leading fallback to the end only while the user searches', async () => {
    const picker = fakeQuickInput();
    const result = pick(
      [
        { label: 'Save', isFallback: true, value: 1 },
        { label: 'Savings', value: 2 },
      ],
      {},
    );
    assert.equal(picker.items[0]?.label, 'Save');
    picker.type('sav');
    assert.equal(picker.items[0]?.label, 'Savings');
    picker.goBack();
    await result;
  });

  it('shows a listed fallback only if its hidden label contains the text', async () => {
    const picker = fakeQuickInput();
    const entries = [
      { label: 'orders-value', description: 'new subject', isFallback: true, value: 1 },
      { label: 'daily-News-value', description: 'new subject', isFallback: true, value: 2 },
      { label: 'Browse', isFallback: true, alwaysShow: true, value: 3 },
    ];
    const result = pick(entries, {});
    picker.type('NEWS');
    assert.deepEqual(
      picker.items.map((item) => 'alwaysShow' in item && item.alwaysShow),
      [false, true, false],
    );
    picker.goBack();
    await result;
  });

  it('does not accept the checked items while the text matches nothing', async () => {
    const picker = fakeQuickInput();
    const result = pickMany(
      [
        { label: 'orders', value: 1, isSelected: true },
        { label: 'pots', value: 2 },
      ],
      {},
    );
    picker.type('ordrs');
    await picker.accept('orders');
    assert.equal(picker.value, '');
    picker.type('POT');
    await picker.accept('pots');
    assert.deepEqual(await result, [2]);
  });

  it('does not accept an empty selection if one is required', async () => {
    const picker = fakeQuickInput();
    const result = pickMany([{ label: 'a', value: 1 }], { isRequired: true });
    await picker.accept();
    await picker.accept('a');
    assert.deepEqual(await result, [1]);
  });

  it('previews every change of an input', async () => {
    const box = fakeQuickInput();
    const previews: string[] = [];
    const result = input({ title: 'Filter', prompt: 'Name', preview: (text) => void previews.push(text) });
    box.type('a');
    box.type('ab');
    await box.accept();
    assert.equal(await result, 'ab');
    assert.deepEqual(previews, ['a', 'ab']);
  });

  it('keeps an input open until both validations pass', async () => {
    const box = fakeQuickInput();
    const result = input({
      validate: (text) => (text === '' ? { severity: 'error', message: 'Empty.' } : undefined),
      validateOnAccept: async (text) => (text === 'taken' ? 'Taken.' : undefined),
    });
    await box.accept();
    box.type('taken');
    await settle();
    await box.accept();
    assert.deepEqual([box.isDisposed, box.validationMessage], [false, 'Taken.']);
    box.type('free');
    await box.accept();
    assert.equal(await result, 'free');
  });

  it('reports Back before it cancels the prompt', async () => {
    const box = fakeQuickInput();
    const events: string[] = [];
    const result = input({ step: { number: 2, total: 3, onBack: () => events.push('back') } });
    box.goBack();
    assert.deepEqual([await result, events], [undefined, ['back']]);
  });
});
