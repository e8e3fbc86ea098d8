/** The set-up of a browser test file: a project folder, Eddy's processes, and Chromium. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { openBrowser } from '../e2e/browser.ts';
import { captureTestEnd, screenshotDir } from '../e2e/workbench.ts';
import { builtCli, type EddyProcess, startEddy } from './eddyProcess.ts';

export interface RunningCluster {
  readonly eddy: EddyProcess;
  readonly page: Page;
  readonly client: ClusterClient;
  readonly brokers: string[];
}

interface FolderContent {
  /** True for a copy of the sample, which has two services. */
  readonly hasSample?: boolean;
  /** The texts of files, by name. */
  readonly files?: Readonly<Record<string, string>>;
}

/**
 * Must be created inside a `describe`. It ends everything that it has started after the last test. A test
 * fails if a page throws, violates its content security policy or contacts another origin.
 */
export class TestBed {
  /** The command line to run. */
  cli = builtCli;
  /** The working directory of Eddy's processes. */
  folder = '';
  #root = '';
  #browser: Browser | undefined;
  readonly #processes: EddyProcess[] = [];
  readonly #clients: ClusterClient[] = [];
  readonly #pages: Page[] = [];
  readonly #problems: string[] = [];

  constructor(content: FolderContent = {}) {
    before('create the project folder and start Chromium', () => this.#open(content));
    after('end Chromium and Eddy', () => this.#close());
    const finishTest = (test: Mocha.Test | undefined) => this.#finishTest(test);
    afterEach(async function checkPages() {
      await finishTest(this.currentTest);
    });
  }

  async start(...args: readonly string[]): Promise<EddyProcess> {
    const stateDir = join(this.#root, 'state');
    const eddy = await startEddy(args, { cli: this.cli, cwd: this.folder, stateDir });
    this.#processes.push(eddy);
    return eddy;
  }

  /** Starts three brokers with the dashboard, and opens its link. */
  async startCluster(...args: readonly string[]): Promise<RunningCluster> {
    const eddy = await this.start(
      'broker',
      '--port',
      '0',
      '--brokers',
      '3',
      '--ui',
      '--ui-port',
      '0',
      ...args,
    );
    const brokers = eddy.printed('ready').split(',');
    const client = new ClusterClient({ profile: { id: 'test', name: 'Test', bootstrapServers: brokers } });
    this.#clients.push(client);
    const page = await this.newPage();
    await page.goto(eddy.printed('ui'));
    await page.getByText('3 brokers', { exact: true }).waitFor();
    return { eddy, page, client, brokers };
  }

  /** Opens an empty tab in a new browser profile. */
  async newPage(options: BrowserContextOptions = {}): Promise<Page> {
    const browser = this.#browser ?? assert.fail('Chromium has not been started');
    const viewport = { width: 1280, height: 800 };
    const context = await browser.newContext({ viewport, colorScheme: 'dark', locale: 'en-US', ...options });
    context.setDefaultTimeout(60_000);
    context.on('page', (page) => this.#watch(page));
    return await context.newPage();
  }

  /** Returns the problems of all pages since the last call. */
  takeProblems(): readonly string[] {
    return this.#problems.splice(0);
  }

  #watch(page: Page): void {
    this.#pages.push(page);
    const checkOrigin = (url: string): void => {
      const { host } = new URL(url.replace(/^blob:/, ''));
      if (host !== new URL(page.url()).host) this.#problems.push(`request to another origin: ${url}`);
    };
    page.on('request', (request) => {
      if (page.url() !== 'about:blank') checkOrigin(request.url());
    });
    page.on('websocket', (socket) => checkOrigin(socket.url()));
    page.on('pageerror', (error) => this.#problems.push(`uncaught error: ${error.stack}`));
    page.on('console', (message) => {
      if (/Content.Security.Policy/.test(message.text())) this.#problems.push(message.text());
    });
  }

  async #open({ hasSample = false, files = {} }: FolderContent): Promise<void> {
    mkdirSync(screenshotDir, { recursive: true });
    this.#root = mkdtempSync(join(tmpdir(), 'eddy-browser-'));
    this.folder = join(this.#root, 'ecommerce');
    mkdirSync(this.folder);
    if (hasSample) cpSync(join(import.meta.dirname, '../sampleWorkspace'), this.folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.folder, name), text);
    this.#browser = await openBrowser();
  }

  async #finishTest(test: Mocha.Test | undefined): Promise<void> {
    const page = this.#pages.findLast((candidate) => !candidate.isClosed());
    const log = () => this.#processes.map((eddy) => eddy.log()).join('\n');
    await captureTestEnd(page && { page, host: { log } }, test);
    assert.deepEqual(this.takeProblems(), []);
  }

  async #close(): Promise<void> {
    await this.#browser?.close();
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all(this.#processes.map((eddy) => eddy.stop()));
    rmSync(this.#root, { recursive: true, force: true });
  }
}
