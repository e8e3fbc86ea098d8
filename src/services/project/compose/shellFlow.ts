/** Follows the control flow of a shell script. If a condition is undecided, it follows both branches. */
import type { ShellBlock, ShellNode } from './parseScript.ts';
import { matchLiteral, mergeVariables } from './shellConditions.ts';
import type { ShellVariables, Statement } from './shellStatements.ts';
import { unknownText } from './variables.ts';

/** The variables at one point of a script. Undefined if the script cannot reach that point. */
type State = ShellVariables | undefined;

/** The states after a command. An undecided command has both, and a jump has neither. */
export interface Outcome {
  readonly success?: State;
  readonly failure?: State;
}

export interface ShellScope {
  readonly depth: number;
  /** True inside a branch of an undecided condition. */
  readonly isConditional: boolean;
  /** The local variables of the current function. */
  readonly locals: Set<string>;
  /** The states in which the script has left the current function, loop or iteration. */
  readonly jumps: Readonly<Record<'return' | 'break' | 'continue', ShellVariables[]>>;
  /** The words of the earlier commands in the current pipeline. */
  readonly pipedWords: Statement;
}

interface StatementReader {
  readonly functions: Map<string, ShellBlock>;
  readStatement(words: Statement, variables: ShellVariables, scope: ShellScope): Outcome;
  expand(words: Statement, variables: ShellVariables): readonly string[];
  assign(variables: ShellVariables, name: string, value: readonly string[]): ShellVariables;
  spend(work: number, depth?: number): void;
}

type NodeOf<Type> = Extract<ShellNode, { type: Type }>;

const maxPipedWords = 100;

export const undecidedOutcome = (state: State): Outcome => ({ success: state, failure: state });

/** Returns true if the script may have skipped the current command. */
export function isConditionalScope({ isConditional, jumps }: ShellScope): boolean {
  return isConditional || Object.values(jumps).some(({ length }) => length > 0);
}

/** Returns the scope of a function or a process. */
export function createShellScope(parent?: ShellScope): ShellScope {
  return {
    depth: (parent?.depth ?? 0) + 1,
    isConditional: parent !== undefined && isConditionalScope(parent),
    locals: new Set(),
    jumps: { return: [], break: [], continue: [] },
    pipedWords: [],
  };
}

/** @param alternative the state in which the script skips the branch */
function enterBranch(scope: ShellScope, alternative: State): ShellScope {
  return alternative === undefined ? scope : { ...scope, isConditional: true };
}

export class ShellFlow {
  readonly #reader: StatementReader;

  constructor(reader: StatementReader) {
    this.#reader = reader;
  }

  /** Returns the state after a function or a script. */
  readBody(block: ShellBlock, state: State, scope: ShellScope): State {
    return this.#merge([this.#readToEnd(block, state, scope), ...scope.jumps.return]);
  }

  #readToEnd(block: ShellBlock, state: State, scope: ShellScope): State {
    const { success, failure } = this.#readBlock(block, state, scope);
    return this.#merge([success, failure]);
  }

  #readBlock(block: ShellBlock, state: State, parent: ShellScope): Outcome {
    const scope = { ...parent, depth: parent.depth + 1 };
    this.#reader.spend(block.length + 1, scope.depth);
    let outcome: Outcome = { success: state };
    for (const node of block) {
      const { success, failure } = outcome;
      if (node.operator === '&&') {
        const next = this.#readNode(node, success, enterBranch(scope, failure));
        outcome = { ...next, failure: this.#merge([failure, next.failure]) };
      } else if (node.operator === '||') {
        const next = this.#readNode(node, failure, enterBranch(scope, success));
        outcome = { ...next, success: this.#merge([success, next.success]) };
      } else outcome = this.#readNode(node, this.#merge([success, failure]), scope);
    }
    return outcome;
  }

  #readNode(node: ShellNode, state: State, scope: ShellScope): Outcome {
    if (state === undefined) return {};
    switch (node.type) {
      case 'command':
        return this.#reader.readStatement(node.words, state, scope);
      case 'function':
        this.#reader.functions.set(node.name, node.body);
        return { success: state };
      case 'group':
        return this.#readBlock(node.body, state, scope);
      case 'not': {
        const { success, failure } = this.#readBlock(node.body, state, scope);
        return { success: failure, failure: success };
      }
      case 'subshell':
        this.#readBlock(node.body, state, createShellScope(scope));
        return undecidedOutcome(state);
      case 'pipeline':
        this.#readPipeline(node.body, state, scope);
        return undecidedOutcome(state);
      case 'if':
        return undecidedOutcome(this.#readIf(node, state, scope));
      case 'case':
        return undecidedOutcome(this.#readCase(node, state, scope));
      case 'for':
        return undecidedOutcome(this.#readFor(node, state, scope));
      case 'while':
        return undecidedOutcome(this.#readWhile(node, state, scope));
    }
  }

  #readPipeline(nodes: ShellBlock, state: State, scope: ShellScope): void {
    let pipedWords: Statement = [];
    for (const node of nodes) {
      this.#readBlock([node], state, { ...createShellScope(scope), pipedWords });
      if (node.type === 'command') pipedWords = [...pipedWords.slice(-maxPipedWords), ...node.words];
    }
  }

  #readIf({ condition, body, otherwise }: NodeOf<'if'>, state: State, scope: ShellScope): State {
    const { success, failure } = this.#readBlock(condition, state, scope);
    return this.#merge([
      this.#readToEnd(body, success, enterBranch(scope, failure)),
      this.#readToEnd(otherwise, failure, enterBranch(scope, success)),
    ]);
  }

  #readCase({ word, branches }: NodeOf<'case'>, state: ShellVariables, scope: ShellScope): State {
    const expand = (text: string) => this.#reader.expand([text], state).join(' ');
    const ends: State[] = [];
    this.#reader.spend(branches.length);
    for (const { patterns, body } of branches) {
      const matches = patterns.map(
        (pattern) => pattern === '*' || matchLiteral(expand(word), expand(pattern)),
      );
      if (matches.every((match) => match === false)) continue;
      const isCertain = matches.includes(true) && ends.length === 0;
      ends.push(this.#readToEnd(body, state, isCertain ? scope : enterBranch(scope, state)));
      if (matches.includes(true)) return this.#merge(ends);
    }
    return this.#merge([...ends, state]);
  }

  #readFor({ name, items = ['"$@"'], body }: NodeOf<'for'>, start: ShellVariables, scope: ShellScope): State {
    const breaks: ShellVariables[] = [];
    let state: State = start;
    for (const item of this.#reader.expand(items, start)) {
      if (state === undefined) break;
      // The shell expands a wildcard or a range to any number of items.
      const value = /[*?]|\d\.\.\d+\}/.test(item) ? unknownText : item;
      state = this.#reader.assign(state, name, [value]);
      if (value.includes(unknownText)) state = this.#readWhile({ condition: [], body }, state, scope);
      else state = this.#readIteration(body, state, scope, breaks);
    }
    return this.#merge([state, ...breaks]);
  }

  /** A second pass represents all later iterations. In it, the variables that change are unknown. */
  #readWhile({ condition, body }: Omit<NodeOf<'while'>, 'type'>, start: State, scope: ShellScope): State {
    const ends: ShellVariables[] = [];
    const readPass = (state: State): State => {
      const { success, failure } = this.#readBlock(condition, state, scope);
      if (failure !== undefined) ends.push(failure);
      return this.#merge([state, this.#readIteration(body, success, enterBranch(scope, state), ends)]);
    };
    const first = readPass(start);
    return this.#merge([first === start ? first : readPass(first), ...ends]);
  }

  #readIteration(body: ShellBlock, state: State, scope: ShellScope, breaks: ShellVariables[]): State {
    const jumps: ShellScope['jumps'] = { ...scope.jumps, break: breaks, continue: [] };
    const end = this.#readToEnd(body, state, { ...scope, isConditional: isConditionalScope(scope), jumps });
    return this.#merge([end, ...jumps.continue]);
  }

  #merge(states: readonly State[]): State {
    const reachable = [...new Set(states)].filter((state) => state !== undefined);
    if (reachable.length === 0) return undefined;
    return reachable.reduce((a, b) => mergeVariables(a, b, (work) => this.#reader.spend(work)));
  }
}
