/**
 * The source of `dist/extension.cjs`. It loads the bundle of `extension.ts` with the code cache, because
 * compiling that bundle takes most of the activation time.
 */
import { join } from 'node:path';
import { loadWithCodeCache } from './base/process/codeCache.ts';
import type * as Extension from './extension.ts';

const bundle = loadWithCodeCache<typeof Extension>(join(__dirname, 'extensionMain.cjs'), 'extension');

export const activate: typeof Extension.activate = async (context) => {
  await bundle.exports.activate(context);
  setImmediate(bundle.saveCache);
};

export const { deactivate } = bundle.exports;
