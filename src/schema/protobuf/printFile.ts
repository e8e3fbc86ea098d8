/**
 * A file's descriptor → `.proto` text. Comments are not in descriptors, and options of one's own only where a
 * text had them.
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
import { shortNames } from './link.ts';
import { bracketOptions, optionStatements, quoted } from './printOptions.ts';
import { jsonNameOf, scalarTypes } from './readField.ts';
import { maxFieldNumber } from './reading.ts';

/**
 * `registry`: as registries write it, where the entries of a `map<…>` are messages, so that those after them
 * keep their place, and the names of types are full. `reader`: as a person writes it.
 */
export type ProtoStyle = 'registry' | 'reader';

export function printProtoFile(file: FileDescriptorProto, style: ProtoStyle): string {
  return new Printer(file, style).print();
}

const scalarNames: ReadonlyMap<Type, string> = new Map(
  Array.from(scalarTypes, ([name, type]) => [type, name]),
);

class Printer {
  readonly #file: FileDescriptorProto;
  readonly #style: ProtoStyle;
  readonly #nameOf: (scope: string, fullName: string) => string;
  readonly #lines: string[] = [];
  #indent = '';

  constructor(file: FileDescriptorProto, style: ProtoStyle) {
    this.#file = file;
    this.#style = style;
    this.#nameOf = style === 'registry' ? (_, fullName) => fullName : shortNames(file);
  }

  print(): string {
    const file = this.#file;
    const isEdition = file.syntax === 'editions';
    this.#line(isEdition ? `edition = "${editionOf(file)}";` : `syntax = "${file.syntax || 'proto2'}";`);
    if (file.package !== '') this.#line(`package ${file.package};`);
    this.#section([
      ...file.dependency.map((path, index) => {
        const isPublic = file.publicDependency.includes(index);
        return `import ${isPublic ? 'public ' : file.weakDependency.includes(index) ? 'weak ' : ''}${quoted(path)};`;
      }),
      ...file.optionDependency.map((path) => `import option ${quoted(path)};`),
    ]);
    this.#section(optionStatements(file.options));
    const scope = file.package === '' ? '' : `.${file.package}`;
    const groups = groupsOf(file.extension);
    for (const type of file.enumType) this.#enum(type);
    for (const message of file.messageType) if (!groups.has(message.name)) this.#message(message, scope);
    this.#extensions(file.extension, file.messageType, scope);
    for (const service of file.service) this.#service(service, `${scope}.${service.name}`);
    return `${this.#lines.join('\n')}\n`;
  }

  #line(text: string): void {
    this.#lines.push(text === '' ? '' : this.#indent + text);
  }

  #all(lines: readonly string[]): void {
    for (const line of lines) this.#line(line);
  }

  /** After an empty line, if there is anything. */
  #section(lines: readonly string[]): void {
    if (lines.length > 0) this.#line('');
    this.#all(lines);
  }

  #block(head: string, printBody: () => void): void {
    this.#line(`${head} {`);
    this.#indent += '  ';
    printBody();
    this.#indent = this.#indent.slice(2);
    this.#line('}');
  }

  #message(message: DescriptorProto, scope: string): void {
    if (this.#indent === '') this.#line('');
    const head = `${visibilityOf(message.visibility)}message ${message.name}`;
    this.#block(head, () => this.#messageBody(message, `${scope}.${message.name}`));
  }

  #messageBody(message: DescriptorProto, scope: string): void {
    this.#all(optionStatements(message.options));
    const groups = groupsOf([...message.field, ...message.extension]);
    for (const type of message.enumType) this.#enum(type);
    for (const nested of message.nestedType) {
      const isMap = this.#style === 'reader' && nested.options?.mapEntry;
      if (!isMap && !groups.has(nested.name)) this.#message(nested, scope);
    }
    const printed = new Set<number>();
    for (const field of message.field) {
      if (!isInOneof(field)) {
        this.#field(field, message.nestedType, scope);
      } else if (!printed.has(field.oneofIndex)) {
        printed.add(field.oneofIndex);
        this.#oneof(message, field.oneofIndex, scope);
      }
    }
    this.#extensions(message.extension, message.nestedType, scope);
    for (const { start, end, options } of message.extensionRange) {
      this.#line(`extensions ${rangeOf(start, end - 1, maxFieldNumber)}${bracketOptions([], options)};`);
    }
    this.#reserved(
      message,
      message.reservedRange.map(({ start, end }) => rangeOf(start, end - 1, maxFieldNumber)),
    );
  }

  #oneof(message: DescriptorProto, index: number, scope: string): void {
    const oneof = message.oneofDecl[index];
    this.#block(`oneof ${oneof?.name}`, () => {
      this.#all(optionStatements(oneof?.options));
      for (const field of message.field) {
        if (isInOneof(field) && field.oneofIndex === index) this.#field(field, message.nestedType, scope);
      }
    });
  }

  #field(field: FieldDescriptorProto, siblings: readonly DescriptorProto[], scope: string): void {
    const message = siblings.find(({ name }) => `${scope}.${name}` === field.typeName);
    const isMap = this.#style === 'reader' && message?.options?.mapEntry === true;
    const pseudo = [
      ...(field.defaultValue === '' && !Object.hasOwn(field, 'defaultValue')
        ? []
        : [`default = ${defaultOf(field)}`]),
      ...(field.jsonName === '' || field.jsonName === jsonNameOf(field.name)
        ? []
        : [`json_name = ${quoted(field.jsonName)}`]),
    ];
    const options = bracketOptions(pseudo, field.options);
    if (field.type === Type.GROUP && message !== undefined) {
      const head = `${this.#labelOf(field)}group ${message.name} = ${field.number}${options}`;
      this.#block(head, () => this.#messageBody(message, `${scope}.${message.name}`));
      return;
    }
    const type = isMap
      ? `map<${message.field.map((part) => this.#typeOf(part, scope)).join(', ')}>`
      : this.#labelOf(field) + this.#typeOf(field, scope);
    this.#line(`${type} ${field.name} = ${field.number}${options};`);
  }

  #labelOf(field: FieldDescriptorProto): string {
    if (field.label === Label.REPEATED) return 'repeated ';
    if (isInOneof(field)) return '';
    if (this.#file.syntax === 'proto3') return field.proto3Optional ? 'optional ' : '';
    if (this.#file.syntax === 'editions') return '';
    return field.label === Label.REQUIRED ? 'required ' : 'optional ';
  }

  #typeOf(field: FieldDescriptorProto, scope: string): string {
    return field.typeName === '' ? (scalarNames.get(field.type) ?? '') : this.#nameOf(scope, field.typeName);
  }

  #extensions(
    extensions: readonly FieldDescriptorProto[],
    siblings: readonly DescriptorProto[],
    scope: string,
  ): void {
    for (const extendee of new Set(extensions.map((field) => field.extendee))) {
      if (this.#indent === '') this.#line('');
      this.#block(`extend ${this.#nameOf(scope, extendee)}`, () => {
        for (const field of extensions) if (field.extendee === extendee) this.#field(field, siblings, scope);
      });
    }
  }

  #enum(type: EnumDescriptorProto): void {
    if (this.#indent === '') this.#line('');
    this.#block(`${visibilityOf(type.visibility)}enum ${type.name}`, () => {
      this.#all(optionStatements(type.options));
      for (const { name, number, options } of type.value) {
        this.#line(`${name} = ${number}${bracketOptions([], options)};`);
      }
      this.#reserved(
        type,
        type.reservedRange.map(({ start, end }) => rangeOf(start, end, 2 ** 31 - 1)),
      );
    });
  }

  #reserved({ reservedName }: { readonly reservedName: readonly string[] }, ranges: readonly string[]): void {
    if (ranges.length > 0) this.#line(`reserved ${ranges.join(', ')};`);
    const names = this.#file.syntax === 'editions' ? reservedName : reservedName.map(quoted);
    if (names.length > 0) this.#line(`reserved ${names.join(', ')};`);
  }

  #service(service: ServiceDescriptorProto, scope: string): void {
    this.#line('');
    this.#block(`service ${service.name}`, () => {
      this.#all(optionStatements(service.options));
      for (const method of service.method) {
        const input = `${method.clientStreaming ? 'stream ' : ''}${this.#nameOf(scope, method.inputType)}`;
        const output = `${method.serverStreaming ? 'stream ' : ''}${this.#nameOf(scope, method.outputType)}`;
        const options = optionStatements(method.options);
        const head = `rpc ${method.name}(${input}) returns (${output})`;
        if (options.length === 0) this.#line(`${head};`);
        else this.#block(head, () => this.#all(options));
      }
    });
  }
}

function editionOf({ edition }: FileDescriptorProto): string {
  const years: Readonly<Record<number, string>> = { 1000: '2023', 1001: '2024', 1002: '2026' };
  return years[edition] ?? String(edition);
}

function visibilityOf(visibility: SymbolVisibility): string {
  if (visibility === SymbolVisibility.VISIBILITY_EXPORT) return 'export ';
  return visibility === SymbolVisibility.VISIBILITY_LOCAL ? 'local ' : '';
}

/** One that a person has written: `optional` of proto3 makes one for itself. */
function isInOneof(field: FieldDescriptorProto): boolean {
  return Object.hasOwn(field, 'oneofIndex') && !field.proto3Optional;
}

/** The names of messages that stand in their field. */
function groupsOf(fields: readonly FieldDescriptorProto[]): ReadonlySet<string> {
  const groups = fields.filter(({ type }) => type === Type.GROUP);
  return new Set(groups.map(({ typeName }) => typeName.slice(typeName.lastIndexOf('.') + 1)));
}

function rangeOf(first: number, last: number, max: number): string {
  return first === last ? String(first) : `${first} to ${last >= max ? 'max' : last}`;
}

function defaultOf({ type, defaultValue }: FieldDescriptorProto): string {
  if (type === Type.BYTES) return `"${defaultValue}"`;
  return type === Type.STRING ? quoted(defaultValue) : defaultValue;
}
