/**
 * A schema in a local file, with the files that it refers to. Nothing is downloaded. A reference that is not
 * found is left out, so that the schema's own problems show where it is used.
 */
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { decodeText } from '../../base/decodeText.ts';
import { getMember, parseJson } from '../../schema/exactJson.ts';
import { limits, SchemaError, type SchemaKind, type SchemaSource } from '../../schema/schema.ts';

export interface SchemaFileOptions {
  /** Where imports are looked for after the file's folder and those above it. */
  readonly protoPaths?: readonly string[] | undefined;
  /** No file outside this folder is read, not through a link either. */
  readonly root?: string | undefined;
  /** In place of what is saved. */
  readonly text?: string | undefined;
  /** In place of what the file's name and text suggest. */
  readonly kind?: SchemaKind | undefined;
}

/** @throws {SchemaError} when a file cannot be read */
export async function readSchemaFile(path: string, options: SchemaFileOptions = {}): Promise<SchemaSource> {
  const { referencedNames } = await import('../../schema/kinds.ts');
  const main: TextFile = { path: resolve(path), text: options.text ?? (await readText(path, options.root)) };
  const kind = options.kind ?? kindOf(main);
  const search = new ReferenceSearch(kind, dirname(main.path), options);
  const found = new Map<string, TextFile>();
  const files = [main];
  for (const file of files) {
    for (const name of referencedNames(kind, file.text)) {
      const at = await search.find(name, file.path);
      const known = found.get(name);
      if (at === undefined || known?.path === at) continue;
      if (known !== undefined) {
        throw new SchemaError(`"${name}" refers to both ${known.path} and ${at}. Rename one of the files.`);
      }
      const reference = { path: at, text: await readText(at, options.root) };
      found.set(name, reference);
      files.push(reference);
    }
  }
  return { kind, text: main.text, references: Array.from(found, ([name, { text }]) => ({ name, text })) };
}

interface TextFile {
  readonly path: string;
  readonly text: string;
}

const maxSearches = 2000;
const maxAvroFolders = 100;

class ReferenceSearch {
  readonly #kind: SchemaKind;
  readonly #folder: string;
  readonly #options: SchemaFileOptions;
  #avroFiles: Promise<ReadonlyMap<string, string>> | undefined;
  #searches = 0;

  constructor(kind: SchemaKind, folder: string, options: SchemaFileOptions) {
    this.#kind = kind;
    this.#folder = folder;
    this.#options = options;
  }

  /** @param from the file that uses the name */
  async find(name: string, from: string): Promise<string | undefined> {
    if (++this.#searches > maxSearches)
      throw new SchemaError(`The schema has more than ${maxSearches} references.`);
    const { root, protoPaths = [] } = this.#options;
    switch (this.#kind) {
      case 'AVRO':
        this.#avroFiles ??= avroFilesIn(this.#folder, root);
        return (await this.#avroFiles).get(name);
      case 'PROTOBUF':
        return await firstFile(
          [...upwards(this.#folder), ...protoPaths].map((folder) => join(folder, name)),
          root,
        );
      case 'JSON':
        return await firstFile([join(dirname(from), URL.canParse(name) ? basename(name) : name)], root);
    }
  }
}

/** Avro schemas are often saved as `.json`, too. */
function kindOf({ path, text }: TextFile): SchemaKind {
  const extension = extname(path).toLowerCase();
  if (extension === '.proto') return 'PROTOBUF';
  return extension === '.avsc' || avroNameOf(text) !== undefined ? 'AVRO' : 'JSON';
}

function avroNameOf(text: string): string | undefined {
  const { node } = parseJson(text);
  const [type, space, name] = ['type', 'namespace', 'name'].map((member) => {
    const value = node && getMember(node, member);
    return value?.type === 'string' ? value.value : undefined;
  });
  if (name === undefined || !/^(record|error|enum|fixed)$/.test(type ?? '')) return undefined;
  return space && !name.includes('.') ? `${space}.${name}` : name;
}

/** The `.avsc` files in and below a folder by the type that each defines; of two, the nearer one. */
async function avroFilesIn(top: string, root: string | undefined): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>();
  const folders = [top];
  for (const folder of folders) {
    const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
    const inner = entries.filter((entry) => entry.isDirectory() && !/^(\.|node_modules$)/.test(entry.name));
    folders.push(...inner.slice(0, maxAvroFolders - folders.length).map(({ name }) => join(folder, name)));
    for (const entry of entries.filter(({ name }) => name.endsWith('.avsc'))) {
      const path = join(folder, entry.name);
      const name = avroNameOf(await readText(path, root).catch(() => ''));
      if (name !== undefined && !files.has(name)) files.set(name, path);
    }
  }
  return files;
}

function upwards(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...upwards(dirname(folder))];
}

async function firstFile(paths: readonly string[], root: string | undefined): Promise<string | undefined> {
  for (const path of paths) {
    const found = await stat(path).catch(() => undefined);
    if (found?.isFile() && (await isInside(path, root))) return path;
  }
  return undefined;
}

export async function isInside(path: string, root: string | undefined): Promise<boolean> {
  if (root === undefined) return true;
  const way = relative(await realpath(root), await realpath(path));
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

async function readText(path: string, root: string | undefined): Promise<string> {
  try {
    if (!(await isInside(path, root))) throw new Error(`it is outside ${root}. Move it into that folder`);
    const found = await stat(path);
    if (!found.isFile()) throw new Error('it is not a file');
    if (found.size > limits.characters) throw new Error(`it has more than ${limits.characters} bytes`);
    const decoded = decodeText(await readFile(path));
    if (decoded === undefined) throw new Error('it is not a text file');
    return decoded.text;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'ENOENT' ? 'it does not exist. Check the path' : message;
    throw new SchemaError(`Cannot read the schema file ${path}: ${reason}.`);
  }
}
