/** The code that runs in a `ParserThread`. */
import { parentPort } from 'node:worker_threads';
import { createBundledGrammars } from './grammars.ts';
import type { ParseRequest, ParseResponse } from './parserThread.ts';

const grammars = createBundledGrammars(true);

parentPort?.on('message', async ({ id, grammar, text }: ParseRequest) => {
  try {
    // The other thread still has the text, so it is not copied back.
    const { text: _, ...result } = await grammars.parse(grammar, text);
    parentPort?.postMessage({ id, result } satisfies ParseResponse, [result.nodes.buffer as ArrayBuffer]);
  } catch (error) {
    parentPort?.postMessage({ id, result: new Error(String(error)) } satisfies ParseResponse);
  }
});
