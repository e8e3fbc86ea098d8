/**
 * An outline lists the symbols that a file may declare, and is built without parsing. Outlines are used to
 * find which of thousands of files declares a constant. An outline may list too many names, but never misses
 * a top-level declaration.
 */
import { assignedExports } from '../program.ts';

export interface Outline {
  /** The path relative to the folder, with forward slashes. */
  readonly path: string;
  /**
   * The parts of the path as they appear in an import. The extension is omitted, and so is a main file name
   * such as `index` or `__init__`.
   */
  readonly module: readonly string[];
  readonly family: LanguageFamily;
  /** The package as it is written in the file: `demo.shop`, `Demo\Shop`. */
  readonly package: string | undefined;
  /** The names of the types, and of the top-level constants, variables and functions. */
  readonly names: readonly string[];
  /** The modules that the file re-exports: `export * from './topics'`. */
  readonly reExports: readonly string[];
}

/** A group of languages whose files can import each other. */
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

/** Returns undefined if the file is not a program in a supported language. */
export function getLanguageFamily(path: string): LanguageFamily | undefined {
  return families.find(([paths]) => paths.test(path))?.[1];
}

/**
 * Also matches Scala's chained clauses, where `package demo` followed by `package shop` means `demo.shop`.
 */
const packageDeclaration =
  /^[ \t]*(?:package|namespace)\s+([\w.\\]+)(?:\s*\n\s*package\s+(?!object\b)([\w.]+))?/m;
const typeDeclaration =
  /\b(?:class|interface|enum|object|record|struct|trait|module|type)\s+([A-Za-z_$][\w$]*)/g;
/** Matches a declaration at the start of a line, or after one tab as in Go's `const ( … )`. */
const valueDeclaration =
  /^\t?(?:[a-z]+(?:\(\w+\))?[ \t]+)*(?:\([^)\n]*\)\s*)?([A-Za-z_$][\w$]*)(?=\s*(?:[(=<]|:[^:]|[\w.[\]*]+\s*=[^=]))/gm;
const reExport =
  /\bexport\s+(?:type\s+)?(?:\*(?:\s+as\s+\w+)?|\{[^}]*\})\s*from\s*['"]([^'"]+)['"]|\bpub\s+use\s+([\w:]+)/g;
/** Matches the JavaScript exports that no declaration of the file shows. */
const exportList = /\bexport\s*(?:const\s*)?\{([^}]{0,20000})\}(?!\s*from\b)/g;
const renamedExport = /\bexports\.([\w$]+)\s*=|\bas\s+([\w$]+)\s*(?:[,}]|from\b)|\bexport\s+default\b/g;
/** A colon follows the `exports` of a NestJS module. */
const commonJsExport = /\bexports\b(?!:)|\bexport\s*=/;
/** A Python package re-exports the symbols that its `__init__.py` imports. */
const packageImports = /^from\s+(\.[\w.]*)\s+import\b/gm;

export function createOutline(path: string, text: string): Outline | undefined {
  const family = getLanguageFamily(path);
  if (family === undefined) return undefined;
  const names = new Set<string>();
  for (const pattern of [typeDeclaration, valueDeclaration])
    for (const [, name = ''] of text.matchAll(pattern)) names.add(name);
  if (family === 'javascript') {
    for (const [, property, alias] of text.matchAll(renamedExport)) names.add(property ?? alias ?? 'default');
    for (const [, list = ''] of text.matchAll(exportList))
      for (const [name] of list.matchAll(/[\w$]+/g)) names.add(name);
    if (commonJsExport.test(text)) names.add(assignedExports);
  }
  const reExportPattern = path.endsWith('__init__.py') ? packageImports : reExport;
  return {
    path,
    module: toModuleParts(path),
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

/** See `Outline.module`. */
export function toModuleParts(path: string): readonly string[] {
  return path.replace(/(?:(?:^|\/)(?:index|__init__|mod))?\.\w+$/, '').match(/[^/]+/g) ?? [];
}

/** Returns the names that a JavaScript module exports, or undefined if it may export any name. */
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
/**
 * Matches a line break that ends a class header. This is needed for Ruby, where no brace follows the header.
 */
const endOfHeader =
  /(?<![,:(<[\s]|extends|implements|with)\s*\n(?!\s*(?:[,:)]|extends\b|implements\b|with\b))/;
const rustImplementations = /\bimpl(?:<[^>]*>)?\s+(\w+)(?:<[^>]*>)?\s+for\s+(\w+)/g;

/**
 * Returns the headers of all classes in a file, by class name. The search is approximate, so a result may
 * include extra types.
 */
export function findClassHeaders(text: string): ReadonlyMap<string, ClassHeader> {
  const headers = new Map<string, ClassHeader>();
  const findTypeNames = (code: string): string[] => code.match(/\b[A-Z]\w*/g)?.slice(0, maxHeaderTypes) ?? [];
  for (const [, name = '', headerText = ''] of text.matchAll(classHeaders)) {
    // Remove parentheses that are followed by more text, because they contain constructor parameters.
    // Parentheses at the end of the header stay unless they declare a type, because Python lists the
    // supertypes there.
    const [header = ''] = headerText
      .replace(/\([^()]*\)(?=\s*\S)|\([^():]*:[^()]*\)/g, '')
      .split(endOfHeader);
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
