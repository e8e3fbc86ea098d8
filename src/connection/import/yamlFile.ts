/** Flattens YAML to settings as Spring does: `a: {b: [c, d]}` becomes `a.b = c,d`. */
import type { Document as YamlDocument } from 'yaml';
import type { ConfigDocument, ConfigFile, SettingValue } from './settings.ts';

/** Mapping keys and list indexes. */
type YamlPath = readonly (string | number)[];

/** Invalid YAML. The message includes the position but no content, which could be a password. */
export class YamlSyntaxError extends Error {
  /** The file name without its folder. */
  readonly file: string;
  readonly line: number;

  constructor(message: string, file: string, line: number) {
    super(message);
    this.file = file;
    this.line = line;
  }
}

/** @throws {YamlSyntaxError} */
export async function readYaml({ name, text }: ConfigFile): Promise<readonly ConfigDocument[]> {
  const { LineCounter, parseAllDocuments, visit } = await import('yaml');
  const lineCounter = new LineCounter();
  // All scalars stay strings, because a password may look like a number or a date.
  const options = { schema: 'failsafe', merge: true, lineCounter } as const;
  const normalizedText = normalizeIndentation(text);
  const documents = parseAllDocuments(normalizedText, options);
  if (!Array.isArray(documents)) return [new Map()];
  const fail = (message: string, offset: number): never => {
    const { line, col } = lineCounter.linePos(offset);
    throw new YamlSyntaxError(`${message} at line ${line}, column ${col}`, name, line);
  };
  return documents.map((document) => {
    const error = document.errors.find((candidate) => !isFilteredByMaven(normalizedText, candidate));
    if (error !== undefined) fail(withoutContent(error.message), error.pos[0]);
    visit(document, {
      Alias: (_, alias) => {
        if (alias.resolve(document) === undefined) fail('Unresolved alias', alias.range?.[0] ?? 0);
      },
    });
    const settings = new Map<string, SettingValue>();
    const formatLocation = (path: YamlPath) =>
      `${name}:${lineCounter.linePos(findValueOffset(document, path)).line}`;
    flatten(document.toJS({ maxAliasCount: 100 }), [], (path, value) => {
      settings.set(pathToKey(path), { text: value, where: formatLocation(path) });
    });
    return settings;
  });
}

/** Removes the source line and the offending token from the library's message. */
function withoutContent(message: string): string {
  return message.replace(/ at line \d+, column \d+:\n.*$/s, '').replace(/: .*$/s, '');
}

/** Text that is copied from web pages is often indented with non-breaking spaces. */
function normalizeIndentation(text: string): string {
  return text.replaceAll(/^[ \u00a0]+/gm, (blanks) => ' '.repeat(blanks.length));
}

/**
 * Returns true if the error is caused by a Maven placeholder, as in `name: @project.name@`. Such lines are
 * common in Maven projects, and are invalid YAML until Maven replaces the placeholder.
 */
function isFilteredByMaven(
  text: string,
  { code, pos: [start] }: { readonly code: string; readonly pos: readonly [number, number] },
): boolean {
  return code === 'BAD_SCALAR_START' && text.startsWith('@', start);
}

/**
 * Returns the position of a value in the text. For a value that comes from a YAML anchor, it returns the
 * position of the nearest parent node.
 */
function findValueOffset(document: YamlDocument, path: YamlPath): number {
  const node = document.getIn(path, true) as { readonly range?: readonly number[] | null } | undefined;
  return node?.range?.[0] ?? (path.length === 0 ? 0 : findValueOffset(document, path.slice(0, -1)));
}

function pathToKey(path: YamlPath): string {
  const parts = path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${part.trim()}`));
  return parts.join('').replace(/^\./, '');
}

/** A list of strings becomes one value. Items of other lists are addressed by index. */
function flatten(value: unknown, path: YamlPath, emit: (path: YamlPath, value: string) => void): void {
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) {
    emit(path, value.join(','));
  } else if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) flatten(item, [...path, index], emit);
  } else if (typeof value === 'object' && value !== null) {
    for (const [name, inner] of Object.entries(value)) flatten(inner, [...path, name], emit);
  } else if (path.length > 0) {
    emit(path, value === null ? '' : String(value));
  }
}
