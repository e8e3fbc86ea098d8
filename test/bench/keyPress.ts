/**
 * Measures a key press near the start of a value with 3,000 lines, until the next frame has been rendered.
 * Shift edits nothing, so its row shows the cost of the measurement and the wait for a frame.
 * Each argument is the path of another built checkout to measure.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { CDPSession, Page } from 'playwright-core';
import { openView, selectTopic } from '../browser/controls.ts';
import { builtCli, startEddy } from '../browser/eddyProcess.ts';
import { valueEditor } from '../browser/valueEditor.ts';
import { openBrowser } from '../e2e/browser.ts';
import { options } from './options.ts';
import { median, medianAndSpread, printHeading, printRow } from './resultTable.ts';

interface KeyTimes {
  readonly elapsedMs: number;
  readonly cpuMs: number;
}

const rounds = options.rounds ?? 3;
const pressCount = 15;
// No number is 0, because a digit after it would make the JSON invalid.
const fields = Array.from({ length: 2_998 }, (_, index) => [`f${index}`, index + 1]);
const value = JSON.stringify(Object.fromEntries(fields), null, 2);
const otherClis = options.positionals.map((checkout) => resolve(checkout, 'dist', 'cli.cjs'));

const folder = mkdtempSync(join(tmpdir(), 'eddy-key-press-'));
const browser = await openBrowser();
try {
  for (const cli of [builtCli, ...otherClis]) await measureCheckout(cli);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
}

async function measureCheckout(cli: string): Promise<void> {
  const args = ['broker', '--port', '0', '--ui', '--ui-port', '0', '--topic', 'orders:1'];
  const eddy = await startEddy(args, { cli, cwd: folder, stateDir: mkdtempSync(join(folder, 'state-')) });
  try {
    const page = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
    await page.goto(eddy.printed('ui'));
    await openView(page, 'Publish');
    await selectTopic(page, 'orders');
    await page.evaluate((text) => navigator.clipboard.writeText(text), value);
    printHeading(`A key press in 3,000 lines: ${cli}`);
    for (const key of ['Shift', 'Enter', '1']) {
      const times: KeyTimes[] = [];
      for (let round = 0; round < rounds; round += 1) times.push(await measureKey(page, key));
      printRow(`${key}, until the frame`, medianAndSpread(times.map(({ elapsedMs }) => elapsedMs)));
      printRow(`${key}, CPU of the main thread`, medianAndSpread(times.map(({ cpuMs }) => cpuMs)));
    }
    await page.close();
  } finally {
    await eddy.stop();
  }
}

async function measureKey(page: Page, key: string): Promise<KeyTimes> {
  await valueEditor(page).focus();
  for (const step of [
    'ControlOrMeta+a',
    'ControlOrMeta+v',
    'ControlOrMeta+Home',
    'ArrowDown',
    'End',
    'ArrowLeft',
  ])
    await page.keyboard.press(step);
  await page.getByText(`${value.length.toLocaleString('en')} B`).waitFor();
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const times: number[] = [];
  const cpuTimes: number[] = [];
  for (let press = 0; press < pressCount; press += 1) {
    const probe = await page.evaluateHandle(() => ({
      elapsedMs: new Promise<number>((finish) => {
        const onKey = ({ timeStamp }: Event): void => {
          requestAnimationFrame(() => setTimeout(() => finish(performance.now() - timeStamp)));
        };
        window.addEventListener('keydown', onKey, { capture: true, once: true });
      }),
    }));
    const cpuBeforeMs = await readCpuMs(session);
    await page.keyboard.press(key);
    times.push(await probe.evaluate(({ elapsedMs }) => elapsedMs));
    cpuTimes.push((await readCpuMs(session)) - cpuBeforeMs);
  }
  await session.detach();
  return { elapsedMs: median(times), cpuMs: median(cpuTimes) };
}

/** Unlike the elapsed time, the CPU time excludes the waits for a frame and for a free core. */
async function readCpuMs(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  const seconds = metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN;
  return seconds * 1000;
}
