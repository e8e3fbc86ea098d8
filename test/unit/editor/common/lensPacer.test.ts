/** Runs `LensPacer` against a model of VS Code's lens timer, beside another extension's provider. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { useFakeClock } from '../../fakeClock.ts';
import { CodeLens, EventEmitter, languages, window, workspace } from '../fakeVscode.ts';

const { LensPacer } = await import('../../../../src/editor/common/lensPacer.ts');

interface Provider {
  onDidChangeCodeLenses(listener: () => void): void;
  provideCodeLenses(document: object, token: object): Promise<CodeLens[]>;
  resolveCodeLens(lens: CodeLens): CodeLens;
}

const minDelayMs = 250;

class ModelEditor {
  readonly document = { uri: { scheme: 'file' }, isDirty: true };
  readonly visibleRanges = [{ start: { line: 0 }, end: { line: 30 } }];
  readonly displayTimes: number[] = [];
  readonly #providers: readonly Provider[];
  readonly #responseTimes: number[] = [];
  #requestTimer: NodeJS.Timeout | undefined;
  #responseTimer: NodeJS.Timeout | undefined;
  #token = { isCancellationRequested: false };
  neighbourMs = 0;
  isEnabled = true;
  events = 0;
  text = '';

  constructor(providers: readonly Provider[]) {
    this.#providers = providers;
    for (const provider of providers)
      provider.onDidChangeCodeLenses(() => {
        this.events++;
        this.restartTimer();
      });
    this.restartTimer();
  }

  restartTimer(): void {
    this.blur();
    const recent = this.#responseTimes.slice(-6);
    const averageMs = recent.reduce((sum, ms) => sum + ms / recent.length, 0);
    this.#requestTimer = setTimeout(() => void this.#request(), Math.max(minDelayMs, averageMs));
  }

  blur(): void {
    clearTimeout(this.#requestTimer);
  }

  /** Discards the lenses and the running request, as a tab switch does. */
  reopen(): void {
    this.#token.isCancellationRequested = true;
    this.text = '';
    this.restartTimer();
  }

  /** Returns the longest time without new lenses since `since`. */
  getLongestGapMs(since: number): number {
    const times = [...this.displayTimes.filter((time) => time > since), Date.now()];
    return Math.max(...times.map((time, index) => time - (times[index - 1] ?? since)));
  }

  async #request(): Promise<void> {
    if (!this.isEnabled) return;
    clearTimeout(this.#responseTimer);
    const token = { isCancellationRequested: false };
    this.#token = token;
    const responses = await Promise.all(
      this.#providers.map((provider) => provider.provideCodeLenses(this.document, token)),
    );
    if (token.isCancellationRequested) return;
    this.#responseTimer = setTimeout(() => {
      this.#responseTimes.push(this.neighbourMs);
      setTimeout(() => this.display(responses), minDelayMs);
    }, this.neighbourMs);
  }

  display(responses: readonly CodeLens[][]): void {
    this.displayTimes.push(Date.now());
    const lenses = this.#providers.flatMap((provider, index) =>
      (responses[index] ?? []).map((lens) => (lens.command ? lens : provider.resolveCodeLens(lens))),
    );
    this.text = lenses.map(({ command }) => command?.title).join();
  }
}

async function advance(durationMs: number): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 50) {
    mock.timers.tick(50);
    await nextTurn();
  }
}

describe('LensPacer', () => {
  useFakeClock();
  const changed = new EventEmitter<void>();
  const edited = new EventEmitter<object>();
  const editorsChanged = new EventEmitter<object[]>();
  let pacer: InstanceType<typeof LensPacer>;
  let providers: Provider[];
  let editor: ModelEditor;
  let title: string;
  let sourceReady: Promise<void> | undefined;
  let computations = 0;

  beforeEach(() => {
    providers = [];
    title = 'lag 0';
    sourceReady = undefined;
    Object.assign(window, { onDidChangeVisibleTextEditors: editorsChanged.event });
    Object.assign(workspace, { onDidChangeTextDocument: edited.event });
    Object.assign(languages, {
      match: () => 1,
      registerCodeLensProvider(_selector: unknown, provider: Provider) {
        providers.push(provider);
        return { dispose() {} };
      },
    });
    pacer = new LensPacer();
    const createLens = () => {
      computations++;
      return new CodeLens({ start: { line: 5 } }, { title }) as never;
    };
    pacer.add('*', {
      onDidChange: changed.event,
      async provideCodeLenses(document: object) {
        await sourceReady;
        return document === editor.document ? [createLens()] : [];
      },
    });
    pacer.add('*', { onDidChange: changed.event, provideCodeLenses: () => [] });
    editor = new ModelEditor(providers);
    Object.assign(window, { activeTextEditor: editor });
    showEditors(editor);
  });

  afterEach(() => {
    pacer.dispose();
    Object.assign(window, { activeTextEditor: undefined, visibleTextEditors: [] });
    Reflect.deleteProperty(window, 'onDidChangeVisibleTextEditors');
    Reflect.deleteProperty(workspace, 'onDidChangeTextDocument');
    for (const key of Object.keys(languages)) Reflect.deleteProperty(languages, key);
  });

  function showEditors(...visibleTextEditors: object[]): void {
    Object.assign(window, { visibleTextEditors });
    editorsChanged.fire(visibleTextEditors);
  }

  function switchTabAndReturn(): void {
    showEditors();
    editor.reopen();
    showEditors(editor);
  }

  function show(text: string): void {
    title = text;
    changed.fire();
  }

  async function moveLag(seconds: number, eachSecond?: (lag: number) => void): Promise<void> {
    for (let lag = 1; lag <= seconds; lag++) {
      show(`lag ${lag}`);
      eachSecond?.(lag);
      await advance(1_000);
    }
  }

  async function settle(): Promise<void> {
    await advance(10_000);
    editor.events = 0;
  }

  it('refreshes a number every two seconds, and is at most three seconds behind', async () => {
    await settle();
    await moveLag(20, (lag) =>
      assert.ok(lag - Number(editor.text.slice(4)) <= 3, `${editor.text} at ${lag}`),
    );
    assert.equal(editor.events, 10);
    await advance(2_000);
    assert.equal(editor.text, 'lag 20');
  });

  it('shows another text without waiting for the interval of numbers', async () => {
    await settle();
    await moveLag(1);
    show('stuck');
    await advance(700);
    assert.equal(editor.text, 'stuck');
  });

  it('observes the display of a number that is not in the last lens of its line', async () => {
    const lenses = ['10 messages', 'staging'].map(
      (text) => new CodeLens({ start: { line: 7 } }, { title: text }),
    );
    pacer.add('*', { onDidChange: changed.event, provideCodeLenses: () => lenses as never });
    const response = await providers.at(-1)?.provideCodeLenses(editor.document, {});
    assert.deepEqual(
      response?.map(({ command }) => command?.title),
      ['10 messages', undefined],
    );
  });

  it('passes no arguments to VS Code, in a response or in a resolved lens', async () => {
    const lenses = ['Publish', 'Publish 10'].map((text) => ({
      range: { start: { line: 7 } },
      command: { title: text, command: 'test.publish', arguments: [text] },
    }));
    pacer.add('*', { onDidChange: changed.event, provideCodeLenses: () => lenses as never });
    const provider = providers.at(-1);
    const [first, deferred] = (await provider?.provideCodeLenses(editor.document, {})) ?? [];
    for (const lens of [first, deferred && provider?.resolveCodeLens(deferred)])
      assert.deepEqual(Object.keys(lens?.command ?? {}), ['title', 'command']);
  });

  describe('if the editor resolves a lens of the previous response', () => {
    async function request(): Promise<CodeLens[][]> {
      return await Promise.all(providers.map((provider) => provider.provideCodeLenses(editor.document, {})));
    }

    /** VS Code then copies the previous commands of the whole line into the new lenses. */
    async function resolveLate(change: () => void): Promise<void> {
      await settle();
      const previous = await request();
      change();
      await request();
      editor.display(previous);
      await advance(5_000);
    }

    it('replaces the previous text', async () => {
      await resolveLate(() => show('stopped'));
      assert.deepEqual([editor.text, editor.events], ['stopped', 1]);
    });

    it('replaces the previous number', async () => {
      await resolveLate(() => show('lag 7'));
      assert.deepEqual([editor.text, editor.events], ['lag 7', 1]);
    });

    it('replaces the previous lens of another provider', async () => {
      let otherTitle = 'Pause';
      const provideCodeLenses = () => [new CodeLens({ start: { line: 5 } }, { title: otherTitle }) as never];
      pacer.add('*', { onDidChange: changed.event, provideCodeLenses });
      editor = new ModelEditor(providers);
      showEditors(editor);
      await resolveLate(() => {
        otherTitle = 'Resume';
        changed.fire();
      });
      assert.equal(editor.text, 'lag 0,Resume');
    });

    it('fires no event for equal lenses, as in a split editor', async () => {
      await resolveLate(() => show(title));
      assert.equal(editor.events, 0);
    });
  });

  it('leaves the request after a tab switch to the editor', async () => {
    await settle();
    switchTabAndReturn();
    await advance(3_000);
    showEditors(editor, { document: {}, visibleRanges: [] });
    await advance(3_000);
    assert.deepEqual([editor.text, editor.events], [title, 0]);
  });

  const reopenings: Record<string, () => void | Promise<void>> = {
    'a tab switch': switchTabAndReturn,
    'a split'() {
      editor.reopen();
      showEditors(editor, { ...editor });
    },
    async 'a tab switch during a request'() {
      sourceReady = new Promise((resolve) => setTimeout(resolve, 1_000));
      editor.restartTimer();
      await advance(500);
      switchTabAndReturn();
    },
    async 'a switch from an editor without lenses'() {
      editor.isEnabled = false;
      await moveLag(60);
      editor.isEnabled = true;
      switchTabAndReturn();
    },
  };
  for (const [name, reopen] of Object.entries(reopenings)) {
    it(`restores the lenses if the editor loses the focus after ${name}`, async () => {
      await settle();
      await reopen();
      editor.blur();
      await advance(3_000);
      assert.equal(editor.text, title);
    });
  }

  it('fires no event for equal lenses', async () => {
    await settle();
    show(title);
    await advance(5_000);
    assert.equal(editor.events, 0);
  });

  for (const [neighbourMs, maxGapMs] of [
    [2_500, 10_000],
    [10_000, 35_000],
  ] as const) {
    it(`lets a provider finish that starts to need ${neighbourMs} ms`, async () => {
      await settle();
      const start = Date.now();
      editor.neighbourMs = neighbourMs;
      await moveLag(120);
      assert.ok(editor.getLongestGapMs(start) <= maxGapMs, `${editor.getLongestGapMs(start)} ms`);
      await advance(2 * maxGapMs);
      assert.equal(editor.text, 'lag 120');
    });
  }

  for (const neighbourMs of [2_500, 3_500, 4_500]) {
    it(`updates every ten seconds beside a provider that needs ${neighbourMs} ms from the start`, async () => {
      const start = Date.now();
      editor.neighbourMs = neighbourMs;
      await moveLag(40);
      assert.ok(editor.getLongestGapMs(start) <= 10_000, `${editor.getLongestGapMs(start)} ms`);
    });
  }

  it('does not compute the lenses again while a number waits', async () => {
    await settle();
    await moveLag(1);
    computations = 0;
    show('lag 2');
    await advance(900);
    assert.equal(computations, 1);
  });

  it('keeps the interval of numbers for a lens outside the viewport', async () => {
    editor.visibleRanges.length = 0;
    await settle();
    await moveLag(20);
    assert.equal(editor.events, 10);
  });

  it('shows another text soon if a response is never displayed', async () => {
    editor.neighbourMs = 60_000;
    await advance(500);
    editor.neighbourMs = 0;
    show('stuck');
    await advance(2_500);
    assert.equal(editor.text, 'stuck');
  });

  it('leaves the request after an edit to the editor', async () => {
    await settle();
    edited.fire({ document: editor.document, contentChanges: [{}] });
    editor.restartTimer();
    show('stuck');
    await advance(1_000);
    assert.deepEqual([editor.text, editor.events], ['stuck', 0]);
  });

  it('lets a slow provider finish in another editor, which has no lens of Eddy', async () => {
    await settle();
    const start = Date.now();
    const other = new ModelEditor(providers);
    other.neighbourMs = 2_500;
    Object.assign(window, { visibleTextEditors: [editor, other] });
    await moveLag(60);
    for (const model of [editor, other]) assert.ok(model.getLongestGapMs(start) <= 10_000);
  });

  it('keeps refreshing while another editor requests its lenses constantly', async () => {
    const start = Date.now();
    const other = new ModelEditor(providers);
    Object.assign(window, { visibleTextEditors: [editor, other] });
    await moveLag(60, () => other.restartTimer());
    assert.ok(editor.getLongestGapMs(start) <= 10_000);
  });

  it('repeats an event that the editor lost with its focus', async () => {
    await settle();
    show('lag 27');
    await advance(200);
    editor.blur();
    await advance(3_000);
    assert.deepEqual([editor.text, editor.events], ['lag 27', 2]);
  });

  it('fires no event for a number while the user types', async () => {
    await settle();
    await moveLag(10, (lag) => {
      edited.fire({ document: editor.document, contentChanges: [{}] });
      editor.restartTimer();
      setTimeout(() => show(`lag ${lag}00`), 600);
    });
    assert.equal(editor.events, 0);
    await advance(2_000);
    assert.equal(editor.text, 'lag 1000');
  });

  it('stops firing while lenses are turned off, and continues after a request', async () => {
    editor.isEnabled = false;
    await moveLag(120);
    assert.equal(editor.events, 5);
    editor.isEnabled = true;
    editor.restartTimer();
    await moveLag(5);
    await advance(2_000);
    assert.equal(editor.text, 'lag 5');
  });
});
