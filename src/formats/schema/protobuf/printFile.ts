/**
 * Prints a file descriptor as `.proto` text. Descriptors contain no comments, and custom options are only
 * printed if the descriptor was parsed from text.
 */
import {
  type DescriptorProto,
  type EnumDescriptorProto,
  type FieldDescriptorProto,
  type FileDescriptorProto,
  FieldDescriptorProto_Label as Label,
  type ServiceDescriptorProto,
  SymbolVisibility,
  FieldDescriptorProto_Type as Type,
} from './library.ts';
import { createNameShortener } from './link.ts';
import { maxFieldNumber } from './parseContext.ts';
import { bracketOptions, optionStatements, quoteString } from './printOptions.ts';
import { scalarTypes, toJsonName } from './readField.ts';

/**
 * The output style. `registry` prints like a schema registry: type names are fully qualified, and map entries
 * are printed as messages so that later messages keep their indexes. `reader` prints like a handwritten
 * `.proto` file.
 */
export type ProtoStyle = 'registry' | 'reader';

export function printProtoFile(file: FileDescriptorProto, style: ProtoStyle): string {
  return new ProtoPrinter(file, style).print();
}

const scalarNames: ReadonlyMap<Type, string> = new Map(
  Array.from(scalarTypes, ([name, type]) => [type, name]),
);

class ProtoPrinter {
  readonly #file: FileDescriptorProto;
  readonly #style: ProtoStyle;
  readonly #formatTypeName: (scope: string, fullName: string) => string;
  readonly #lines: string[] = [];
  #indent = '';

  constructor(file: FileDescriptorProto, style: ProtoStyle) {
    this.#file = file;
    this.#style = style;
    this.#formatTypeName = style === 'registry' ? (_, fullName) => fullName : createNameShortener(file);
  }

  print(): string {
    const file = this.#file;
    const isEdition = file.syntax === 'editions';
    this.#printLine(
      isEdition ? `edition = "${formatEdition(file)}";` : `syntax = "${file.syntax || 'proto2'}";`,
    );
    if (file.package !== '') this.#printLine(`package ${file.package};`);
    this.#printSection([
      ...file.dependency.map((path, index) => {
        const isPublic = file.publicDependency.includes(index);
        return `import ${isPublic ? 'public ' : file.weakDependency.includes(index) ? 'weak ' : ''}${quoteString(path)};`;
      }),
      ...file.optionDependency.map((path) => `import option ${quoteString(path)};`),
    ]);
    this.#printSection(optionStatements(file.options));
    const scope = file.package === '' ? '' : `.${file.package}`;
    const groups = groupNames(file.extension);
    for (const type of file.enumType) this.#printEnum(type);
    for (const message of file.messageType) if (!groups.has(message.name)) this.#printMessage(message, scope);
    this.#printExtensions(file.extension, file.messageType, scope);
    for (const service of file.service) this.#printService(service, `${scope}.${service.name}`);
    return `${this.#lines.join('\n')}\n`;
  }

  #printLine(text: string): void {
    this.#lines.push(text === '' ? '' : this.#indent + text);
  }

  #printLines(lines: readonly string[]): void {
    for (const line of lines) this.#printLine(line);
  }

  /** Prints lines after a blank line, unless there are none. */
  #printSection(lines: readonly string[]): void {
    if (lines.length > 0) this.#printLine('');
    this.#printLines(lines);
  }

  #printBlock(head: string, printBody: () => void): void {
    this.#printLine(`${head} {`);
    this.#indent += '  ';
    printBody();
    this.#indent = this.#indent.slice(2);
    this.#printLine('}');
  }

  #printMessage(message: DescriptorProto, scope: string): void {
    if (this.#indent === '') this.#printLine('');
    const head = `${formatVisibility(message.visibility)}message ${message.name}`;
    this.#printBlock(head, () => this.#printMessageBody(message, `${scope}.${message.name}`));
  }

  #printMessageBody(message: DescriptorProto, scope: string): void {
    this.#printLines(optionStatements(message.options));
    const groups = groupNames([...message.field, ...message.extension]);
    for (const type of message.enumType) this.#printEnum(type);
    for (const nested of message.nestedType) {
      const isMap = this.#style === 'reader' && nested.options?.mapEntry;
      if (!isMap && !groups.has(nested.name)) this.#printMessage(nested, scope);
    }
    const printedOneofIndexes = new Set<number>();
    for (const field of message.field) {
      if (!isInOneof(field)) {
        this.#printField(field, message.nestedType, scope);
      } else if (!printedOneofIndexes.has(field.oneofIndex)) {
        printedOneofIndexes.add(field.oneofIndex);
        this.#printOneof(message, field.oneofIndex, scope);
      }
    }
    this.#printExtensions(message.extension, message.nestedType, scope);
    for (const { start, end, options } of message.extensionRange) {
      this.#printLine(
        `extensions ${formatRange(start, end - 1, maxFieldNumber)}${bracketOptions([], options)};`,
      );
    }
    this.#printReserved(
      message,
      message.reservedRange.map(({ start, end }) => formatRange(start, end - 1, maxFieldNumber)),
    );
  }

  #printOneof(message: DescriptorProto, index: number, scope: string): void {
    const oneof = message.oneofDecl[index];
    this.#printBlock(`oneof ${oneof?.name}`, () => {
      this.#printLines(optionStatements(oneof?.options));
      for (const field of message.field) {
        if (isInOneof(field) && field.oneofIndex === index)
          this.#printField(field, message.nestedType, scope);
      }
    });
  }

  #printField(field: FieldDescriptorProto, siblings: readonly DescriptorProto[], scope: string): void {
    const message = siblings.find(({ name }) => `${scope}.${name}` === field.typeName);
    const isMap = this.#style === 'reader' && message?.options?.mapEntry === true;
    const pseudoOptions = [
      ...(field.defaultValue === '' && !Object.hasOwn(field, 'defaultValue')
        ? []
        : [`default = ${formatDefault(field)}`]),
      ...(field.jsonName === '' || field.jsonName === toJsonName(field.name)
        ? []
        : [`json_name = ${quoteString(field.jsonName)}`]),
    ];
    const options = bracketOptions(pseudoOptions, field.options);
    if (field.type === Type.GROUP && message !== undefined) {
      const head = `${this.#formatLabel(field)}group ${message.name} = ${field.number}${options}`;
      this.#printBlock(head, () => this.#printMessageBody(message, `${scope}.${message.name}`));
      return;
    }
    const type = isMap
      ? `map<${message.field.map((part) => this.#formatType(part, scope)).join(', ')}>`
      : this.#formatLabel(field) + this.#formatType(field, scope);
    this.#printLine(`${type} ${field.name} = ${field.number}${options};`);
  }

  #formatLabel(field: FieldDescriptorProto): string {
    if (field.label === Label.REPEATED) return 'repeated ';
    if (isInOneof(field)) return '';
    if (this.#file.syntax === 'proto3') return field.proto3Optional ? 'optional ' : '';
    if (this.#file.syntax === 'editions') return '';
    return field.label === Label.REQUIRED ? 'required ' : 'optional ';
  }

  #formatType(field: FieldDescriptorProto, scope: string): string {
    return field.typeName === ''
      ? (scalarNames.get(field.type) ?? '')
      : this.#formatTypeName(scope, field.typeName);
  }

  #printExtensions(
    extensions: readonly FieldDescriptorProto[],
    siblings: readonly DescriptorProto[],
    scope: string,
  ): void {
    for (const extendee of new Set(extensions.map((field) => field.extendee))) {
      if (this.#indent === '') this.#printLine('');
      this.#printBlock(`extend ${this.#formatTypeName(scope, extendee)}`, () => {
        for (const field of extensions)
          if (field.extendee === extendee) this.#printField(field, siblings, scope);
      });
    }
  }

  #printEnum(type: EnumDescriptorProto): void {
    if (this.#indent === '') this.#printLine('');
    this.#printBlock(`${formatVisibility(type.visibility)}enum ${type.name}`, () => {
      this.#printLines(optionStatements(type.options));
      for (const { name, number, options } of type.value) {
        this.#printLine(`${name} = ${number}${bracketOptions([], options)};`);
      }
      this.#printReserved(
        type,
        type.reservedRange.map(({ start, end }) => formatRange(start, end, 2 ** 31 - 1)),
      );
    });
  }

  #printReserved(
    { reservedName }: { readonly reservedName: readonly string[] },
    ranges: readonly string[],
  ): void {
    if (ranges.length > 0) this.#printLine(`reserved ${ranges.join(', ')};`);
    const names = this.#file.syntax === 'editions' ? reservedName : reservedName.map(quoteString);
    if (names.length > 0) this.#printLine(`reserved ${names.join(', ')};`);
  }

  #printService(service: ServiceDescriptorProto, scope: string): void {
    this.#printLine('');
    this.#printBlock(`service ${service.name}`, () => {
      this.#printLines(optionStatements(service.options));
      for (const method of service.method) {
        const input = `${method.clientStreaming ? 'stream ' : ''}${this.#formatTypeName(scope, method.inputType)}`;
        const output = `${method.serverStreaming ? 'stream ' : ''}${this.#formatTypeName(scope, method.outputType)}`;
        const options = optionStatements(method.options);
        const head = `rpc ${method.name}(${input}) returns (${output})`;
        if (options.length === 0) this.#printLine(`${head};`);
        else this.#printBlock(head, () => this.#printLines(options));
      }
    });
  }
}

function formatEdition({ edition }: FileDescriptorProto): string {
  const years: Readonly<Record<number, string>> = { 1000: '2023', 1001: '2024', 1002: '2026' };
  return years[edition] ?? String(edition);
}

function formatVisibility(visibility: SymbolVisibility): string {
  if (visibility === SymbolVisibility.VISIBILITY_EXPORT) return 'export ';
  return visibility === SymbolVisibility.VISIBILITY_LOCAL ? 'local ' : '';
}

/** Returns true for a member of an explicit oneof. A proto3 `optional` field only has a synthetic one. */
function isInOneof(field: FieldDescriptorProto): boolean {
  return Object.hasOwn(field, 'oneofIndex') && !field.proto3Optional;
}

/** Returns the names of group messages, which are printed inside their fields. */
function groupNames(fields: readonly FieldDescriptorProto[]): ReadonlySet<string> {
  const groups = fields.filter(({ type }) => type === Type.GROUP);
  return new Set(groups.map(({ typeName }) => typeName.slice(typeName.lastIndexOf('.') + 1)));
}

function formatRange(first: number, last: number, max: number): string {
  return first === last ? String(first) : `${first} to ${last >= max ? 'max' : last}`;
}

function formatDefault({ type, defaultValue }: FieldDescriptorProto): string {
  if (type === Type.BYTES) return `"${defaultValue}"`;
  return type === Type.STRING ? quoteString(defaultValue) : defaultValue;
}
