import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { BrowserHost } from '../../../../src/cli/ui/browserHost.ts';
import type { BrowserUpdate, CallResult } from '../../../../src/views/dashboard/host/browserProtocol.ts';
import { longWorkMs } from '../../../../src/views/dashboard/host/progress.ts';

/** Creates a host, and the functions with which a test plays its page. */
function createPage() {
  const sent: BrowserUpdate[] = [];
  const visibility: boolean[] = [];
  const host = new BrowserHost({
    send: (message) => sent.push(JSON.parse(JSON.stringify(message))),
    language: 'en',
    zone: 'process',
    l10n: englishLocalizer,
    translations: {},
    onVisibilityChange: (isVisible) => visibility.push(isVisible),
  });
  const lastCall = () => sent.findLast((message) => message.type === 'startCall') ?? assert.fail('no call');
  return {
    host,
    sent,
    visibility,
    lastCall,
    lastChange: () => sent.findLast((message) => message.type === 'changeCall')?.change,
    async finish(result: CallResult) {
      host.receive({ type: 'callResult', id: lastCall().id, result });
      await settle();
    },
    async type(text: string, isSubmit = false) {
      host.receive({ type: 'callText', id: lastCall().id, text, isSubmit });
      await settle();
    },
  };
}

const question = { severity: 'warning', message: 'Delete?', actions: ['Delete', 'Purge'] } as const;
const files = { title: 'File', filters: { JSON: ['json'] } };

describe('the browser host', () => {
  it('handles its own valid messages, and leaves all others to the session', () => {
    const { host, sent, visibility } = createPage();
    assert.equal(host.receive({ type: 'hello' }), true);
    assert.equal(host.receive({ type: 'visibility', isVisible: false }), true);
    for (const other of [null, { type: 'retry' }, { type: 'visibility' }, { type: 'callResult', id: -1 }]) {
      assert.equal(host.receive(other), false);
    }
    assert.deepEqual(sent, [{ type: 'welcome' }]);
    assert.deepEqual(visibility, [false]);
  });

  it('responds to a ping', () => {
    const { host, sent } = createPage();
    assert.equal(host.receive({ type: 'ping' }), true);
    assert.deepEqual(sent, [{ type: 'pong' }]);
  });

  it("reads and updates the browser's stored state", async () => {
    const { host, sent } = createPage();
    host.receive({ type: 'storedState', values: { filters: ['a'] } });
    assert.deepEqual(host.state.get('filters'), ['a']);
    await host.state.update('filters', ['b']);
    assert.deepEqual(host.state.get('filters'), ['b']);
    assert.deepEqual(sent, [{ type: 'store', key: 'filters', value: ['b'] }]);
  });

  it('returns only an action that it offered', async () => {
    const { host, finish } = createPage();
    for (const [indexes, expected] of [
      [[1], 'Purge'],
      [[2], undefined],
      [[], undefined],
    ] as const) {
      const action = host.confirm(question);
      await finish({ indexes });
      assert.equal(await action, expected);
    }
  });

  it('cancels dialogs and work when the tab closes, and opens no more', async () => {
    const { host } = createPage();
    const action = host.confirm(question);
    const work = host.withProgress('Sending', async (signal) => {
      await settle();
      return signal.aborted;
    });
    host.dispose();
    assert.equal(await action, undefined);
    assert.equal(await work, true);
    assert.equal(await host.input({}), undefined);
    await assert.rejects(host.copyText('a'), /tab was closed/);
  });

  it('moves the progress from the status line to a notification if the work is long', async () => {
    const { host, sent, lastChange } = createPage();
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      await host.withProgress('Sending', async () => mock.timers.tick(longWorkMs));
    } finally {
      mock.timers.reset();
    }
    assert.partialDeepStrictEqual(sent, [{ call: { severity: 'status' } }]);
    assert.deepEqual(lastChange(), { severity: 'info' });
  });

  it('adds up the progress, and does not abort work that has finished', async () => {
    const { host, sent, lastChange } = createPage();
    const signal = await host.withProgress('Sending', async (workSignal, progress) => {
      for (const message of ['1', '2']) progress.report({ message, increment: 20 });
      return workSignal;
    });
    await settle();
    assert.deepEqual(lastChange(), { progress: { message: '2', percent: 40 } });
    assert.equal(sent.at(-1)?.type, 'endCall');
    assert.equal(signal.aborted, false);
  });

  it('picks an item, a button, a late entry or a typed item, and keeps the values out of the page', async () => {
    const { host, sent, finish } = createPage();
    const buttons = [{ icon: 'trash', tooltip: 'Delete', value: 'secret button' }];
    const cases: [CallResult, string | undefined][] = [
      [{ indexes: [1] }, 'secret item'],
      [{ indexes: [1], button: 0 }, 'secret button'],
      [{ indexes: [2] }, 'secret late'],
      [{ indexes: [0], text: ' x ' }, 'typed x'],
      [{ indexes: [0] }, undefined],
      [{ indexes: [9] }, undefined],
    ];
    for (const [result, expected] of cases) {
      const picked = host.pick([{ separator: 'Saved' }, { label: 'a', value: 'secret item', buttons }], {
        moreEntries: Promise.resolve([{ label: 'b', value: 'secret late' }]),
        itemsForText: (text) => [{ label: text, value: `typed ${text}` }],
      });
      await settle();
      await finish(result);
      assert.equal(await picked, expected);
    }
    assert.doesNotMatch(JSON.stringify(sent), /secret/);
  });

  it('distinguishes an empty selection from Back', async () => {
    const { host, finish } = createPage();
    let backCount = 0;
    const step = { number: 2, total: 3, onBack: () => backCount++ };
    const none = host.pickMany([{ label: 'a', value: 1 }], { step });
    await finish({ indexes: [] });
    const back = host.pickMany([{ label: 'a', value: 1 }], { step });
    await finish({ isBack: true });
    assert.deepEqual([await none, await back, backCount], [[], undefined, 1]);
  });

  it('keeps an input open until its text is valid, and accepts it once', async () => {
    const { host, type, lastChange } = createPage();
    const accepted: string[] = [];
    const text = host.input({
      validate: (value) => (value === '' ? { severity: 'error', message: 'Empty' } : undefined),
      async validateOnAccept(value) {
        accepted.push(value);
        return value === 'taken' ? 'Exists' : undefined;
      },
    });
    await type('', true);
    assert.deepEqual(lastChange(), { message: { severity: 'error', message: 'Empty' }, isBusy: false });
    await type('taken', true);
    assert.deepEqual(lastChange(), { message: { severity: 'error', message: 'Exists' }, isBusy: false });
    await Promise.all([type('new', true), type('new', true)]);
    assert.equal(await text, 'new');
    assert.deepEqual(accepted, ['taken', 'new']);
  });

  it('does not accept text that skips the validation', async () => {
    const { host, finish } = createPage();
    const text = host.input({ validate: () => ({ severity: 'error', message: 'No' }) });
    await finish({ text: 'a' });
    assert.equal(await text, undefined);
  });

  it('reads an upload in chunks, and rejects a file that has shrunk', async () => {
    const { host, finish, lastCall } = createPage();
    const opening = host.openFile(files);
    await finish({ text: 'a.json', sizeBytes: 2 ** 20 + 3 });
    const chunks = ((await opening) ?? assert.fail('no file')).read()[Symbol.asyncIterator]();
    const first = chunks.next();
    await finish({ text: Buffer.alloc(2 ** 20, 7).toString('base64') });
    assert.equal((await first).value[0], 7);
    const second = assert.rejects(chunks.next(), /file changed/);
    assert.deepEqual(lastCall().call, { kind: 'readFile', file: 0, from: 2 ** 20, to: 2 ** 20 + 3 });
    await finish({ text: btoa('ab') });
    await second;
  });

  it('joins small writes, and starts the download when the writer closes', async () => {
    const { host, finish, lastCall } = createPage();
    const writer = await host.saveFile({ name: 'a.csv' });
    await writer.write('a');
    await writer.write('b');
    const closing = writer.close();
    assert.deepEqual(lastCall().call, { kind: 'writeFile', file: 0, text: 'ab' });
    await finish({});
    assert.deepEqual(lastCall().call, { kind: 'download', file: 0, name: 'a.csv' });
    await finish({});
    await closing;
  });
});
