/** What runs in a `ParserThread`. Only for the command line: it sets a flag of the whole process. */
import { setFlagsFromString } from 'node:v8';
import { parentPort } from 'node:worker_threads';
import { bundledGrammars } from './grammars.ts';
import type { ParseAnswer, ParseRequest } from './parserThread.ts';

const grammars = bundledGrammars();

parentPort?.on('message', async ({ id, grammar, text }: ParseRequest) => {
  // To optimize the one huge function of this grammar takes V8 half a gigabyte, and saves no time.
  if (grammar === 'kotlin') setFlagsFromString('--no-wasm-dynamic-tiering --no-wasm-tier-up');
  const result = await grammars.parse(grammar, text).catch((error: Error) => new Error(error.message));
  parentPort?.postMessage({ id, result } satisfies ParseAnswer);
});
