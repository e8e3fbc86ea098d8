/**
 * Resolves type names as protoc does. It searches from the innermost message outward, in the file itself, its
 * imports and their public imports.
 */
import type { SchemaProblem } from '../schema.ts';
import {
  type DescriptorProto,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  type FileDescriptorProto,
  FieldDescriptorProto_Type as Type,
} from './library.ts';
import type { ProtoFile } from './readFile.ts';
import type { SourceRange } from './tokens.ts';

interface SymbolTable {
  /** Types by full name with a leading dot, such as `.shop.Order`. */
  readonly types: Map<string, Type.MESSAGE | Type.ENUM>;
  readonly enums: Map<string, EnumDescriptorProto>;
  readonly packages: Set<string>;
}

/** Replaces the type names in the file's descriptor with full names. */
export function linkTypes(
  { descriptor, typeRanges }: ProtoFile,
  files: ReadonlyMap<string, FileDescriptorProto>,
): readonly SchemaProblem[] {
  const symbols = collectSymbols(visibleFrom(descriptor, files));
  const problems: SchemaProblem[] = [];
  const typeRange = (node: object): SourceRange => {
    const { start, end } = typeRanges.get(node) ?? { start: 0, end: 0 };
    return { start, end };
  };
  const find = (scope: string, name: string, node: object): string => {
    const fullName = findType(symbols, scope, name);
    if (fullName !== undefined) return fullName;
    problems.push({
      ...typeRange(node),
      message: `The type ${name} is not defined in this file or its imports.`,
    });
    return name;
  };
  const linkField = (scope: string, field: FieldDescriptorProto): void => {
    if (field.extendee !== '') field.extendee = find(scope, field.extendee, field);
    if (field.typeName === '') return;
    field.typeName = find(scope, field.typeName, field);
    if (field.type !== Type.GROUP) field.type = symbols.types.get(field.typeName) ?? Type.MESSAGE;
    const { defaultValue } = field;
    const values = symbols.enums.get(field.typeName)?.value;
    if (Object.hasOwn(field, 'defaultValue') && values?.some(({ name }) => name === defaultValue) === false) {
      problems.push({ ...typeRange(field), message: `${defaultValue} is not a value of this enum.` });
    }
  };
  const linkMessage = (scope: string, message: DescriptorProto): void => {
    const qualifiedName = `${scope}.${message.name}`;
    for (const field of [...message.field, ...message.extension]) linkField(qualifiedName, field);
    for (const nested of message.nestedType) linkMessage(qualifiedName, nested);
  };
  const scope = packageScope(descriptor);
  for (const message of descriptor.messageType) linkMessage(scope, message);
  for (const field of descriptor.extension) linkField(scope, field);
  for (const service of descriptor.service) {
    for (const method of service.method) {
      method.inputType = find(`${scope}.${service.name}`, method.inputType, method);
      method.outputType = find(`${scope}.${service.name}`, method.outputType, method);
    }
  }
  return problems;
}

/**
 * Returns a function that formats a type name as it is written in a given scope. A type from this file gets
 * its shortest unambiguous name. An imported type keeps its package name.
 */
export function createNameShortener(file: FileDescriptorProto): (scope: string, fullName: string) => string {
  const symbols = collectSymbols(new Set([file]));
  const localTypes = new Set(symbols.types.keys());
  return (scope, fullName) => {
    const parts = fullName.slice(1).split('.');
    if (localTypes.has(fullName)) {
      const candidates = parts.map((_, index) => parts.slice(-1 - index).join('.'));
      return candidates.find((name) => findType(symbols, scope, name) === fullName) ?? fullName;
    }
    symbols.types.set(fullName, Type.MESSAGE);
    return findType(symbols, scope, parts.join('.')) === fullName ? parts.join('.') : fullName;
  };
}

function packageScope(file: FileDescriptorProto): string {
  return file.package === '' ? '' : `.${file.package}`;
}

function visibleFrom(
  file: FileDescriptorProto,
  files: ReadonlyMap<string, FileDescriptorProto>,
): ReadonlySet<FileDescriptorProto> {
  const visible = new Set([file]);
  const add = (path: string | undefined): void => {
    const imported = path === undefined ? undefined : files.get(path);
    if (imported === undefined || visible.has(imported)) return;
    visible.add(imported);
    for (const index of imported.publicDependency) add(imported.dependency[index]);
  };
  for (const path of file.dependency) add(path);
  return visible;
}

function collectSymbols(files: ReadonlySet<FileDescriptorProto>): SymbolTable {
  const symbols: SymbolTable = { types: new Map(), enums: new Map(), packages: new Set() };
  const declare = (
    scope: string,
    messages: readonly DescriptorProto[],
    enums: readonly EnumDescriptorProto[],
  ): void => {
    for (const type of enums) {
      symbols.types.set(`${scope}.${type.name}`, Type.ENUM);
      symbols.enums.set(`${scope}.${type.name}`, type);
    }
    for (const message of messages) {
      const qualifiedName = `${scope}.${message.name}`;
      symbols.types.set(qualifiedName, Type.MESSAGE);
      declare(qualifiedName, message.nestedType, message.enumType);
    }
  };
  for (const file of files) {
    const scope = packageScope(file);
    for (let currentScope = scope; currentScope !== ''; currentScope = parentScope(currentScope))
      symbols.packages.add(currentScope);
    declare(scope, file.messageType, file.enumType);
  }
  return symbols;
}

function findType({ types, packages }: SymbolTable, scope: string, name: string): string | undefined {
  if (name.startsWith('.')) return types.has(name) ? name : undefined;
  const [first = name] = name.split('.', 1);
  for (let currentScope = scope; ; currentScope = parentScope(currentScope)) {
    const qualifiedName = `${currentScope}.${name}`;
    if (types.has(qualifiedName)) return qualifiedName;
    // For a name such as `A.B`, the innermost scope that defines `A` ends the search, even if that `A` does
    // not contain `B`.
    const isShadowed =
      first !== name && (types.has(`${currentScope}.${first}`) || packages.has(`${currentScope}.${first}`));
    if (isShadowed || currentScope === '') return undefined;
  }
}

function parentScope(scope: string): string {
  return scope.slice(0, scope.lastIndexOf('.'));
}
