/**
 * Reads a local schema file and the files that it references. Nothing is downloaded. A referenced file that
 * is not found is skipped. Validation of the schema then reports the error at the position of the reference.
 */

import { readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { containsPath } from '../../base/files/containsPath.ts';
import { decodeValidText } from '../../base/text/decodeText.ts';
import { avroIdlMessage } from '../../formats/schema/avro/schemaJson.ts';
import { getMember, parseJson, parseJsonWithComments } from '../../formats/schema/exactJson.ts';
import { stringValue } from '../../formats/schema/jsonText.ts';
import {
  SchemaError,
  type SchemaKind,
  type SchemaSource,
  schemaLimits,
} from '../../formats/schema/schema.ts';
import { FolderIndex } from './folderIndex.ts';

export interface SchemaFileOptions {
  /** Folders to search for imports, after the file's folder and its ancestors. */
  readonly protoPaths?: readonly string[] | undefined;
  /** Files outside this folder are never read, even through a symbolic link. */
  readonly root?: string | undefined;
  /** Used instead of the saved content. */
  readonly text?: string | undefined;
  /** Overrides the kind that is detected from the file's name and content. */
  readonly kind?: SchemaKind | undefined;
  /** Reads only the file itself. */
  readonly skipsReferences?: boolean;
}

/** @throws {SchemaError} if a file cannot be read */
export async function readSchemaFile(path: string, options: SchemaFileOptions = {}): Promise<SchemaSource> {
  const { findSchemaProblems } = await import('../../formats/schema/kinds.ts');
  if (/\.(?:avdl|avpr)$/i.test(path)) {
    const reason = /l$/i.test(path) ? avroIdlMessage : avroProtocolMessage;
    throw new SchemaError(`Cannot read the schema file ${path}: ${reason}`);
  }
  const main: TextFile = { path: resolve(path), text: options.text ?? (await readText(path, options.root)) };
  const kind = options.kind ?? detectKind(main);
  if (options.skipsReferences) return { kind, text: main.text, references: [] };
  const source = await readReferences(kind, main, options);
  // A named file can already provide an `$id`. Another reference to it would change the registered schema.
  if (kind !== 'JSON' || findSchemaProblems(source).length === 0) return source;
  return await readReferences(kind, main, { ...options, searchesIds: true });
}

interface SearchOptions extends SchemaFileOptions {
  /** Also finds a JSON Schema by its `$id`. */
  readonly searchesIds?: boolean;
}

async function readReferences(
  kind: SchemaKind,
  main: TextFile,
  options: SearchOptions,
): Promise<SchemaSource> {
  const { referencedNames } = await import('../../formats/schema/kinds.ts');
  const search = new ReferenceSearch(kind, dirname(main.path), options);
  const references = new Map<string, TextFile>();
  const files = [main];
  for (const file of files) {
    for (const name of referencedNames(kind, file.text)) {
      const referencePath = await search.find(name, file);
      if (kind === 'JSON' && referencePath === file.path) {
        file.text = withLocalReferences(file.text, name);
        continue;
      }
      const existing = references.get(name);
      if (referencePath === undefined || existing?.path === referencePath) continue;
      if (existing !== undefined) {
        throw new SchemaError(
          `"${name}" refers to both ${existing.path} and ${referencePath}. Rename one of the files.`,
        );
      }
      const reference = { path: referencePath, text: await readText(referencePath, options.root) };
      references.set(name, reference);
      files.push(reference);
    }
  }
  return {
    kind,
    text: main.text,
    references: Array.from(references, ([name, { text }]) => ({ name, text })),
  };
}

interface TextFile {
  readonly path: string;
  text: string;
}

const avroProtocolMessage = 'Avro protocols are not supported. Save the type in an .avsc file, and use that.';
const maxSearches = 2000;
const maxJsonFiles = 1000;

class ReferenceSearch {
  readonly #kind: SchemaKind;
  readonly #folder: string;
  readonly #options: SearchOptions;
  readonly #avroFiles: FolderIndex;
  readonly #jsonFiles: FolderIndex;
  #searches = 0;

  constructor(kind: SchemaKind, folder: string, options: SearchOptions) {
    this.#kind = kind;
    this.#folder = folder;
    this.#options = options;
    const { root } = options;
    const read = (path: string): Promise<string> => readText(path, root).catch(() => '');
    this.#avroFiles = new FolderIndex({
      folder,
      root,
      extension: '.avsc',
      readName: async (path) => readAvroName(await read(path)),
    });
    this.#jsonFiles = new FolderIndex({
      folder,
      root,
      extension: '.json',
      maxFiles: maxJsonFiles,
      readName: async (path) => {
        const id = readJsonId(await read(path));
        return id ? resolveId(id) : undefined;
      },
    });
  }

  /** @param from the file that contains the reference */
  async find(name: string, from: TextFile): Promise<string | undefined> {
    if (++this.#searches > maxSearches)
      throw new SchemaError(`The schema has more than ${maxSearches} references.`);
    const { root, protoPaths = [] } = this.#options;
    switch (this.#kind) {
      case 'AVRO':
        return (await this.#avroFiles.find(name))[0];
      case 'PROTOBUF':
        return await findFirstFile(
          [...ancestorFolders(this.#folder), ...protoPaths].map((folder) => join(folder, name)),
          root,
        );
      case 'JSON':
        return await this.#findJsonSchema(name, from);
    }
  }

  /** A file name has priority over an `$id`. */
  async #findJsonSchema(name: string, from: TextFile): Promise<string | undefined> {
    const { root, searchesIds } = this.#options;
    const fileName = URL.canParse(name) ? basename(name) : name;
    const namedFile = await findFirstFile([join(dirname(from.path), fileName)], root);
    if (namedFile !== undefined || !searchesIds) return namedFile;
    const [closest, next] = await this.#jsonFiles.find(resolveId(name, readJsonId(from.text)), name);
    if (closest !== undefined && next !== undefined && dirname(closest) === dirname(next))
      throw new SchemaError(`"${name}" refers to both ${closest} and ${next}. Change the "$id" of one file.`);
    return closest;
  }
}

/** Returns the `$id` without its fragment. Draft 4 names it `id`. */
function readJsonId(text: string): string | undefined {
  if (!/"\$?id"/.test(text)) return undefined;
  const { node } = parseJson(text);
  if (node === undefined) return undefined;
  return stringValue(getMember(node, '$id') ?? getMember(node, 'id'))?.split('#')[0];
}

function resolveId(id: string, base?: string): string {
  return URL.canParse(id, base) ? new URL(id, base).href : id;
}

/**
 * Removes the file's own name from each `$ref`, because a registry does not know that name. Spaces replace
 * it, so that all positions in the text stay the same.
 */
function withLocalReferences(text: string, ownName: string): string {
  return text.replace(
    /("\$ref"\s*:\s*)("[^"\\]*(?:\\.[^"\\]*)*")/g,
    (member, key: string, target: string) => {
      const [name, fragment = ''] = stringValue(parseJson(target).node)?.split('#') ?? [];
      return name === ownName ? key + JSON.stringify(`#${fragment}`).padEnd(target.length) : member;
    },
  );
}

/** Also checks the content, because Avro schemas are often saved as `.json`. */
function detectKind({ path, text }: TextFile): SchemaKind {
  const extension = extname(path).toLowerCase();
  if (extension === '.proto') return 'PROTOBUF';
  return extension === '.avsc' || readAvroName(text) !== undefined ? 'AVRO' : 'JSON';
}

function readAvroName(text: string): string | undefined {
  const { node } = parseJsonWithComments(text);
  const [type, namespace, name] = ['type', 'namespace', 'name'].map((member) =>
    stringValue(node && getMember(node, member)),
  );
  if (name === undefined || !/^(record|error|enum|fixed)$/.test(type ?? '')) return undefined;
  return namespace && !name.includes('.') ? `${namespace}.${name}` : name;
}

function ancestorFolders(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...ancestorFolders(dirname(folder))];
}

async function findFirstFile(
  paths: readonly string[],
  root: string | undefined,
): Promise<string | undefined> {
  for (const path of paths) {
    const stats = await stat(path).catch(() => undefined);
    if (stats?.isFile() && (await isInsideRoot(path, root))) return path;
  }
  return undefined;
}

export async function isInsideRoot(path: string, root: string | undefined): Promise<boolean> {
  if (root === undefined) return true;
  return containsPath(await realpath(root), await realpath(path));
}

async function readText(path: string, root: string | undefined): Promise<string> {
  try {
    if (!(await isInsideRoot(path, root))) throw new Error(`it is outside ${root}. Move it into that folder`);
    const stats = await stat(path);
    if (!stats.isFile()) throw new Error('it is not a file');
    if (stats.size > schemaLimits.characters)
      throw new Error(`it has more than ${schemaLimits.characters} bytes`);
    const text = decodeValidText(await readFile(path));
    if (text === undefined) throw new Error('it is not a text file in UTF-8. Save it as UTF-8');
    return text;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ENOENT' ? 'it does not exist. Check the path' : message;
    throw new SchemaError(`Cannot read the schema file ${path}: ${reason}.`);
  }
}
