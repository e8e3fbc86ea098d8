/**
 * Resolves expressions in other files of a project. Each expression is resolved once per scan. A cyclic
 * reference resolves to no value. Results contain only strings and references to objects, never syntax nodes
 * of the other file.
 */

import { anyElement, type Expression, type StringLiteral, simpleName, unknownValue } from '../program.ts';
import type { WorkBudget } from '../workBudget.ts';
import { ExternalSymbols } from './externalSymbols.ts';
import { getConstants } from './mappings.ts';
import type { OpenFile } from './openFile.ts';
import type { ParsedFile, Project, Resolution } from './project.ts';
import type { SymbolTable } from './symbolTable.ts';
import { ValueResolver } from './valueResolver.ts';

const charactersPerStep = 8;
/**
 * Up to this call depth, a call into another file is resolved separately for each argument list. Deeper calls
 * are resolved only once, with unknown arguments, because the number of argument lists grows exponentially
 * with the depth.
 */
const maxNestedCalls = 3;

/** Opens the files that the analysis of one file refers to. Each analysis has its own instance. */
export class CrossFileResolver {
  readonly project: Project;
  readonly #budget: WorkBudget;
  readonly #files = new Map<string, OpenFile | undefined>();
  readonly #inProgress = new Set<string>();
  #nestedCalls = 0;

  constructor(project: Project, budget: WorkBudget) {
    this.project = project;
    this.#budget = budget;
  }

  /** Adds the analysed file, whose text may differ from the one on disk. */
  add(file: ParsedFile): OpenFile {
    const externalSymbols = new ExternalSymbols(file, this);
    const openFile = {
      ...file,
      externalSymbols,
      values: new ValueResolver(file.scopes, this.#budget, externalSymbols),
    };
    this.#files.set(file.importContext.path, openFile);
    return openFile;
  }

  open(path: string): OpenFile | undefined {
    if (!this.#budget.spend()) return undefined;
    if (this.#files.has(path)) return this.#files.get(path);
    const file = this.project.read(path);
    // An open file stays in memory until the analysis ends. Charging its length to the work budget limits the
    // total size of the open files.
    this.#budget.spend(Math.ceil((file?.parsedLength ?? 0) / charactersPerStep));
    this.#files.set(path, undefined);
    return file && this.add(file);
  }

  /** Resolves an expression in the top-level scope of the file at `path`. */
  resolve(path: string, original: Expression): Resolution | undefined {
    const withoutArguments = mapArguments(original, () => unknownValue);
    const keyWithoutArguments = `${path} ${expressionKey(withoutArguments)}`;
    const expression = this.#nestedCalls < maxNestedCalls ? original : withoutArguments;
    const key = `${path} ${expressionKey(expression)}`;
    const cached = this.project.resolutions.get(key);
    if (cached !== undefined) {
      if (cached.isPartial) this.#budget.recordCutoff();
      return cached;
    }
    // Detect cycles by the key without arguments, so that recursion is detected even if the arguments change.
    const file = this.#inProgress.has(keyWithoutArguments) ? undefined : this.open(path);
    if (file === undefined) return undefined;
    const addedDepth = Number(key !== keyWithoutArguments);
    const cutoffsBefore = this.#budget.cutoffs;
    this.#inProgress.add(keyWithoutArguments);
    this.#nestedCalls += addedDepth;
    const values = resolveForExport(file, expression);
    this.#nestedCalls -= addedDepth;
    this.#inProgress.delete(keyWithoutArguments);
    const { dependencies } = file.externalSymbols;
    const resolution = { values, dependencies, isPartial: this.#budget.cutoffs > cutoffsBefore };
    if (!this.#budget.isExhausted) this.project.resolutions.set(key, resolution);
    return resolution;
  }
}

/**
 * Returns the cache key of a cross-file expression, which is a chain of members and calls with literal
 * arguments.
 */
export function expressionKey(expression: Expression): string {
  switch (expression.kind) {
    case 'reference':
      return expression.name;
    case 'member':
      return `${expressionKey(expression.object)}.${expression.name}`;
    case 'call': {
      const list = expression.arguments.map(({ name = '', value }) => `${name}=${expressionKey(value)}`);
      return `${expressionKey(expression.callee)}(${list.join()})`;
    }
    case 'choice':
      return expression.options.map(expressionKey).join('|');
    case 'text':
      return `${JSON.stringify(expression.value)}@${expression.origin?.path}:${expression.start}`;
    default:
      return '';
  }
}

/**
 * Sets the offset of an expression from another file, so that its first name resolves in the top-level scope.
 */
export function anchorAtTopLevel(scopes: SymbolTable, expression: Expression): Expression {
  switch (expression.kind) {
    case 'reference':
      return { ...expression, offset: scopes.getTopLevelOffset(expression.name) };
    case 'member':
      return { ...expression, object: anchorAtTopLevel(scopes, expression.object) };
    case 'call':
      return { ...expression, callee: anchorAtTopLevel(scopes, expression.callee) };
    default:
      return expression;
  }
}

function resolveForExport(file: OpenFile, expression: Expression): readonly Expression[] {
  const resolved = file.values.resolve(anchorAtTopLevel(file.scopes, expression));
  // A type resolves to its constants, as in `Object.values(Topics)`.
  const isType = resolved.length === 0 && /^[A-Z]/.test(simpleName(expression) ?? '');
  const values = isType ? [getConstants(simpleName(expression) ?? '', file.scopes)] : resolved;
  const objects = values.some((value) => createsObject(value, file))
    ? [toExternalValue(file, expression)]
    : [];
  return [...values.flatMap((value) => exportValue(file, value, expression)), ...objects];
}

function exportValue(file: OpenFile, value: Expression, source: Expression): readonly Expression[] {
  const exportMember = (name: string): Expression =>
    toExternalValue(file, { kind: 'member', object: source, name, offset: 0 });
  switch (value.kind) {
    case 'text':
      return [exportText(file, value, source)];
    case 'sequence': {
      const items = value.items.flatMap((item): readonly Expression[] => {
        const texts = file.values.resolveStrings(item).map((text) => exportText(file, text, source));
        // An unknown item keeps its position, so that its index does not select the next item.
        return texts.length > 0 ? texts : [unknownValue];
      });
      const hasText = items.some(({ kind }) => kind === 'text');
      return [{ kind: 'sequence', items: hasText ? items : [exportMember(anyElement)] }];
    }
    case 'mapping': {
      const entries = value.entries.map(({ key }) => ({ key, value: exportMember(key) }));
      return entries.length === 0 ? [] : [{ kind: 'mapping', entries, offset: 0 }];
    }
    case 'external':
    case 'instance':
    case 'section':
      return [value];
    default:
      return [];
  }
}

/**
 * Returns true if the call creates an object: `new Bus()`, Python's `Bus()`, Go's `NewBus()`, Ruby's
 * `Bus.new`, or a builder's `build()`. For any other call, the members of the result cannot be resolved.
 */
function createsObject(value: Expression, { importContext }: OpenFile): boolean {
  if (value.kind !== 'call') return false;
  const factory = importContext.family === 'python' ? /^[A-Z]/ : /^(?:New|new$|[bB]uild$)/;
  return value.form === 'new' || factory.test(simpleName(value.callee) ?? '');
}

function toExternalValue({ importContext }: OpenFile, source: Expression): Expression {
  return { kind: 'external', path: importContext.path, expression: source };
}

function exportText({ importContext }: OpenFile, text: StringLiteral, source: Expression): StringLiteral {
  return {
    ...text,
    origin: text.origin ?? { path: importContext.path, expression: mapArguments(source, withoutOrigins) },
  };
}

/**
 * Clears the `origin` of the literals in an argument. Otherwise the origins would nest one level deeper for
 * each file that the argument passes through.
 */
function withoutOrigins(argument: Expression): Expression {
  if (argument.kind === 'choice') return { kind: 'choice', options: argument.options.map(withoutOrigins) };
  return argument.kind === 'text'
    ? { ...argument, start: 0, end: 0, origin: { path: '', expression: unknownValue } }
    : argument;
}

/** Replaces the arguments of all calls in a chain. */
function mapArguments(chain: Expression, replace: (argument: Expression) => Expression): Expression {
  if (chain.kind === 'member') return { ...chain, object: mapArguments(chain.object, replace) };
  if (chain.kind !== 'call') return chain;
  const args = chain.arguments.map(({ name, value }) => ({ name, value: replace(value) }));
  return { ...chain, callee: mapArguments(chain.callee, replace), arguments: args };
}
