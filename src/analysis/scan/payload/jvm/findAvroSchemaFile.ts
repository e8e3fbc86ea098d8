/** Finds the `.avsc` file from which the build generates a class. */
import { getMember, parseJsonWithComments } from '../../../../formats/schema/exactJson.ts';
import type { PayloadSite } from '../payloadType.ts';
import type { ClassIndex } from './classIndex.ts';
import { getBinaryName } from './jvmClass.ts';
import { getSimpleName, type JvmType } from './jvmType.ts';

/** Leaves most of the workspace's limit on reads to the source files. */
const maxReadSchemas = 200;

/** @param deserializer the class name in the listener's settings */
export function findAvroSchemaFile(
  type: JvmType,
  deserializer: string | undefined,
  index: ClassIndex,
): PayloadSite['schemaFile'] {
  const declared = index.resolve(type);
  if (declared !== undefined && !/\bSpecificRecordBase$/.test(declared.superclass?.name ?? ''))
    return undefined;
  const name = getSimpleName(type);
  const className = declared
    ? getBinaryName(declared)
    : (type.scope.file.imports.get(type.name) ?? type.name);
  const isNamedAlike = (path: string): boolean =>
    path.replaceAll(/[-_]/g, '').toLowerCase().endsWith(`${name.toLowerCase()}.avsc`);
  const path = index.workspace
    .findFiles(type.scope.file.path, /\.avsc$/)
    .toSorted((a, b) => Number(isNamedAlike(b)) - Number(isNamedAlike(a)))
    .slice(0, maxReadSchemas)
    .find((candidate) => {
      const text = index.workspace.read(candidate) ?? '';
      const fullName = text.includes(name) ? readRecordName(text) : undefined;
      // The package is unknown if the listener shares it, or imports all of it.
      return fullName === className || (className === name && fullName?.endsWith(`.${name}`));
    });
  if (path === undefined) return undefined;
  return { type: readsPlainAvro(deserializer, index) ? 'file' : 'registeredFile', path };
}

function readRecordName(text: string): string | undefined {
  const { node } = parseJsonWithComments(text);
  if (node === undefined) return undefined;
  const [type, name, namespace] = ['type', 'name', 'namespace'].map((key) => {
    const member = getMember(node, key);
    return member?.type === 'string' ? member.value : undefined;
  });
  if (type !== 'record' || name === undefined) return undefined;
  return namespace && !name.includes('.') ? `${namespace}.${name}` : name;
}

/** A project's own deserializer that uses Avro's decoder, but no registry, expects no schema ID. */
function readsPlainAvro(deserializer: string | undefined, index: ClassIndex): boolean {
  const own = index.findClass(deserializer ?? '');
  const source = (own && index.workspace.read(own.file.path)) ?? '';
  return source.includes('DecoderFactory') && !/confluent|apicurio|registry/i.test(source);
}
