/**
 * Opens the packaged extension in an isolated workbench, and provides helpers for commands, menus and
 * prompts.
 */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Browser, errors, type FrameLocator, type Locator, type Page } from 'playwright-core';
import { type CodeServer, type CodeServerOptions, startCodeServer } from '../../scripts/codeServer.ts';
import { packageExtension } from '../../scripts/package.ts';
import { quietSettings } from '../../scripts/workbenchSettings.ts';
import { openBrowser } from './browser.ts';
import { copyWithDebugger, prepareExtensions } from './extensions.ts';
import { installDefaults } from './installDefaults.ts';

export const screenshotDir = join(import.meta.dirname, '..', '..', 'test-results');

/** Settings that switch off rendering and background work that no test needs. */
const lightweightSettings = {
  ...quietSettings,
  'workbench.reduceMotion': 'on',
  'workbench.shadows': false,
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
  'remote.autoForwardPorts': false,
};

const maxAttempts = 10;

export interface WorkbenchOptions
  extends Partial<Pick<CodeServerOptions, 'trustWorkspace' | 'graceSeconds'>> {
  /** The texts of additional files in the workspace, by relative path. */
  readonly files?: Readonly<Record<string, string>>;
  /** If true, the workbench has VS Code's JavaScript debugger. */
  readonly hasDebugger?: boolean;
  /** Additional variables of the extension host, such as `HOME`. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Other defaults of settings, which Eddy does not treat as set by the user. */
  readonly defaults?: Readonly<Record<string, unknown>> | undefined;
}

export interface Workbench {
  /** The temporary folder that contains all files of this run. */
  readonly root: string;
  readonly workspace: string;
  readonly host: CodeServer;
  readonly browser: Browser;
  readonly page: Page;
  close(): Promise<void>;
}

/** Opens a window on a copy of the sample. Resolves when the editor shows `openFile`. */
export async function openWorkbench(
  settings: Readonly<Record<string, unknown>>,
  openFile: string,
  { files = {}, hasDebugger = false, environment, defaults, ...options }: WorkbenchOptions = {},
): Promise<Workbench> {
  const { root, workspace } = await createFolders(files);
  if (defaults !== undefined) await installDefaults(root, defaults);
  const defaultSettings = { 'workbench.colorTheme': 'Dark Modern', 'eddy.cluster.schemaRegistry.port': 0 };
  const prepared = process.env.EDDY_TEST_EXTENSIONS;
  const builtins = join(prepared ?? root, 'builtin');
  const host = await startCodeServer({
    root,
    builtinExtensions: hasDebugger ? copyWithDebugger(builtins, root) : builtins,
    environment: {
      NODE_COMPILE_CACHE: join(prepared ?? root, 'compile-cache'),
      EDDY_STATE_DIR: join(root, 'state'),
      ...environment,
    },
    settings: { ...lightweightSettings, ...defaultSettings, ...settings },
    trustWorkspace: true,
    ...options,
  });
  return await openWindow({ root, workspace, host, browser: await openBrowser() }, openFile);
}

/** Creates a temporary folder with the installed extension, and a copy of the sample with additional files. */
export async function createFolders(
  files: Readonly<Record<string, string>>,
): Promise<Pick<Workbench, 'root' | 'workspace'>> {
  const root = mkdtempSync(join(tmpdir(), 'eddy-e2e-'));
  mkdirSync(screenshotDir, { recursive: true });
  const workspace = join(root, 'ecommerce');
  cpSync(join(import.meta.dirname, '../sampleWorkspace'), workspace, { recursive: true });
  rmSync(join(workspace, '.vscode'), { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(workspace, name)), { recursive: true });
    writeFileSync(join(workspace, name), text);
  }
  const prepared = process.env.EDDY_TEST_EXTENSIONS;
  if (prepared === undefined) await prepareExtensions(root, await packageExtension(root));
  else cpSync(join(prepared, 'extensions'), join(root, 'extensions'), { recursive: true });
  return { root, workspace };
}

/** Loads the workspace in a new page. Resolves when the editor shows `openFile`. */
export async function openWindow(
  { root, workspace, host, browser }: Omit<Workbench, 'page' | 'close'>,
  openFile: string,
): Promise<Workbench> {
  const page = await openPage(browser);
  const file = `vscode-remote://${new URL(host.url).host}${join(workspace, openFile)}`;
  const payload = encodeURIComponent(JSON.stringify([['openFile', file]]));
  await page.goto(`${host.url}/?folder=${workspace}&payload=${payload}`);
  // The editor takes the focus when it opens, and would receive keys that are meant for the palette.
  await page.locator('.editor-instance .view-line').first().waitFor({ timeout: 120_000 });
  const close = async (): Promise<void> => {
    await browser.close();
    await host.stop();
    rmSync(root, { recursive: true, force: true });
  };
  return { root, workspace, host, browser, page, close };
}

export async function openPage(browser: Browser): Promise<Page> {
  // Otherwise the server compresses 20 MB of scripts for every page.
  const extraHTTPHeaders = { 'Accept-Encoding': 'identity' };
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, extraHTTPHeaders });
  page.setDefaultTimeout(60_000);
  // The workbench's progress bars and spinners would be redrawn 60 times a second. Without a GPU, its rounded
  // corners triple the cost of composing a frame. Webviews keep their styles.
  await page.addInitScript(() => {
    if (window !== window.top) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('*, ::before, ::after { animation: none !important; border-radius: 0 !important; }');
    document.adoptedStyleSheets = [sheet];
  });
  await page.addInitScript(extendOverdueIdleCallbacks);
  return page;
}

/**
 * Runs in the page. VS Code creates its parts, such as welcome views, in idle callbacks. If the browser grants
 * no idle time, each timeout creates only one part, and the start takes over a minute. The callback that
 * stores the layout has no timeout, and would never run.
 */
function extendOverdueIdleCallbacks(): void {
  if (window !== window.top) return;
  const sliceMs = 15;
  const defaultTimeoutMs = 3_000;
  const request = window.requestIdleCallback.bind(window);
  window.requestIdleCallback = (callback, options) =>
    request(
      (deadline) => {
        const endMs = performance.now() + sliceMs;
        const extended = { didTimeout: true, timeRemaining: () => Math.max(0, endMs - performance.now()) };
        callback(deadline.didTimeout ? extended : deadline);
      },
      { timeout: options?.timeout ?? defaultTimeoutMs },
    );
}

/** Takes a screenshot at the end of a test. If the test failed, also prints the end of the server log. */
export async function captureTestEnd(
  workbench: { readonly page: Page; readonly host: Pick<CodeServer, 'log'> } | undefined,
  test: Mocha.Test | undefined,
): Promise<void> {
  const name = (test?.title ?? 'unknown').replaceAll(/[^a-z0-9]+/gi, '-');
  // The suffix keeps a second run of the file from overwriting the picture of the failure.
  const suffix = test?.state === 'failed' ? '-failed' : '';
  await workbench?.page.screenshot({ path: join(screenshotDir, `${name}${suffix}.png`) });
  if (workbench === undefined || test?.state !== 'failed') return;
  process.stdout.write(`${workbench.host.log().slice(-2_000)}\n`);
  for (const text of await readNotificationCenter(workbench.page))
    process.stdout.write(`Notification: ${text}\n`);
}

/** A toast disappears before a test times out, so the picture of a failure does not show it. */
async function readNotificationCenter(page: Page): Promise<string[]> {
  const bell = page.locator('[id="status.notifications"] a');
  if (!(await bell.isVisible())) return [];
  await bell.dispatchEvent('click');
  const texts = await page.locator('.notifications-center .notification-list-item-message').allTextContents();
  await bell.dispatchEvent('click');
  return texts;
}

/** Opens the side bar. A click can miss, because the Testing icon appears late and moves Eddy's icon. */
export async function openEddy(page: Page): Promise<void> {
  const icon = '.activitybar .action-item:has(.action-label[aria-label^="Eddy"])';
  await page.locator(icon).waitFor({ timeout: 60_000 });
  await repeatUntil(
    page,
    () => page.locator(`${icon}:not(.checked)`).click({ timeout: 5_000 }),
    () => page.locator(`${icon}.checked`).waitFor({ timeout: 5_000 }),
  );
}

/** Makes the window tall, because a tree renders only the rows that fit into its section. */
export async function showAllRows(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 2000 });
}

/** The link in the welcome view that starts a cluster without topics. */
export function startEmptyButton(page: Page): Locator {
  return page.getByRole('button', { name: 'Start an Empty Cluster' });
}

/** Completes the Create Topic wizard, which must already be open. The name must follow the convention. */
export async function createTopic(page: Page, topic: string): Promise<void> {
  const input = page.locator('.quick-input-widget input[type="text"]');
  await page.locator('.quick-input-title', { hasText: 'Create Topic' }).waitFor();
  await input.fill(topic);
  // The wizard ignores Enter until it has validated the name.
  await page.locator('.quick-input-list', { hasText: 'follows the naming convention' }).waitFor();
  for (const step of [1, 2]) {
    await page.locator('.quick-input-widget', { hasText: `${step}/2` }).waitFor();
    await input.press('Enter');
  }
  await page.getByRole('treeitem', { name: topic }).waitFor();
}

export async function runCommand(page: Page, title: string): Promise<void> {
  const input = page.locator('.quick-input-widget input[type="text"]');
  // Users type only the first word of the category.
  const label = title.replace(/^Eddy:/, 'Eddy Kafka:');
  const entry = page.locator('.quick-input-list .monaco-list-row', { hasText: label }).first();
  // The palette closes if the workbench is still rendering, and it lacks the extension's commands if it opens
  // too early.
  await repeatUntil(
    page,
    async () => {
      await page.keyboard.press('Escape');
      await input.waitFor({ state: 'hidden', timeout: 2_000 });
      await page.keyboard.press('F1');
      await input.fill(`>${title}`, { timeout: 2_000 });
    },
    async () => {
      await entry.waitFor({ timeout: 5_000 });
      await input.press('Enter', { timeout: 5_000 });
    },
  );
}

/** Stops the cluster, which keeps its data. */
export async function stopCluster(page: Page): Promise<void> {
  await runCommand(page, 'Eddy: Stop Cluster');
  await page.getByRole('button', { name: 'The Kafka cluster is not running' }).waitFor();
}

/**
 * Runs an entry of a tree row's context menu, once. The menu is opened again if the workbench closes it
 * before that.
 */
export async function runContextMenuItem(
  page: Page,
  row: string | RegExp,
  ...path: readonly string[]
): Promise<void> {
  const treeItem = page.getByRole('treeitem', { name: row });
  await treeItem.waitFor();
  await repeatUntil(
    page,
    async () => {
      if (await page.locator('.monaco-menu').first().isVisible()) await page.keyboard.press('Escape');
      await treeItem.click({ button: 'right', timeout: 10_000 });
    },
    () => selectMenuItems(page, path),
  );
}

/** Runs an entry of a submenu in a tree row's context menu. */
export async function runSubmenuItem(page: Page, row: string, submenu: string, entry: string): Promise<void> {
  await runContextMenuItem(page, row, submenu, entry);
}

/** Runs an entry of the Kafka view's `…` menu. The path can start with a submenu. */
export async function runViewMenuItem(page: Page, ...path: readonly string[]): Promise<void> {
  await repeatUntil(
    page,
    async () => {
      if (await page.locator('.monaco-menu').first().isVisible()) await page.keyboard.press('Escape');
      const header = page.locator('.sidebar .pane-header[aria-label*="Kafka"]');
      await header.hover();
      // In VS Code 1.103, the role and the name do not find this button.
      await header.locator('.codicon-toolbar-more').click();
    },
    () => selectMenuItems(page, path),
  );
}

/** Clicks a button in the title bar of a view, which shows its buttons under the pointer. */
export async function clickViewAction(page: Page, view: string, name: string): Promise<void> {
  const header = page.locator(`.sidebar .pane-header[aria-label^="${view}"]`);
  await header.hover();
  await header.getByRole('button', { name }).click();
}

export async function selectMenuItems(page: Page, path: readonly string[]): Promise<void> {
  for (const name of path) {
    const item = page.getByRole('menuitem', { name });
    // A menu ignores clicks just after it opens, but it accepts keys.
    await item.hover({ timeout: 5_000 });
    await item.press('Enter', { timeout: 5_000 });
  }
}

/**
 * Expands a tree row. A redraw reuses the elements, so the pointer could arrive at another row. It also
 * collapses a row again whose children have not arrived yet.
 */
export async function expand(page: Page, name: string | RegExp): Promise<void> {
  const collapsed = page.getByRole('treeitem', { name, expanded: false });
  await page.getByRole('treeitem', { name }).waitFor();
  await repeatUntil(
    page,
    () => collapsed.locator('.monaco-tl-twistie').dispatchEvent('click', {}, { timeout: 5_000 }),
    () => waitForFirstChild(page.getByRole('treeitem', { name, expanded: true })),
  );
}

async function waitForFirstChild(row: Locator): Promise<void> {
  const options = { timeout: 5_000 };
  const index = Number(await row.getAttribute('data-index', options));
  const level = Number(await row.getAttribute('aria-level', options));
  await row.locator(`xpath=../*[@data-index=${index + 1} and @aria-level=${level + 1}]`).waitFor(options);
}

/** Shows the rows of the brokers, which follow the topics and start collapsed. */
export async function showBrokers(page: Page): Promise<void> {
  await showAllRows(page);
  const name = /^Brokers/;
  const isExpanded = (await page.getByRole('treeitem', { name }).getAttribute('aria-expanded')) === 'true';
  if (!isExpanded) await expand(page, name);
}

export async function killBroker(page: Page, id: number): Promise<void> {
  await showBrokers(page);
  await runContextMenuItem(page, `Broker ${id} ·`, 'Kill Broker');
  const killed = page.getByRole('treeitem', { name: new RegExp(`^Broker ${id} .*killed`) });
  await waitForMenuResult(page, `Broker ${id}`, killed);
}

export async function startBroker(page: Page, id: number): Promise<void> {
  await showBrokers(page);
  await runContextMenuItem(page, `Broker ${id} · killed`, 'Start Broker');
  const started = page.getByRole('treeitem', { name: new RegExp(`^Broker ${id} (?!.*killed)`) });
  await waitForMenuResult(page, `Broker ${id}`, started);
}

/**
 * Waits for the result of a row's command. VS Code passes no row to a command while it redraws the tree. Eddy
 * then prompts for the row, and this function selects it by its label.
 */
export async function waitForMenuResult(page: Page, label: string, result: Locator): Promise<void> {
  const title = 'Select the row for this command';
  const prompt = page.locator('.quick-input-title:visible', { hasText: title });
  await result.or(prompt).first().waitFor();
  if (await prompt.isVisible()) await pickItem(page, title, label);
  await result.waitFor();
}

/** Enters text in the input box that shows this prompt. */
export async function fillInputBox(page: Page, prompt: string, text: string): Promise<void> {
  await page.locator('.quick-input-message', { hasText: prompt }).waitFor();
  const input = page.locator('.quick-input-box input');
  await input.fill(text);
  await input.press('Enter');
}

/** Selects an item in the quick pick that has this placeholder or title. */
export async function pickItem(page: Page, prompt: string, label: string): Promise<void> {
  const byPlaceholder = page.locator(`.quick-input-widget input[placeholder="${prompt}"]`);
  const byTitle = page.locator('.quick-input-title', { hasText: prompt });
  await byPlaceholder.or(byTitle).first().waitFor();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: label }).first().click();
}

/**
 * Repeats an input until `confirm` resolves, because a busy workbench loses clicks and key presses. Only a
 * Playwright timeout causes another attempt. Any other error fails the test, and so does an error
 * notification that appears during a failed attempt.
 */
export async function repeatUntil(
  page: Page,
  act: () => Promise<void>,
  confirm: () => Promise<void>,
): Promise<void> {
  const notifications = page.locator(
    '.notification-list-item:has(.codicon-error) .notification-list-item-message',
  );
  const earlier = await notifications.allTextContents();
  for (let attempt = 1; ; attempt += 1) {
    // An input that timed out may still have had its effect.
    const actTimeout = await catchTimeout(act);
    const timeout = await catchTimeout(confirm);
    if (timeout === undefined) return;
    const added = (await notifications.allTextContents()).filter((text) => !earlier.includes(text));
    assert.deepEqual(added, [], `error notification: ${added.join('; ')}`);
    if (attempt === maxAttempts) throw actTimeout ?? timeout;
  }
}

async function catchTimeout(action: () => Promise<void>): Promise<Error | undefined> {
  try {
    await action();
    return undefined;
  } catch (error) {
    if (error instanceof errors.TimeoutError) return error;
    throw error;
  }
}

/**
 * The state that the workbench has stored in the browser for itself, the workspace and the extensions, as
 * JSON lines.
 */
export async function readStoredState(page: Page): Promise<string> {
  return await page.evaluate(async () => {
    const toPromise = <Result>(request: IDBRequest<Result>): Promise<Result> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
    const texts: string[] = [];
    for (const { name } of await indexedDB.databases()) {
      if (name?.startsWith('vscode-web-state-db') !== true) continue;
      const database = await toPromise(indexedDB.open(name));
      for (const store of database.objectStoreNames) {
        const content = database.transaction(store).objectStore(store);
        const [keys, values] = await Promise.all([
          toPromise(content.getAllKeys()),
          toPromise(content.getAll()),
        ]);
        texts.push(...keys.map((key, index) => JSON.stringify([key, values[index]])));
      }
      database.close();
    }
    return texts.join('\n');
  });
}

/** Waits for a second editor group and joins it with the first, which gives the dashboard the full width. */
export async function joinEditorGroups(page: Page): Promise<void> {
  const secondGroup = page.locator('.editor-group-container').nth(1);
  await secondGroup.locator('.tab.active').waitFor();
  // A loading dashboard receives the focus, which would close the palette.
  await dashboardFrame(page).getByRole('tab').first().waitFor();
  await runCommand(page, 'View: Join All Editor Groups');
  await secondGroup.waitFor({ state: 'detached' });
  await page.locator('.tab', { hasText: 'Eddy: Kafka' }).click();
}

/** Returns the webview in the editor area, as opposed to one in the side bar. */
export function dashboardFrame(page: Page): FrameLocator {
  return page
    .frameLocator('iframe.webview.ready:not([src*="purpose=webviewView"])')
    .frameLocator('#active-frame');
}

/** Returns the Learn view in the side bar. */
export function learnFrame(page: Page): FrameLocator {
  return page.frameLocator('iframe.webview.ready[src*="purpose=webviewView"]').frameLocator('#active-frame');
}
