/**
 * The rest of the project as one file sees it: which file declares a name that this file uses, and what its
 * value is there.
 */
import { isItself } from './callWords.ts';
import type { CrossFileResolver, OpenFile, ParsedFile } from './crossFileResolver.ts';
import { Dependencies } from './dependencies.ts';
import { type Meant, meantBy, type Outlines } from './imports.ts';
import {
  type Argument,
  type Call,
  type Expression,
  type Instance,
  lastName,
  other,
  type Reference,
  type Text,
} from './program.ts';

/** Converts the arguments of a call for another file. */
type TextsOf = (argument: Expression) => readonly Text[];

/** A longer type has generic arguments that do not lead to a topic. */
const maxNamesPerType = 6;

export class Outside {
  readonly #file: ParsedFile;
  readonly #resolver: CrossFileResolver;
  readonly #outlines: Outlines;
  readonly #meant = new Map<string, readonly Meant[]>();
  readonly #dependencies = new Dependencies();
  #importedNames: ReadonlySet<string | undefined> | undefined;

  constructor(file: ParsedFile, resolver: CrossFileResolver) {
    this.#file = file;
    this.#resolver = resolver;
    this.#outlines = this.#dependencies.recording(resolver.project.outlines);
  }

  get path(): string {
    return this.#file.view.path;
  }

  /**
   * Everything that was looked up through this object, directly or not. A result is valid until one of these
   * changes.
   */
  get dependencies(): ReadonlySet<string> {
    return this.#dependencies.keys;
  }

  /** Resolves a chain of members and calls whose first name another file declares. */
  resolve(expression: Expression, textsOf: TextsOf): readonly Expression[] {
    const root = rootOf(expression);
    if (root === undefined || isItself.test(root.name) || !this.#isOutside(root)) return [];
    return this.meantBy(root.name, nextOf(expression)).flatMap(({ path, names }) => {
      const there = translate(expression, names, (call) => this.exportArguments(path, call, textsOf));
      return there === undefined ? [] : this.resolveIn(path, there);
    });
  }

  /** Resolves an expression that is written with the top-level names of the file at `path`. */
  resolveIn(path: string, expression: Expression): readonly Expression[] {
    this.#dependencies.addFile(path);
    const resolution = this.#resolver.resolve(path, expression);
    if (resolution === undefined) return [];
    this.#dependencies.addAll(resolution.dependencies);
    return resolution.values.map((value) => this.#import(value));
  }

  /** Reads from another file, and records what the reader looks up there. */
  inspect<T>(path: string, read: (file: OpenFile) => T): T | undefined {
    this.#dependencies.addFile(path);
    const file = this.#resolver.open(path);
    if (file === undefined) return undefined;
    const result = read(file);
    this.#dependencies.addAll(file.outside.dependencies);
    return result;
  }

  /**
   * Replaces each argument by the literals that it may be, because names of this file mean nothing in another
   * one.
   */
  exportArguments(path: string, { callee, arguments: given }: Call, textsOf: TextsOf): readonly Argument[] {
    const name = lastName(callee) ?? '';
    // Resolving an argument may open many more files.
    if (given.length === 0 || this.inspect(path, ({ scopes }) => scopes.ignoresArguments(name)) !== false)
      return given.map(() => ({ value: other }));
    const exported = (text: Text): Text => ({
      ...text,
      elsewhere: text.elsewhere ?? { path: this.path, by: text },
    });
    return given.map(({ name, value }) => ({
      name,
      value: { kind: 'choice', options: textsOf(value).map(exported) },
    }));
  }

  /**
   * The files that declare a name which this file does not declare. `next` follows it, as `ORDERS` in
   * `Topics.ORDERS`.
   */
  meantBy(name: string, next?: string): readonly Meant[] {
    const key = `${name}.${next ?? ''}`;
    const known = this.#meant.get(key) ?? meantBy(name, next, this.#file.view, this.#outlines);
    this.#meant.set(key, known);
    return known;
  }

  /** The project's classes in a written type: `Outbox` in `List<Outbox>`, `Config` in `*config.Config`. */
  instancesOf(type: string): readonly Instance[] {
    const names = type.match(/[\w$]+(?:\.[\w$]+)*/g) ?? [];
    return names.slice(0, maxNamesPerType).flatMap((name) => {
      const [first = '', ...rest] = name.split('.');
      const owner = rest.at(-1) ?? first;
      if (!/^[A-Z]/.test(owner) && this.#file.view.family !== 'go') return [];
      const isDeclaredHere = rest.length === 0 && this.#file.scopes.membersIn(owner).length > 0;
      const paths = isDeclaredHere ? [this.path] : this.meantBy(first, rest[0]).map(({ path }) => path);
      return paths.map((path): Instance => ({ kind: 'instance', path, owner, access: [] }));
    });
  }

  isImported(name: string): boolean {
    this.#importedNames ??= new Set(this.#file.view.imports.map(({ local }) => local));
    return this.#importedNames.has(name);
  }

  #isOutside(root: Reference): boolean {
    return !this.#file.scopes.knows(root) || this.isImported(root.name);
  }

  /** A literal of this file may come back from another one, for example as the result of a call. */
  #import(value: Expression): Expression {
    if (value.kind === 'sequence') return { ...value, items: value.items.map((item) => this.#import(item)) };
    const isOwnText = value.kind === 'text' && value.elsewhere?.path === this.path;
    return isOwnText ? { ...value, elsewhere: undefined } : value;
  }
}

/** The name that a chain of members and calls begins with. */
export function rootOf(expression: Expression): Reference | undefined {
  let link = expression;
  while (link.kind === 'member' || link.kind === 'call')
    link = link.kind === 'member' ? link.of : link.callee;
  return link.kind === 'reference' ? link : undefined;
}

/** The member that follows the first name of a chain. */
function nextOf(expression: Expression): string | undefined {
  let next: string | undefined;
  for (let link = expression; link.kind === 'member' || link.kind === 'call'; ) {
    if (link.kind === 'member') next = link.name;
    link = link.kind === 'member' ? link.of : link.callee;
  }
  return next;
}

/**
 * Replaces the first name of a chain by its `names` in another file. Returns undefined if the chain is only
 * that file's module.
 */
function translate(
  expression: Expression,
  names: readonly string[],
  exportArguments: (call: Call) => readonly Argument[],
): Expression | undefined {
  const at = 0;
  switch (expression.kind) {
    case 'reference': {
      const [first, ...more] = names;
      if (first === undefined) return undefined;
      const root: Expression = { kind: 'reference', name: first, at };
      return more.reduce<Expression>((of, name) => ({ kind: 'member', of, name, at }), root);
    }
    case 'member': {
      const { name } = expression;
      const of = translate(expression.of, names, exportArguments);
      if (of !== undefined) return { kind: 'member', of, name, at };
      return expression.of.kind === 'reference' ? { kind: 'reference', name, at } : undefined;
    }
    case 'call': {
      const callee = translate(expression.callee, names, exportArguments);
      return callee && { ...expression, callee, arguments: exportArguments(expression), at };
    }
    default:
      return undefined;
  }
}
