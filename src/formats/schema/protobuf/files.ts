/**
 * Loads a schema with all the files that it imports. Imported files come from the schema's references, and
 * the well-known types come from the Protobuf library. A schema is either `.proto` text or a base64 file
 * descriptor, which is the form that some clients register.
 */
import { SchemaError, type SchemaProblem, type SchemaReference, schemaLimits } from '../schema.ts';
import {
  base64Decode,
  create,
  createFileRegistry,
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileDescriptorSetSchema,
  type FileRegistry,
  fromBinary,
} from './library.ts';
import { linkTypes } from './link.ts';
import { type ProtoFile, readProtoFile } from './readFile.ts';
import { registryFiles } from './registryFiles.ts';
import { lineNumber, ProtoSyntaxError } from './tokens.ts';
import { validateProtoFile } from './validate.ts';
import { wellKnownFiles } from './wellKnown.ts';

export interface LinkedFile {
  readonly file: ProtoFile;
  /** The types of this file and of all its imports. */
  readonly registry: FileRegistry;
}

/** Returns the problems in a `.proto` text, including imports that no reference provides. */
export function findProtobufProblems(
  text: string,
  references: readonly SchemaReference[],
): readonly SchemaProblem[] {
  try {
    const imports = new ImportResolver(references);
    const file = readSchemaText(text, imports.mainPath);
    const missing = file.descriptor.dependency.flatMap((path) => {
      const message = imports.checkImport(path);
      const { start, end } = file.ranges.get(path) ?? { start: 0, end: 0 };
      return message === undefined ? [] : [{ start, end, message }];
    });
    return [...missing, ...linkTypes(file, imports.files), ...validateProtoFile(file)].sort(
      (a, b) => a.start - b.start,
    );
  } catch (error) {
    if (error instanceof ProtoSyntaxError) return [error.problem];
    if (error instanceof SchemaError) return [{ start: 0, end: text.length, message: error.message }];
    throw error;
  }
}

/**
 * Parses and links a schema. A missing import is tolerated unless a field uses one of its types, because many
 * imports only define options.
 * @throws {SchemaError}
 */
export function readLinkedFile(text: string, references: readonly SchemaReference[]): LinkedFile {
  const imports = new ImportResolver(references);
  const file = imports.read(imports.mainPath, text);
  try {
    return {
      file,
      registry: createFileRegistry(create(FileDescriptorSetSchema, { file: [...imports.files.values()] })),
    };
  } catch (error) {
    throw new SchemaError(`The schema cannot be used: ${error instanceof Error ? error.message : error}`);
  }
}

class ImportResolver {
  /**
   * A synthetic path for the main schema, because registries do not store one. It differs from all reference
   * paths.
   */
  readonly mainPath: string;
  /** The loaded files. Each one comes after its imports. */
  readonly files = new Map<string, FileDescriptorProto>();
  readonly #texts: ReadonlyMap<string, string>;
  /** The files that are being read. Importing one of them is a cycle. */
  readonly #inProgress = new Set<string>();
  /** The imports that were not found. An empty file replaces each of them. */
  readonly #missing = new Set<string>();

  constructor(references: readonly SchemaReference[]) {
    this.#texts = new Map(references.map(({ name, text }) => [name, text]));
    let path = 'schema.proto';
    while (this.#texts.has(path)) path = `main/${path}`;
    this.mainPath = path;
  }

  /** Returns the reason why a path cannot be imported, or undefined if it can. */
  checkImport(path: string): string | undefined {
    try {
      return this.#import(path) ? undefined : `The file ${path} was not found.`;
    } catch (error) {
      if (error instanceof SchemaError) return error.message;
      throw error;
    }
  }

  read(path: string, text: string): ProtoFile {
    this.#inProgress.add(path);
    const file = readSchemaText(text, path);
    const missing = file.descriptor.dependency.filter((imported) => !this.#import(imported));
    for (const name of missing) {
      this.#missing.add(name);
      this.files.set(name, create(FileDescriptorProtoSchema, { name }));
    }
    const [unknownType] = linkTypes(file, this.files);
    const problem = unknownType ?? validateProtoFile(file)[0];
    if (problem !== undefined) {
      const reason = unknownType && missing.length > 0 ? ` Missing: ${missing.join(', ')}.` : '';
      throw new SchemaError(formatWithLine(file, text, problem) + reason);
    }
    this.files.set(path, file.descriptor);
    this.#inProgress.delete(path);
    return file;
  }

  /** Loads an import. Returns false if the file does not exist. */
  #import(path: string): boolean {
    if (this.files.has(path)) return !this.#missing.has(path);
    const text = this.#texts.get(path) ?? registryFiles.get(path);
    if (text === undefined) return this.#importWellKnown(path);
    if (this.#inProgress.has(path)) throw new SchemaError(`${path} is part of an import cycle.`);
    if (this.#inProgress.size > schemaLimits.depth)
      throw new SchemaError(`Imports can be nested at most ${schemaLimits.depth} levels deep.`);
    try {
      this.read(path, text);
      return true;
    } catch (error) {
      this.#inProgress.delete(path);
      if (error instanceof SchemaError) throw new SchemaError(`${path}: ${error.message}`);
      throw error;
    }
  }

  #importWellKnown(path: string): boolean {
    const file = wellKnownFiles.find(({ proto }) => proto.name === path);
    if (file === undefined) return false;
    for (const imported of file.proto.dependency) this.#import(imported);
    this.files.set(path, file.proto);
    return true;
  }
}

function formatWithLine({ ranges }: ProtoFile, text: string, { start, message }: SchemaProblem): string {
  return ranges.size === 0 ? message : `Line ${lineNumber(text, start)}: ${message}`;
}

/** Returns true for a base64 descriptor. A `.proto` text is never a single word, so there is no ambiguity. */
export function isDescriptor(text: string): boolean {
  return /^[A-Za-z0-9+/]+={0,2}$/.test(text.trim());
}

export function readSchemaText(text: string, path: string): ProtoFile {
  if (!isDescriptor(text)) return readProtoFile(text, path);
  try {
    const descriptor = fromBinary(FileDescriptorProtoSchema, base64Decode(text.trim()));
    descriptor.name = path;
    return { descriptor, ranges: new Map(), typeRanges: new Map(), mapEntries: new Set() };
  } catch {
    throw new SchemaError('The schema is neither the text of a .proto file nor its descriptor in base64.');
  }
}
