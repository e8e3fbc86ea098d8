/** The checkouts that a benchmark of the VSIX compares. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { prepareExtensions } from '../e2e/extensions.ts';
import { options, rejectOptions } from './options.ts';

/** Returns this checkout, followed by those in the arguments. */
export function listCheckouts(): readonly string[] {
  const checkouts = [
    join(import.meta.dirname, '..', '..'),
    ...options.positionals.map((path) => resolve(path)),
  ];
  const unbuilt = checkouts.find((checkout) => !existsSync(join(checkout, 'dist', 'webview.js')));
  if (unbuilt !== undefined) rejectOptions(`${unbuilt} is not a built checkout. Run npm run build there.`);
  return checkouts;
}

/** Installs the checkout's VSIX for the workbenches that open next. Returns the folder of their extensions. */
export async function installCheckout(checkout: string): Promise<string> {
  const extensions = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
  process.once('exit', () => rmSync(extensions, { recursive: true, force: true }));
  const { packageExtension } = await import(join(checkout, 'scripts', 'package.ts'));
  await prepareExtensions(extensions, await packageExtension(extensions));
  process.env.EDDY_TEST_EXTENSIONS = extensions;
  return extensions;
}
