/**
 * Resolves expressions in other files of a project. Each expression is resolved once per scan, and an
 * expression that leads back to itself has no value along that way. Results contain no syntax of the other
 * file, only texts and references to its objects.
 */
import type { ImportContext, OutlineIndex } from './imports.ts';
import { ExternalSymbols } from './outside.ts';
import {
  anyElement,
  type Expression,
  type Program,
  type StringLiteral,
  simpleName,
  unknownValue,
} from './program.ts';
import type { SymbolTable } from './scopes.ts';
import { ValueResolver } from './values.ts';
import type { WorkBudget } from './workBudget.ts';

export interface ParsedFile {
  readonly importContext: ImportContext;
  readonly program: Program;
  readonly scopes: SymbolTable;
  /** The length of the text that was parsed. It is that of the excerpt for a long file. */
  readonly parsedLength: number;
}

/** The files around the one that is analysed. */
export interface Project {
  readonly outlines: OutlineIndex;
  /** Returns undefined for a file that cannot be read or parsed. */
  read(path: string): ParsedFile | undefined;
  /** Shared by all analyses of one scan. */
  readonly resolutions: Map<string, Resolution>;
}

export interface Resolution {
  readonly values: readonly Expression[];
  /** See `ExternalSymbols.dependencies`. */
  readonly dependencies: ReadonlySet<string>;
  /** A limit dropped some values. */
  readonly isPartial: boolean;
}

/** A file with the resolvers of one analysis. */
export interface OpenFile extends ParsedFile {
  readonly values: ValueResolver;
  readonly externalSymbols: ExternalSymbols;
}

const charactersPerStep = 8;
/**
 * A function is resolved once for each list of arguments. Below this many nested calls into other files, it
 * is resolved once with unknown arguments, because the number of lists grows exponentially with the depth.
 */
const maxNestedCalls = 3;

/** Lives for the analysis of one file. */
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
    const outside = new ExternalSymbols(file, this);
    const open = { ...file, outside, values: new ValueResolver(file.scopes, this.#budget, outside) };
    this.#files.set(file.importContext.path, open);
    return open;
  }

  open(path: string): OpenFile | undefined {
    if (!this.#budget.spend()) return undefined;
    if (this.#files.has(path)) return this.#files.get(path);
    const file = this.project.read(path);
    // An open file stays in memory until the analysis ends, so the budget also bounds their total size.
    this.#budget.spend(Math.ceil((file?.parsedLength ?? 0) / charactersPerStep));
    this.#files.set(path, undefined);
    return file && this.add(file);
  }

  /** Resolves an expression that is written with the top-level names of the file at `path`. */
  resolve(path: string, original: Expression): Resolution | undefined {
    const withoutArguments = mapArguments(original, () => unknownValue);
    const generalKey = `${path} ${expressionKey(withoutArguments)}`;
    const expression = this.#nestedCalls < maxNestedCalls ? original : withoutArguments;
    const key = `${path} ${expressionKey(expression)}`;
    const cached = this.project.resolutions.get(key);
    if (cached !== undefined) {
      if (cached.isPartial) this.#budget.recordCutoff();
      return cached;
    }
    // The key has no arguments, so that a recursive function is a cycle even if its arguments change.
    const file = this.#inProgress.has(generalKey) ? undefined : this.open(path);
    if (file === undefined) return undefined;
    const addedDepth = Number(key !== generalKey);
    const cutoffs = this.#budget.cutoffs;
    this.#inProgress.add(generalKey);
    this.#nestedCalls += addedDepth;
    const values = resolveForExport(file, expression);
    this.#nestedCalls -= addedDepth;
    this.#inProgress.delete(generalKey);
    const { dependencies } = file.externalSymbols;
    const resolution = { values, dependencies, isPartial: this.#budget.cutoffs > cutoffs };
    if (!this.#budget.isExhausted) this.project.resolutions.set(key, resolution);
    return resolution;
  }
}

/**
 * Identifies an expression that crosses files. Such an expression is a chain of members and calls with
 * literal arguments.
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

/** Gives an expression from another file a position at which its first name has its top-level meaning. */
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
  // A type stands for its constants, as in `Object.values(Topics)`.
  const isType = resolved.length === 0 && /^[A-Z]/.test(simpleName(expression) ?? '');
  const values = isType ? [file.values.getConstants(simpleName(expression) ?? '')] : resolved;
  const objects = values.some((value) => createsObject(value, file))
    ? [toExternalValue(file, expression)]
    : [];
  return [...values.flatMap((value) => exportValue(file, value, expression)), ...objects];
}

function exportValue(file: OpenFile, value: Expression, source: Expression): readonly Expression[] {
  const element = (name: string): Expression =>
    toExternalValue(file, { kind: 'member', object: source, name, offset: 0 });
  switch (value.kind) {
    case 'text':
      return [exportText(file, value, source)];
    case 'sequence': {
      const texts = file.values.resolveStrings(value).map((text) => exportText(file, text, source));
      return [{ kind: 'sequence', items: texts.length > 0 ? texts : [element(anyElement)] }];
    }
    case 'mapping': {
      const entries = value.entries.map(({ key }) => ({ key, value: element(key) }));
      return entries.length === 0 ? [] : [{ kind: 'mapping', entries, offset: 0 }];
    }
    case 'foreign':
    case 'instance':
    case 'section':
      return [value];
    default:
      return [];
  }
}

/**
 * `new Bus()`, Python's `Bus()`, Ruby's `Bus.new` and the end of a builder. Nothing can be read from any
 * other call.
 */
function createsObject(value: Expression, { importContext }: OpenFile): boolean {
  if (value.kind !== 'call') return false;
  const factory = importContext.family === 'python' ? /^[A-Z]/ : /^(?:New|new$|[bB]uild$)/;
  return value.form === 'new' || factory.test(simpleName(value.callee) ?? '');
}

function toExternalValue({ importContext }: OpenFile, source: Expression): Expression {
  return { kind: 'foreign', path: importContext.path, expression: source };
}

function exportText({ importContext }: OpenFile, text: StringLiteral, source: Expression): StringLiteral {
  return {
    ...text,
    origin: text.origin ?? { path: importContext.path, expression: mapArguments(source, withoutOrigins) },
  };
}

/**
 * Drops the origins of an argument. Otherwise each file on the way would nest the origins of all files before
 * it.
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
