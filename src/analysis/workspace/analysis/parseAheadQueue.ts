/** Parses the next files of a list in another thread, while this thread analyses the current one. */
import type { Excerpt } from '../../scan/code/excerpt.ts';
import type { SyntaxTree } from '../../scan/syntaxTree.ts';
import type { KeyedContext } from './crossFileIndex.ts';
import { getSkipReason } from './findNamesInFile.ts';
import type { Parser } from './grammars.ts';
import type { ProgramFile } from './sourceFile.ts';

/** With fewer files, starting a thread costs more than it saves. */
const minFiles = 100;
/**
 * The maximum total length of the queued texts. A syntax tree takes five bytes of memory per character of
 * text.
 */
const maxQueuedLength = 1_000_000;

export interface PendingTree {
  readonly text: string;
  readonly excerpt: Excerpt | undefined;
  readonly parse: () => Promise<SyntaxTree>;
}

export class ParseAheadQueue {
  readonly #upcomingFiles: Iterator<ProgramFile>;
  readonly #getContext: (file: ProgramFile) => KeyedContext;
  readonly #parser: Parser;
  readonly #backgroundParser: Parser | undefined;
  /** The queued files, in the order of the list. */
  readonly #queue = new Map<ProgramFile, PendingTree & { readonly contextKey: string }>();
  #queuedLength = 0;

  /** @param files the files in the order in which `take` will be called */
  constructor(
    files: readonly ProgramFile[],
    getContext: (file: ProgramFile) => KeyedContext,
    parser: Parser,
    backgroundParser: Parser | undefined,
  ) {
    this.#upcomingFiles = (backgroundParser === undefined || files.length < minFiles ? [] : files).values();
    this.#getContext = getContext;
    this.#parser = parser;
    this.#backgroundParser = backgroundParser;
    this.#fill();
  }

  /**
   * Removes a file from the queue and returns its tree. A file that is not queued is parsed in this thread.
   */
  take(file: ProgramFile, context: KeyedContext): PendingTree {
    const queued = this.#queue.get(file);
    if (queued === undefined) return createPendingTree(file, context, this.#parser);
    // Drop the earlier files too, because the caller skipped them.
    for (const [queuedFile, { text }] of this.#queue) {
      this.#queue.delete(queuedFile);
      this.#queuedLength -= text.length;
      if (queuedFile === file) break;
    }
    this.#fill();
    // Only the relevant parts of the file (the excerpt) were parsed. If the context has grown since the file
    // was queued, more parts may be relevant now.
    const { text, excerpt } = queued;
    const isCurrent =
      excerpt === undefined ||
      queued.contextKey === context.key ||
      file.language.excerpt(text, context)?.text === excerpt.text;
    return isCurrent ? queued : createPendingTree(file, context, this.#parser);
  }

  #fill(): void {
    while (this.#backgroundParser !== undefined && this.#queuedLength < maxQueuedLength) {
      const { value: file, done } = this.#upcomingFiles.next();
      if (done === true) return;
      const context = this.#getContext(file);
      const { text, excerpt, parse } = createPendingTree(file, context, this.#backgroundParser);
      if (getSkipReason(file.recogniser, text) !== undefined) continue;
      const tree = parse();
      // Ignore the rejection here. The caller of `take` reports it, and it does not matter if the file is
      // never taken.
      tree.catch(() => undefined);
      this.#queue.set(file, { text, excerpt, parse: () => tree, contextKey: context.key });
      this.#queuedLength += text.length;
    }
  }
}

function createPendingTree(file: ProgramFile, context: KeyedContext, parser: Parser): PendingTree {
  const text = file.readText();
  const excerpt = file.language.excerpt(text, context);
  return { text, excerpt, parse: () => parser.parse(file.language.grammar, excerpt?.text ?? text) };
}
