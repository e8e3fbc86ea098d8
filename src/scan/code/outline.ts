/**
 * What a program may declare for other files, read off its lines: a folder has thousands of programs, and
 * hardly any must be parsed to find the one that holds a constant. It may name too much, never too little of
 * what stands at the top of a file.
 */

export interface Outline {
  /** Relative to the folder, with `/`. */
  readonly path: string;
  /**
   * The parts of that path as an import has them: without the ending, or the name of a folder's main file.
   */
  readonly module: readonly string[];
  readonly family: LanguageFamily;
  /** As the file writes it: `demo.shop`, `Demo\Shop`. */
  readonly package: string | undefined;
  /** Types, and what stands outside of them: constants, variables, functions. */
  readonly names: readonly string[];
  /** Modules of which it passes on what they declare: `export * from './topics'`. */
  readonly reExports: readonly string[];
}

/** Languages whose files import each other. */
export type LanguageFamily = 'csharp' | 'go' | 'javascript' | 'jvm' | 'php' | 'python' | 'ruby' | 'rust';

const families: readonly (readonly [RegExp, LanguageFamily])[] = [
  [/\.(?:java|kts?|scala|groovy)$/, 'jvm'],
  [/\.(?:[cm]?[jt]s|[jt]sx)$/, 'javascript'],
  [/\.py$/, 'python'],
  [/\.go$/, 'go'],
  [/\.cs$/, 'csharp'],
  [/\.php$/, 'php'],
  [/\.(?:rb|rake|ru)$/, 'ruby'],
  [/\.rs$/, 'rust'],
];

/** Undefined for what is no program of a language that is read. */
export function getLanguageFamily(path: string): LanguageFamily | undefined {
  return families.find(([paths]) => paths.test(path))?.[1];
}

/** Scala's `package shop` below `package demo` is `demo.shop`. */
const packageDeclaration =
  /^[ \t]*(?:package|namespace)\s+([\w.\\]+)(?:\s*\n\s*package\s+(?!object\b)([\w.]+))?/m;
const typeDeclaration =
  /\b(?:class|interface|enum|object|record|struct|trait|module|type)\s+([A-Za-z_$][\w$]*)/g;
/** At the start of a line, or one tab in, as in Go's `const ( … )`. */
const valueDeclaration =
  /^\t?(?:[a-z]+(?:\(\w+\))?[ \t]+)*(?:\([^)\n]*\)\s*)?([A-Za-z_$][\w$]*)(?=\s*(?:[(=<]|:[^:]|[\w.[\]*]+\s*=[^=]))/gm;
const reExport =
  /\bexport\s+(?:type\s+)?(?:\*(?:\s+as\s+\w+)?|\{[^}]*\})\s*from\s*['"]([^'"]+)['"]|\bpub\s+use\s+([\w:]+)/g;
/** What JavaScript exports by a name that it is not declared by. */
const renamedExport =
  /\bexports\.([\w$]+)\s*=|\bas\s+([\w$]+)\s*[,}]|\bexport\s+default\b|\bmodule\.exports\s*=/g;
/** A Python package passes on what its `__init__.py` imports. */
const packageImports = /^from\s+(\.[\w.]*)\s+import\b/gm;

export function createOutline(path: string, text: string): Outline | undefined {
  const family = getLanguageFamily(path);
  if (family === undefined) return undefined;
  const names = new Set<string>();
  for (const pattern of [typeDeclaration, valueDeclaration])
    for (const [, name = ''] of text.matchAll(pattern)) names.add(name);
  if (family === 'javascript') {
    for (const [, property, alias] of text.matchAll(renamedExport)) names.add(property ?? alias ?? 'default');
  }
  const reExportPattern = path.endsWith('__init__.py') ? packageImports : reExport;
  return {
    path,
    module: path.replace(/(?:(?:^|\/)(?:index|__init__|mod))?\.\w+$/, '').match(/[^/]+/g) ?? [],
    family,
    package: packageDeclaration
      .exec(text)
      ?.slice(1)
      .filter((part) => part !== undefined)
      .join('.'),
    names: [...names],
    reExports: [...text.matchAll(reExportPattern)].map(([, module, rustPath]) => module ?? rustPath ?? ''),
  };
}

/** The functions that a JavaScript module exports by name. Returns undefined if it may export any of them. */
export function findExportedNames(text: string): ReadonlySet<string> | undefined {
  if (/\bexports\b|\bexport\s*(?:[{=]|default\b)/.test(text)) return undefined;
  return new Set(
    Array.from(text.matchAll(/\bexport\s[^=({<:]{0,200}/g)).flatMap(([head]) => head.split(/[^\w$]+/)),
  );
}

/** The types in the header of a class. */
export interface ClassHeader {
  readonly supertypes: readonly string[];
  /** `Outbox` and `Long` for a class that extends `JpaRepository<Outbox, Long>`. */
  readonly typeArguments: readonly string[];
}

const maxHeaderTypes = 8;
const classHeaders =
  /\b(?:class|interface|enum|object|record|trait)\s+([\w$]+)(?=([^{;]{0,2000}?)(?:[{;]|:[ \t]*\n|\n[ \t]*\n|$))/g;
/** A line break that the header does not continue after. Ruby has no brace that ends it. */
const endOfHeader =
  /(?<![,:(<[\s]|extends|implements|with)\s*\n(?!\s*(?:[,:)]|extends\b|implements\b|with\b))/;
const rustImplementations = /\bimpl(?:<[^>]*>)?\s+(\w+)(?:<[^>]*>)?\s+for\s+(\w+)/g;

/** Reads the headers of all classes of a file, by class name. A header may name too many types. */
export function findClassHeaders(text: string): ReadonlyMap<string, ClassHeader> {
  const headers = new Map<string, ClassHeader>();
  const findTypeNames = (code: string): string[] => code.match(/\b[A-Z]\w*/g)?.slice(0, maxHeaderTypes) ?? [];
  for (const [, name = '', headerText = ''] of text.matchAll(classHeaders)) {
    // Parentheses hold the parameters of a constructor. Only in Python, where nothing follows them, they hold
    // the supertypes.
    const [header = ''] = headerText.replace(/\([^()]*\)(?=\s*\S)/g, '').split(endOfHeader);
    const supertypes = findTypeNames(
      header.replace(/[<[][^<>[\]]*[>\]]/g, '').replace(/[<[][^<>[\]]*[>\]]/g, ''),
    );
    const typeArguments = findTypeNames(header).filter((type) => !supertypes.includes(type));
    if (!headers.get(name)?.supertypes.length) headers.set(name, { supertypes, typeArguments });
  }
  for (const [, trait = '', name = ''] of text.matchAll(rustImplementations))
    headers.set(name, { supertypes: [...(headers.get(name)?.supertypes ?? []), trait], typeArguments: [] });
  return headers;
}
