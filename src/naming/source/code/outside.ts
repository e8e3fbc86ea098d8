/** What a file's names stand for that it does not declare: the same expression is asked in the file that does. */
import { isItself } from './callWords.ts';
import type { Meant, Viewpoint } from './imports.ts';
import type { Expression, Mapping, Program, Reference, Text } from './program.ts';
import type { Scopes } from './scopes.ts';
import type { Values } from './values.ts';
import type { Wrapper } from './wrappers.ts';

/** A file that has been read, with what its names stand for. */
export interface ReadFile {
  readonly path: string;
  readonly program: Program;
  readonly scopes: Scopes;
  readonly values: Values;
}

export interface Folder {
  /** The files that declare a name which a file uses; `next` follows it, as `ORDERS` in `Topics.ORDERS`. */
  meantBy(name: string, next: string | undefined, from: Viewpoint): readonly Meant[];
  /** What others hand topics to, by name. */
  readonly wrappers: ReadonlyMap<string, readonly Wrapper[]>;
  /** Undefined for a file that is still to be read; whoever asked is asked again when it has been. */
  read(path: string): ReadFile | undefined;
}

/** Mappings of more entries are data. */
const mostEntries = 200;

export class Outside {
  readonly #view: Viewpoint;
  readonly #scopes: Scopes;
  readonly #folder: Folder;
  readonly #meant = new Map<string, readonly Meant[]>();

  constructor(view: Viewpoint, scopes: Scopes, folder: Folder) {
    this.#view = view;
    this.#scopes = scopes;
    this.#folder = folder;
  }

  /** What the expression stands for in other files, as far as texts go: nothing else means the same here. */
  resolve(
    expression: Expression,
    textsOf: (argument: Expression) => readonly Text[],
    depth: number,
  ): readonly Expression[] {
    const root = rootOf(expression);
    if (root === undefined || isItself.test(root.name) || !this.#isOutside(root)) return [];
    return this.meantBy(root.name, nextOf(expression)).flatMap(({ path, names }) => {
      const file = this.#folder.read(path);
      if (file === undefined) return [];
      const name = names[0] ?? nextOf(expression) ?? '';
      const at = file.scopes.outermost(name);
      // An outline may name what its file only uses. Such files would pass the question on to each other, in every order.
      if (!file.scopes.knows({ kind: 'reference', name, at }) && !isImported(name, file.program)) return [];
      const own = (argument: Expression): Expression => ({
        kind: 'choice',
        options: textsOf(argument).map((text) => ({
          elsewhere: { path: this.#view.path, by: argument },
          ...text,
        })),
      });
      const there = inFile(expression, names, at, own);
      if (there === undefined) return [];
      const found = file.values.resolve(there, depth);
      // A type says what it has only to who asks for all of it: `Object.values(Topics)`.
      const all =
        found.length === 0 && there.kind === 'reference' ? [file.values.constantsOf(there.name)] : found;
      return all.flatMap((value) => this.#asTexts(value, file, there));
    });
  }

  #isOutside(root: Reference): boolean {
    return !this.#scopes.knows(root) || isImported(root.name, this.#view);
  }

  /** The files in which a name is declared that this one does not declare. */
  meantBy(name: string, next?: string): readonly Meant[] {
    const key = `${name}.${next ?? ''}`;
    const known = this.#meant.get(key) ?? this.#folder.meantBy(name, next, this.#view);
    this.#meant.set(key, known);
    return known;
  }

  #asTexts(value: Expression, file: ReadFile, by: Expression): readonly Expression[] {
    const textsOf = (one: Expression, way: Expression): readonly Text[] =>
      file.values.texts(one).map((text) => this.#placed(text, file.path, way));
    if (value.kind === 'text') return [this.#placed(value, file.path, by)];
    if (value.kind === 'sequence') return [{ kind: 'sequence', items: textsOf(value, by) }];
    if (value.kind !== 'mapping') return [];
    const entries = value.entries.slice(0, mostEntries).map((entry) => {
      const way: Expression = { kind: 'member', of: by, name: entry.key, at: value.at };
      return {
        ...entry,
        text: undefined,
        value: { kind: 'choice', options: textsOf(entry.value, way) } as const,
      };
    });
    return [{ kind: 'mapping', entries, at: 0 } satisfies Mapping];
  }

  #placed(text: Text, path: string, by: Expression): Text {
    const elsewhere = text.elsewhere ?? { path, by };
    return { ...text, elsewhere: elsewhere.path === this.#view.path ? undefined : elsewhere };
  }
}

/** The name that a chain of members and calls begins with. */
export function rootOf(expression: Expression): Reference | undefined {
  let one = expression;
  while (one.kind === 'member' || one.kind === 'call') one = one.kind === 'member' ? one.of : one.callee;
  return one.kind === 'reference' ? one : undefined;
}

function isImported(name: string, { imports }: Pick<Program, 'imports'>): boolean {
  return imports.some(({ local }) => local === name);
}

/** What follows that name. */
function nextOf(expression: Expression): string | undefined {
  let next: string | undefined;
  for (let one = expression; one.kind === 'member' || one.kind === 'call'; ) {
    if (one.kind === 'member') next = one.name;
    one = one.kind === 'member' ? one.of : one.callee;
  }
  return next;
}

/** The expression by the names of another file, said at a place there; undefined where it would be a file's own name. */
function inFile(
  expression: Expression,
  names: readonly string[],
  at: number,
  own: (argument: Expression) => Expression,
): Expression | undefined {
  switch (expression.kind) {
    case 'reference': {
      const [first, ...more] = names;
      if (first === undefined) return undefined;
      return more.reduce<Expression>((of, name) => ({ kind: 'member', of, name, at }), {
        kind: 'reference',
        name: first,
        at,
      });
    }
    case 'member': {
      const of = inFile(expression.of, names, at, own);
      if (of !== undefined) return { kind: 'member', of, name: expression.name, at };
      return expression.of.kind === 'reference'
        ? { kind: 'reference', name: expression.name, at }
        : undefined;
    }
    case 'call': {
      const callee = inFile(expression.callee, names, at, own);
      const given = expression.arguments.map(({ name, value }) => ({ name, value: own(value) }));
      return callee === undefined ? undefined : { ...expression, callee, arguments: given, at };
    }
    default:
      return undefined;
  }
}
