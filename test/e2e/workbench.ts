/** The packaged extension in a workbench of its own, and what a person does there: commands, menus, questions. */
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Browser, FrameLocator, Locator, Page } from 'playwright-core';
import {
  type CodeServer,
  type CodeServerOptions,
  installCodeServer,
  startCodeServer,
} from '../../scripts/codeServer.ts';
import { packageExtension } from '../../scripts/package.ts';
import { openBrowser } from './browser.ts';

export const pictures = join(import.meta.dirname, '..', '..', 'test-results');

export interface Workbench {
  /** Everything this run writes is below it. */
  readonly root: string;
  readonly workspace: string;
  readonly host: CodeServer;
  readonly browser: Browser;
  readonly page: Page;
  close(): Promise<void>;
}

/** A window on a copy of sample/, with the file open; when this resolves the workbench is drawn. */
export async function openWorkbench(
  settings: Readonly<Record<string, unknown>>,
  openFile: string,
  options: Partial<Pick<CodeServerOptions, 'trustWorkspace' | 'graceSeconds'>> = {},
): Promise<Workbench> {
  const root = mkdtempSync(join(tmpdir(), 'eddy-e2e-'));
  mkdirSync(pictures, { recursive: true });
  const workspace = join(root, 'ecommerce');
  cpSync(join(import.meta.dirname, '../../scripts/sample'), workspace, { recursive: true });
  rmSync(join(workspace, '.vscode'), { recursive: true });
  installCodeServer();
  const usual = { 'workbench.colorTheme': 'Dark Modern', 'eddy.cluster.schemaRegistry.port': 0 };
  const vsix = process.env.EDDY_VSIX ?? (await packageExtension(root));
  const host = await startCodeServer({
    root,
    vsix,
    settings: { ...usual, ...settings },
    trustWorkspace: true,
    ...options,
  });
  const browser = await openBrowser();
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(60_000);
  const file = `vscode-remote://${new URL(host.url).host}${join(workspace, openFile)}`;
  const payload = encodeURIComponent(JSON.stringify([['openFile', file]]));
  await page.goto(`${host.url}/?folder=${workspace}&payload=${payload}`);
  await page.waitForSelector('.monaco-workbench', { timeout: 120_000 });
  const close = async (): Promise<void> => {
    await browser.close();
    await host.stop();
    rmSync(root, { recursive: true, force: true });
  };
  return { root, workspace, host, browser, page, close };
}

/** What is seen at the end of a test; of one that failed also what the workbench has to say. */
export async function recordEnd(bench: Workbench | undefined, test: Mocha.Test | undefined): Promise<void> {
  const name = (test?.title ?? 'unknown').replaceAll(/[^a-z0-9]+/gi, '-');
  await bench?.page.screenshot({ path: join(pictures, `${name}.png`) });
  if (test?.state === 'failed') process.stdout.write(`${bench?.host.log().slice(-2_000)}\n`);
}

export async function openEddy(page: Page): Promise<void> {
  await page
    .locator('.activitybar .action-item:has(.action-label[aria-label="Eddy"])')
    .click({ timeout: 60_000 });
}

/** The link in the welcome view that starts a cluster without topics. */
export function emptyStart(page: Page): Locator {
  return page.getByRole('button', { name: 'Start an Empty Cluster' });
}

/** By the native steps, the first of which is open already; the name follows the convention. */
export async function createTopic(page: Page, topic: string): Promise<void> {
  const input = page.locator('.quick-input-widget input[type="text"]');
  await input.fill(topic);
  // Until the name has been looked at, Enter is not taken.
  await page.locator('.quick-input-list', { hasText: 'follows the naming convention' }).waitFor();
  for (const step of [1, 2, 3, 4]) {
    await page.locator('.quick-input-widget', { hasText: `${step}/4` }).waitFor();
    await input.press('Enter');
  }
  await page.getByRole('treeitem', { name: topic }).waitFor();
}

export async function command(page: Page, title: string): Promise<void> {
  const input = page.locator('.quick-input-widget input[type="text"]');
  const entry = page.locator('.quick-input-list .monaco-list-row', { hasText: title }).first();
  // A workbench that is still being drawn closes the palette again, and one that was opened early lacks an extension's commands.
  await repeatUntil(
    async () => {
      await page.keyboard.press('Escape');
      await page.keyboard.press('F1');
      await input.fill(`>${title}`, { timeout: 2_000 });
    },
    () => entry.waitFor({ timeout: 5_000 }),
  );
  await input.press('Enter');
}

/** With its topics, which are lost: so it asks. */
export async function stopCluster(page: Page): Promise<void> {
  await command(page, 'Eddy: Stop Cluster');
  const question = page.getByRole('dialog', { name: 'Stop the Kafka cluster?' });
  await question.getByRole('button', { name: 'Stop', exact: true }).click();
  await page.getByRole('button', { name: 'The Kafka cluster is not running' }).waitFor();
}

/** From the context menu of a row. A menu that has just opened takes no clicks, so it is asked until it closes. */
export async function choose(page: Page, row: string, entry: string): Promise<void> {
  await page.getByRole('treeitem', { name: row }).click({ button: 'right' });
  const item = page.getByRole('menuitem', { name: entry });
  await item.waitFor();
  await repeatUntil(
    () => item.click({ timeout: 1_000 }),
    () => item.waitFor({ state: 'detached', timeout: 1_000 }),
  );
}

/** A menu that the tree closes, because its rows move, has done nothing. */
export async function killBroker(page: Page, id: number): Promise<void> {
  const killed = page.getByRole('treeitem', { name: new RegExp(`^Broker ${id} .*killed`) });
  await repeatUntil(
    () => choose(page, `Broker ${id} ·`, 'Kill Broker'),
    () => killed.waitFor({ timeout: 5_000 }),
  );
}

/** As `killBroker`. */
export async function startBroker(page: Page, id: number): Promise<void> {
  const killed = page.getByRole('treeitem', { name: new RegExp(`^Broker ${id} .*killed`) });
  await repeatUntil(
    () => choose(page, `Broker ${id} · killed`, 'Start Broker'),
    () => killed.waitFor({ state: 'detached', timeout: 5_000 }),
  );
}

/** Answers the question for a text that has this prompt. */
export async function type(page: Page, prompt: string, text: string): Promise<void> {
  await page.locator('.quick-input-message', { hasText: prompt }).waitFor();
  const input = page.locator('.quick-input-box input');
  await input.fill(text);
  await input.press('Enter');
}

/** Answers the question for a choice that has this placeholder, or this title. */
export async function pick(page: Page, question: string, label: string): Promise<void> {
  const asked = page.locator(`.quick-input-widget input[placeholder="${question}"]`);
  const titled = page.locator('.quick-input-title', { hasText: question });
  await asked.or(titled).first().waitFor();
  await page.locator('.quick-input-list .monaco-list-row', { hasText: label }).first().click();
}

/** Does something again until what it should lead to is there: a busy workbench misses clicks and keys. */
export async function repeatUntil(act: () => Promise<void>, seen: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await act().catch(() => {});
      await seen();
      return;
    } catch (error) {
      if (attempt === 10) throw error;
      await pause(500);
    }
  }
}

/** The panel beside the editors, and not a view of the side bar. */
export function panelOf(page: Page): FrameLocator {
  return page
    .frameLocator('iframe.webview.ready:not([src*="purpose=webviewView"])')
    .frameLocator('#active-frame');
}

/** The Learn view of the side bar. */
export function lessonsOf(page: Page): FrameLocator {
  return page.frameLocator('iframe.webview.ready[src*="purpose=webviewView"]').frameLocator('#active-frame');
}
