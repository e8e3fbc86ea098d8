/**
 * The interfaces through which the analysis resolves values. The resolvers call each other, because a value
 * can lead to another file and back. They therefore depend on these interfaces, and not on each other.
 */
import type { Argument, Call, Expression, Instance, StringLiteral } from '../program.ts';
import type { SymbolLocation } from './imports.ts';
import type { ParsedFile } from './project.ts';
import type { ResolvedValues } from './resolvedValues.ts';
import type { SymbolTable } from './symbolTable.ts';

/** A parsed file, together with the resolvers that the current analysis created for it. */
export interface OpenFile extends ParsedFile {
  readonly values: ValueLookup;
  readonly externalSymbols: ExternalLookup;
}

/** The values of the expressions in one file. `ValueResolver` implements it. */
export interface ValueLookup {
  readonly scopes: SymbolTable;
  /** Undefined if the file is analysed without its folder. */
  readonly externalSymbols: ExternalLookup | undefined;
  /**
   * Returns the possible values of an expression. It follows references until it reaches a literal, list,
   * mapping, object, or a call whose result is unknown.
   */
  readonly resolve: (expression: Expression) => ResolvedValues;
  /**
   * Returns the possible strings, including those in lists. A concatenated string has the range of its last
   * inline literal.
   */
  readonly resolveStrings: ResolveStrings;
  /** Like `resolve`, but flattens lists into their elements. */
  resolveElements(expression: Expression): ResolvedValues;
  resolveArgument(call: Call, index: number): ResolvedValues;
  /** Returns one string for each combination of the parts' values. */
  join(parts: readonly Expression[]): ResolvedValues;
  /** Returns the values that the file puts into any map or configuration under a key. */
  resolveStored(key: string): ResolvedValues;
}

/** The symbols that one file uses from other files. `ExternalSymbols` implements it. */
export interface ExternalLookup {
  readonly path: string;
  /**
   * The dependency keys of all direct and indirect lookups through this object. A result is valid until a
   * file or lookup behind one of these keys changes.
   */
  readonly dependencies: ReadonlySet<string>;
  /** Resolves a chain of members and calls whose first name is declared in another file. */
  resolve(expression: Expression, resolveStrings: ResolveStrings): readonly Expression[];
  /** Resolves an expression in the top-level scope of the file at `path`. */
  resolveIn(path: string, expression: Expression): readonly Expression[];
  /** Runs `read` on another file, and adds the dependencies of that file to those of this file. */
  inspect<T>(path: string, read: (file: OpenFile) => T): T | undefined;
  /**
   * Replaces each argument with its possible literals, because this file's symbols are not visible in the
   * other file.
   */
  exportArguments(path: string, call: Call, resolveStrings: ResolveStrings): readonly Argument[];
  /**
   * Returns the other files that declare a name. In `Topics.ORDERS`, `name` is `Topics` and `memberName` is
   * `ORDERS`. `offset` is the position of the name. Without it, all imports of the name count.
   */
  locateSymbol(name: string, memberName?: string, offset?: number): readonly SymbolLocation[];
  /**
   * Returns an instance for each project class in a type: `Outbox` in `List<Outbox>`, `Config` in
   * `*config.Config`.
   */
  resolveType(type: string): readonly Instance[];
  /** With an offset, the import must be visible there, and no variable may hide it. */
  isImported(name: string, offset?: number): boolean;
}

/** Resolves an argument to string literals, so that it can be passed to another file. */
export type ResolveStrings = (argument: Expression) => readonly StringLiteral[];
