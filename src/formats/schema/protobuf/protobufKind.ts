/**
 * Implements `SchemaKindHandler` for Protobuf. It also converts a schema to the two formats that a registry
 * can return: `.proto` text and a base64 descriptor.
 */
import type { SchemaKindHandler } from '../kind.ts';
import type { Incompatibility, SchemaSource } from '../schema.ts';
import { findProtobufIncompatibilities, type ProtobufIncompatibility } from './compatibility.ts';
import {
  findProtobufProblems,
  isDescriptor,
  type LinkedFile,
  readLinkedFile,
  readSchemaText,
} from './files.ts';
import { base64Encode, FileDescriptorProtoSchema, toBinary } from './library.ts';
import { printProtoFile } from './printFile.ts';
import { readProtobuf } from './protobuf.ts';
import { registryFiles } from './registryFiles.ts';
import { wellKnownFiles } from './wellKnown.ts';

export const protobuf: SchemaKindHandler = {
  read: ({ text, references }, message) => readProtobuf(text, references, message),
  problems: ({ text, references }) => findProtobufProblems(text, references),
  incompatibilities: (reader, writer) => {
    const newer = linkSource(reader);
    return findProtobufIncompatibilities(newer, linkSource(writer)).map((incompatibility) =>
      locateIncompatibility(incompatibility, newer),
    );
  },
  canonicalText: (source) => printProtoFile(linkSource(source).file.descriptor, 'registry'),
  // Handwritten text is returned unchanged, which preserves its comments.
  readableText: (source) =>
    isDescriptor(source.text) || source.text.includes('map_entry')
      ? printProtoFile(linkSource(source).file.descriptor, 'reader')
      : source.text,
  referencedNames: (text) =>
    readSchemaText(text, '').descriptor.dependency.filter((path) => !isBuiltIn(path)),
};

/**
 * Returns a schema as text. A descriptor is printed so that each message keeps its index.
 * @throws {SchemaError}
 */
export function protobufText(source: SchemaSource): string {
  return isDescriptor(source.text) ? protobuf.canonicalText(source) : source.text;
}

/**
 * Returns the file descriptor in base64, for `format=serialized`.
 * @throws {SchemaError}
 */
export function protobufDescriptor(source: SchemaSource, path = 'default'): string {
  const { descriptor } = linkSource(source).file;
  descriptor.name = path;
  return base64Encode(toBinary(FileDescriptorProtoSchema, descriptor));
}

function linkSource({ text, references }: SchemaSource): LinkedFile {
  return readLinkedFile(text, references);
}

function isBuiltIn(path: string): boolean {
  return registryFiles.has(path) || wellKnownFiles.some(({ proto }) => proto.name === path);
}

/**
 * Sets the range of an incompatibility to the name of the affected field or oneof. If the field was removed,
 * the range is the name of the message.
 */
function locateIncompatibility(
  incompatibility: ProtobufIncompatibility,
  { file, registry }: LinkedFile,
): Incompatibility {
  const [, typeName = '', part] = incompatibility.location.split('/');
  const message = registry.getMessage(typeName);
  const declared =
    message?.fields.find(({ number }) => String(number) === part) ??
    message?.oneofs.find(({ name }) => name === part) ??
    message;
  const range = declared && file.ranges.get(declared.proto);
  return range ? { ...incompatibility, range: { start: range.start, end: range.end } } : incompatibility;
}
