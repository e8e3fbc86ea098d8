/**
 * Parses a `.proto` text into the same descriptor as protoc. Type names remain unresolved until `link.ts`
 * runs. It supports proto2, proto3 and editions.
 */
import {
  create,
  type DescriptorProto,
  Edition,
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileOptionsSchema,
} from './library.ts';
import { buildOptions, type ParsedOption, readOption } from './options.ts';
import { type ProtoParseContext, setIfDefined } from './parseContext.ts';
import { readService } from './readEnum.ts';
import { readExtend, readType } from './readMessage.ts';
import { ProtoTokenizer, type SourceRange } from './tokens.ts';

export interface ProtoFile {
  readonly descriptor: FileDescriptorProto;
  /** The source ranges from `ProtoParseContext`. Both maps are empty if the file came from a descriptor. */
  readonly ranges: ReadonlyMap<object | string, SourceRange>;
  readonly typeRanges: ReadonlyMap<object, SourceRange>;
  /** The synthetic entry messages of `map<…>` fields. */
  readonly mapEntries: ReadonlySet<DescriptorProto>;
}

/** @throws {ProtoSyntaxError} At the first syntax error. */
export function readProtoFile(text: string, path: string): ProtoFile {
  const context: ProtoParseContext = {
    tokens: new ProtoTokenizer(text),
    file: create(FileDescriptorProtoSchema, { name: path }),
    ranges: new Map(),
    typeRanges: new Map(),
    mapEntries: new Set(),
  };
  const { tokens, file, ranges, typeRanges, mapEntries } = context;
  const options: ParsedOption[] = [];
  readSyntax(context);
  while (tokens.current.kind !== 'end') readDeclaration(context, options);
  setIfDefined(file, 'options', buildOptions(FileOptionsSchema, options, tokens));
  return { descriptor: file, ranges, typeRanges, mapEntries };
}

function readSyntax({ tokens, file }: ProtoParseContext): void {
  if (tokens.skip('syntax')) {
    tokens.expect('=');
    const token = tokens.current;
    const syntax = tokens.text();
    if (syntax !== 'proto2' && syntax !== 'proto3')
      tokens.failAt(token, 'The syntax must be proto2 or proto3.');
    if (syntax === 'proto3') file.syntax = syntax;
    tokens.expect(';');
  } else if (tokens.skip('edition')) {
    tokens.expect('=');
    const token = tokens.current;
    const edition = editions.get(tokens.text());
    if (edition === undefined)
      tokens.failAt(token, `The edition must be one of ${[...editions.keys()].join(', ')}.`);
    Object.assign(file, { syntax: 'editions', edition });
    tokens.expect(';');
  }
}

const editions: ReadonlyMap<string, Edition> = new Map([
  ['2023', Edition.EDITION_2023],
  ['2024', Edition.EDITION_2024],
  ['2026', Edition.EDITION_2026],
]);

function readDeclaration(context: ProtoParseContext, options: ParsedOption[]): void {
  const { tokens, file } = context;
  if (tokens.skip(';')) return;
  if (tokens.skip('package')) {
    file.package = tokens.fullName('the name of the package').text;
    tokens.expect(';');
  } else if (tokens.skip('import')) {
    readImport(context);
  } else if (tokens.skip('option')) {
    options.push(readOption(tokens));
    tokens.expect(';');
  } else if (tokens.skip('extend')) {
    readExtend(context, file);
  } else if (tokens.skip('service')) {
    readService(context);
  } else if (!readType(context, file.messageType, file.enumType, 1)) {
    tokens.fail('message, enum, import, option, package, service or extend');
  }
}

function readImport({ tokens, file, ranges }: ProtoParseContext): void {
  const index = file.dependency.length;
  const isOption = tokens.skip('option');
  if (tokens.skip('public')) file.publicDependency.push(index);
  else if (tokens.skip('weak')) file.weakDependency.push(index);
  const { start, end } = tokens.current;
  const path = tokens.text();
  ranges.set(path, { start, end });
  (isOption ? file.optionDependency : file.dependency).push(path);
  tokens.expect(';');
}
