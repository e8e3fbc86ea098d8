/** The parsed files of one request in TypeScript or Python, and the limit on the work for it. */
import type { CodeLocation } from '../../../../formats/messages/shape/declaredPayload.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { SourceWorkspace } from '../payloadType.ts';

const maxDepth = 100;
const maxSteps = 200_000;

export class Sources {
  readonly workspace: SourceWorkspace;
  readonly #paths = new Map<SyntaxNode, string>();
  #depth = 0;
  #steps = 0;

  constructor(workspace: SourceWorkspace) {
    this.workspace = workspace;
  }

  parse(path: string): SyntaxNode | undefined {
    const root = this.workspace.parse(path);
    if (root !== undefined) this.#paths.set(root, path);
    return root;
  }

  getPath(node: SyntaxNode): string {
    return this.#paths.get(getRoot(node)) ?? '';
  }

  locate(node: SyntaxNode): CodeLocation {
    const path = this.getPath(node);
    return { path, line: this.workspace.getLine(path, node) };
  }

  /**
   * Runs one step of a recursion. Returns undefined beyond the limits, because declarations can be cyclic.
   */
  step<T>(run: () => T): T | undefined {
    if (this.#depth >= maxDepth || ++this.#steps > maxSteps) return undefined;
    this.#depth++;
    const result = run();
    this.#depth--;
    return result;
  }
}

export function getRoot(node: SyntaxNode): SyntaxNode {
  let root = node;
  while (root.parent !== undefined) root = root.parent;
  return root;
}

/** Joins a relative path to a folder. The root folder is the empty string. */
export function joinPath(folder: string, relativePath: string): string {
  const parts: string[] = [];
  for (const part of `${folder}/${relativePath}`.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return parts.join('/');
}

/** Returns the folders that contain a file, innermost first. */
export function listFolders(path: string): readonly string[] {
  const parts = path.split('/');
  return parts.map((_, index) => parts.slice(0, parts.length - 1 - index).join('/'));
}

export function escapePattern(text: string): string {
  return text.replace(/[^\w/]/g, '\\$&');
}
