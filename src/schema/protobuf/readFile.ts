/**
 * Text of a `.proto` file → its descriptor, as protoc makes it, but for the names of types: those stay as
 * they are written until `link.ts` has found them. Reads proto2, proto3 and editions.
 */
import {
  create,
  type DescriptorProto,
  Edition,
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileOptionsSchema,
} from './library.ts';
import { optionsOf, readOption, type WrittenOption } from './options.ts';
import { readService } from './readEnum.ts';
import { type Reading, set } from './reading.ts';
import { readExtend, readType } from './readMessage.ts';
import { type Place, Tokens } from './tokens.ts';

export interface ProtoFile {
  readonly descriptor: FileDescriptorProto;
  /** As `Reading` has them; both are empty where the file came as a descriptor. */
  readonly places: ReadonlyMap<object | string, Place>;
  readonly typePlaces: ReadonlyMap<object, Place>;
  /** Messages that no one has written: the entries of `map<…>`. */
  readonly mapEntries: ReadonlySet<DescriptorProto>;
}

/** @throws {ProtoFault} at the first place that cannot be read */
export function readProtoFile(text: string, path: string): ProtoFile {
  const reading: Reading = {
    tokens: new Tokens(text),
    file: create(FileDescriptorProtoSchema, { name: path }),
    places: new Map(),
    typePlaces: new Map(),
    mapEntries: new Set(),
  };
  const { tokens, file, places, typePlaces, mapEntries } = reading;
  const options: WrittenOption[] = [];
  readSyntax(reading);
  while (tokens.now.kind !== 'end') readDeclaration(reading, options);
  set(file, 'options', optionsOf(FileOptionsSchema, options, tokens));
  return { descriptor: file, places, typePlaces, mapEntries };
}

function readSyntax({ tokens, file }: Reading): void {
  if (tokens.skip('syntax')) {
    tokens.expect('=');
    const place = tokens.now;
    const syntax = tokens.text();
    if (syntax !== 'proto2' && syntax !== 'proto3') tokens.refuse(place, 'The syntax is proto2 or proto3.');
    if (syntax === 'proto3') file.syntax = syntax;
    tokens.expect(';');
  } else if (tokens.skip('edition')) {
    tokens.expect('=');
    const place = tokens.now;
    const edition = editions.get(tokens.text());
    if (edition === undefined)
      tokens.refuse(place, `The edition is one of ${[...editions.keys()].join(', ')}.`);
    Object.assign(file, { syntax: 'editions', edition });
    tokens.expect(';');
  }
}

const editions: ReadonlyMap<string, Edition> = new Map([
  ['2023', Edition.EDITION_2023],
  ['2024', Edition.EDITION_2024],
  ['2026', Edition.EDITION_2026],
]);

function readDeclaration(reading: Reading, options: WrittenOption[]): void {
  const { tokens, file } = reading;
  if (tokens.skip(';')) return;
  if (tokens.skip('package')) {
    file.package = tokens.fullName('the name of the package').text;
    tokens.expect(';');
  } else if (tokens.skip('import')) {
    readImport(reading);
  } else if (tokens.skip('option')) {
    options.push(readOption(tokens));
    tokens.expect(';');
  } else if (tokens.skip('extend')) {
    readExtend(reading, file);
  } else if (tokens.skip('service')) {
    readService(reading);
  } else if (!readType(reading, file.messageType, file.enumType, 1)) {
    tokens.fail('message, enum, import, option, package, service or extend');
  }
}

function readImport({ tokens, file, places }: Reading): void {
  const index = file.dependency.length;
  const isOption = tokens.skip('option');
  if (tokens.skip('public')) file.publicDependency.push(index);
  else if (tokens.skip('weak')) file.weakDependency.push(index);
  const { start, end } = tokens.now;
  const path = tokens.text();
  places.set(path, { start, end });
  (isOption ? file.optionDependency : file.dependency).push(path);
  tokens.expect(';');
}
