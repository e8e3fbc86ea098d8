/** Parses a shell script. Unexpected keywords are skipped, and the end closes all blocks. */
import { ComposeError } from './projectFolder.ts';
import { type Statement, splitStatements } from './shellStatements.ts';

export type ShellNode =
  | { readonly type: 'command'; readonly words: Statement }
  | { readonly type: 'group' | 'subshell' | 'not' | 'pipeline'; readonly body: ShellBlock }
  | { readonly type: 'function'; readonly name: string; readonly body: ShellBlock }
  | {
      readonly type: 'for';
      readonly name: string;
      readonly items: Statement | undefined;
      readonly body: ShellBlock;
    }
  | { readonly type: 'while'; readonly condition: ShellBlock; readonly body: ShellBlock }
  | {
      readonly type: 'if';
      readonly condition: ShellBlock;
      readonly body: ShellBlock;
      readonly otherwise: ShellBlock;
    }
  | { readonly type: 'case'; readonly word: string; readonly branches: readonly CaseBranch[] };

/** `operator` connects a node with the previous one. */
export type ShellBlock = readonly (ShellNode & { readonly operator?: string | undefined })[];

interface CaseBranch {
  readonly patterns: Statement;
  readonly body: ShellBlock;
}

const maxNesting = 40;
const delimiters = new Set('then elif else fi do done esac } ) ;; && || | &'.split(' '));

export const createLimitError = (): ComposeError =>
  new ComposeError((l10n) => l10n.t('The script exceeds a limit.'));

/** @throws {ComposeError} if the script is nested too deeply */
export function parseScript(script: string): ShellBlock {
  return new ScriptParser(splitStatements(script)).parseBlock([], 0);
}

class ScriptParser {
  readonly #statements: readonly Statement[];
  #index = 0;

  constructor(statements: readonly Statement[]) {
    this.#statements = statements;
  }

  /** Stops before one of the given keywords. */
  parseBlock(ends: readonly string[], depth: number): ShellBlock {
    const block: ShellBlock[number][] = [];
    let operator: string | undefined;
    while (this.#isBefore(ends)) {
      if (delimiters.has(this.#peek())) [operator] = this.#next();
      else {
        block.push({ ...this.#parsePipeline(depth + 1), operator });
        operator = undefined;
      }
    }
    return block;
  }

  #parsePipeline(depth: number): ShellNode {
    const first = this.#parseNode(depth);
    const body = [first];
    while (this.#accept('|')) body.push(this.#parseNode(depth));
    if (body.length > 1) return { type: 'pipeline', body };
    return this.#accept('&') ? { type: 'subshell', body } : first;
  }

  #parseNode(depth: number): ShellNode {
    if (depth > maxNesting) throw createLimitError();
    const words = this.#next();
    const [keyword, name = ''] = words;
    switch (keyword) {
      case '!':
        return { type: 'not', body: [this.#parsePipeline(depth + 1)] };
      case '{':
        return { type: 'group', body: this.#parseThrough('}', depth) };
      case '(':
        return { type: 'subshell', body: this.#parseThrough(')', depth) };
      case 'function':
        return { type: 'function', name, body: [this.#parseNode(depth + 1)] };
      case 'if':
      case 'elif':
        return this.#parseIf(depth);
      case 'case':
        return { type: 'case', word: name, branches: this.#parseBranches(depth) };
      case 'for':
      case 'while':
      case 'until':
        return this.#parseLoop(words, depth);
      default:
        return { type: 'command', words };
    }
  }

  #parseLoop([keyword, name, ...rest]: Statement, depth: number): ShellNode {
    const condition = this.#parseThrough('do', depth);
    const body = this.#parseThrough('done', depth);
    if (keyword === 'until') return { type: 'while', condition: [{ type: 'not', body: condition }], body };
    // `for ((…))` has no name either.
    if (name === undefined) return { type: 'while', condition, body };
    return { type: 'for', name, items: rest[0] === 'in' ? rest.slice(1) : undefined, body };
  }

  #parseIf(depth: number): ShellNode {
    const condition = this.#parseThrough('then', depth);
    const body = this.parseBlock(['elif', 'else', 'fi'], depth);
    const otherwise =
      this.#peek() === 'elif' ? [this.#parseNode(depth + 1)] : this.#parseThrough('fi', depth);
    return { type: 'if', condition, body, otherwise };
  }

  #parseBranches(depth: number): readonly CaseBranch[] {
    const branches: CaseBranch[] = [];
    while (this.#isBefore(['esac'])) {
      const patterns: string[] = [];
      while (this.#isBefore([')'])) {
        const [word = ''] = this.#next();
        if (word !== '(' && word !== '|') patterns.push(word);
      }
      branches.push({ patterns, body: this.parseBlock([';;', 'esac'], depth) });
      this.#accept(';;');
    }
    this.#accept('esac');
    return branches;
  }

  #parseThrough(end: string, depth: number): ShellBlock {
    const block = this.parseBlock([end], depth);
    this.#accept(end);
    return block;
  }

  #isBefore(ends: readonly string[]): boolean {
    return this.#index < this.#statements.length && !ends.includes(this.#peek());
  }

  #accept(keyword: string): boolean {
    if (this.#peek() !== keyword) return false;
    this.#index++;
    return true;
  }

  #peek(): string {
    return this.#statements[this.#index]?.[0] ?? '';
  }

  #next(): Statement {
    return this.#statements[this.#index++] ?? [];
  }
}
