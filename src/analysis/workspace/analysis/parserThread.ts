/**
 * Parses in a worker thread, to use a second core. The thread starts with the first request and ends with its
 * parent.
 */
import { Worker } from 'node:worker_threads';
import type { GrammarName, SyntaxTree } from '../../scan/syntaxTree.ts';
import type { Parser } from './grammars.ts';

export interface ParseRequest {
  readonly id: number;
  readonly grammar: GrammarName;
  readonly text: string;
}

export interface ParseResponse {
  readonly id: number;
  readonly result: Omit<SyntaxTree, 'text'> | Error;
}

export class ParserThread implements Parser {
  readonly #file: string;
  readonly #pending = new Map<number, (result: ParseResponse['result']) => void>();
  #worker: Worker | undefined;
  #lastId = 0;

  /** @param file the bundle of `parserWorker.ts` */
  constructor(file: string) {
    this.#file = file;
  }

  parse(grammar: GrammarName, text: string): Promise<SyntaxTree> {
    this.#lastId += 1;
    const request: ParseRequest = { id: this.#lastId, grammar, text };
    this.#worker ??= this.#start();
    this.#worker.postMessage(request);
    return new Promise((resolve, reject) => {
      this.#pending.set(request.id, (result) =>
        result instanceof Error ? reject(result) : resolve({ ...result, text }),
      );
    });
  }

  #start(): Worker {
    // A small heap is enough, because the syntax trees are stored outside the heap and all other objects are
    // short-lived.
    return new Worker(this.#file, {
      resourceLimits: { maxYoungGenerationSizeMb: 4, maxOldGenerationSizeMb: 64 },
    })
      .on('message', (response: ParseResponse) => this.#settle(response))
      .on('error', (error: Error) => {
        this.#worker = undefined;
        for (const id of this.#pending.keys()) this.#settle({ id, result: error });
      });
  }

  #settle({ id, result }: ParseResponse): void {
    this.#pending.get(id)?.(result);
    this.#pending.delete(id);
  }
}
