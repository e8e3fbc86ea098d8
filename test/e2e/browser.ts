/** Finds and launches the Chromium browser that displays the workbench. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

const installedBrowserPaths = [
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];

/** Disables updates, sync and background requests, so that no traffic leaves the machine. */
const offlineArgs = [
  '--no-sandbox',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Without a GPU, plain software compositing takes a fraction of the CPU time of an emulated GPU. */
const softwareRenderingArgs = ['--disable-gpu', '--disable-software-rasterizer'];

export async function openBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  const args = [...offlineArgs, ...softwareRenderingArgs, ...extraArgs];
  return chromium.launch({ executablePath: await findBrowser(), headless: true, args });
}

/**
 * Prefers the headless shell from npm, which starts faster than a full browser. It is built for Linux on x64
 * only.
 */
export async function findBrowser(): Promise<string> {
  if (process.env.CHROME_PATH !== undefined) return process.env.CHROME_PATH;
  if (process.platform === 'linux' && process.arch === 'x64') return await findNpmBrowser();
  return installedBrowserPaths.find((path) => existsSync(path)) ?? (await findNpmBrowser());
}

async function findNpmBrowser(): Promise<string> {
  const { default: npmChromium } = await import('@sparticuz/chromium');
  return npmChromium.executablePath();
}
