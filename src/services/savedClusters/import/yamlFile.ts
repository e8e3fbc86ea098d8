/** Flattens YAML to settings as Spring does: `a: {b: [c, d]}` becomes `a.b = c,d`. */

import type { ErrorCode, Document as YamlDocument } from 'yaml';
import { englishLocalizer, type LocalizableText } from '../../../base/localizer.ts';
import { flattenSettings, type SettingChildren } from '../../../base/settings/settingKeys.ts';
import { describeYamlError } from './describeYamlError.ts';
import type { ConfigDocument, ConfigFile, SettingValue } from './settings.ts';

/** Mapping keys and list indexes. */
type YamlPath = readonly (string | number)[];

interface YamlValue {
  readonly value: unknown;
  readonly path: YamlPath;
}

/** Invalid YAML. The message includes the position but no content, which could be a password. */
export class YamlSyntaxError extends Error {
  /** The file name without its folder. */
  readonly file: string;
  readonly line: number;
  readonly describe: LocalizableText;

  constructor(describe: LocalizableText, file: string, line: number) {
    super(describe(englishLocalizer));
    this.describe = describe;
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
  const fail = (code: ErrorCode, offset: number): never => {
    const { line, col } = lineCounter.linePos(offset);
    throw new YamlSyntaxError(
      (l10n) => l10n.t('Invalid YAML at line {0}, column {1}. {2}', line, col, describeYamlError(code, l10n)),
      name,
      line,
    );
  };
  return documents.map((document) => {
    const error = document.errors.find((candidate) => !isFilteredByMaven(normalizedText, candidate));
    if (error !== undefined) fail(error.code, error.pos[0]);
    visit(document, {
      Alias: (_, alias) => {
        if (alias.resolve(document) === undefined) fail('BAD_ALIAS', alias.range?.[0] ?? 0);
      },
    });
    const settings = new Map<string, SettingValue>();
    const formatLocation = (path: YamlPath) =>
      `${name}:${lineCounter.linePos(findValueOffset(document, path)).line}`;
    const root: YamlValue = { value: document.toJS({ maxAliasCount: 100 }), path: [] };
    for (const [key, { value, path }] of flattenSettings(root, listChildren)) {
      if (path.length === 0) continue;
      const valueText = Array.isArray(value) ? value.join(',') : String(value ?? '');
      settings.set(key, { text: valueText, where: formatLocation(path) });
    }
    return settings;
  });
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

/** A list of strings is one value. Items of other lists are addressed by index. */
function listChildren({ value, path }: YamlValue): SettingChildren<YamlValue> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value))
    return Object.entries(value).map(([name, child]) => [
      name.trim(),
      { value: child, path: [...path, name] },
    ]);
  if (value.every((item) => typeof item === 'string')) return undefined;
  return value.map((item, index) => [index, { value: item, path: [...path, index] }]);
}
