/** Combines the type of a message with the client's settings into the result of the reader. */

import type { PayloadSite, PayloadType, TopicSite } from '../payloadType.ts';
import type { ClassIndex } from './classIndex.ts';
import { findSerializerFormat } from './clientConfig.ts';
import { type ClientProperties, getSerializerClass } from './clientProperties.ts';
import { findAvroSchemaFile } from './findAvroSchemaFile.ts';
import { findListenerTypeId, findPublisherTypeId, usesSpringJson } from './findTypeId.ts';
import { JsonBinder, type JsonMapper } from './jsonBinder.ts';
import { getBinaryName, isAbstract } from './jvmClass.ts';
import { formatType, getSimpleName, type JvmType, toType } from './jvmType.ts';
import { findTypeInfo, listSubtypes } from './typeInfo.ts';
import { isUntyped } from './unwrapMessage.ts';

export interface MessageSource extends Pick<PayloadSite, 'site' | 'key' | 'headers'> {
  readonly role: TopicSite['role'];
  readonly properties: ClientProperties;
}

const maxSubclasses = 12;
const generatedPattern = /\b(?:SpecificRecord(?:Base)?|GenericRecord|GeneratedMessage\w*)$/;

/**
 * Returns no site for a message that is neither plain JSON nor read with an Avro schema of the project.
 * Returns one site per subclass if a field or the type header selects among them.
 */
export function describeMessage(
  type: JvmType,
  mapper: JsonMapper,
  { role, properties, ...parts }: MessageSource,
  index: ClassIndex,
): readonly PayloadSite[] {
  const kind = role === 'reads' ? 'deserializer' : 'serializer';
  const serializer = getSerializerClass(properties, 'value', kind);
  const format = findSerializerFormat(serializer ?? '');
  if (isUntyped(type)) return [];
  const mayReadAvro = role === 'reads' && (format ?? 'avro') === 'avro';
  const schemaFile = mayReadAvro ? findAvroSchemaFile(type, serializer, index) : undefined;
  if (schemaFile !== undefined) {
    const typeName = formatType(type);
    const value = { kind: 'reference', name: typeName, resolve: () => undefined } as const;
    return [{ ...parts, typeName, value, schemaFile }];
  }
  if ((format ?? 'string') !== 'string' || isGenerated(type, index)) return [];
  const binder = new JsonBinder(index, mapper);
  const value = binder.convert(type);
  if (value.kind !== 'reference' && value.kind !== 'list') return [];
  const declared = index.resolve(type);
  const describe = (concrete: JvmType): PayloadSite => {
    const site = { ...parts, typeName: formatType(concrete), value: binder.convert(concrete) };
    const resolved = index.resolve(concrete);
    const className = resolved ? getBinaryName(resolved) : concrete.scope.file.imports.get(concrete.name);
    if (className === undefined || value.kind === 'list') return site;
    if (role === 'writes') return { ...site, typeId: findPublisherTypeId(className, properties) };
    const ancestors = resolved ? index.listAncestors({ declared: resolved, arguments: [] }) : [];
    const supertypes = ancestors.map((ancestor) => getBinaryName(ancestor.declared));
    const typeId = findListenerTypeId(className, properties, supertypes);
    // The header names only the raw class, so it would replace a default type that has type arguments.
    const losesArguments = concrete.arguments.length > 0 && typeId?.isRequired === false;
    return { ...site, typeId: losesArguments ? { ...typeId, values: [] } : typeId };
  };
  const base = describe(type);
  if (declared === undefined) return [base];
  const typeInfo = findTypeInfo({ declared, arguments: [] }, index);
  if (typeInfo === undefined) {
    if (!isAbstract(declared)) return [base];
    if (!usesSpringJson(properties, kind)) return [];
    const subclasses = index.listSubclasses(declared);
    const sites = subclasses.slice(0, maxSubclasses).map(toType).map(describe);
    if (subclasses.length <= maxSubclasses) return sites;
    return sites.map((site) => ({
      ...site,
      gaps: [{ field: '', typeName: base.typeName, reason: 'untraced' }],
    }));
  }
  const subtypes = listSubtypes(declared, typeInfo, index).map((subtype) => {
    const site = subtype === declared ? base : describe(toType(subtype));
    const discriminator = findDiscriminator(site.value);
    if (role === 'writes' || base.typeId === undefined) return { ...site, discriminator };
    // The field selects the subtype, so a header that names the base class also works.
    const values = [...new Set([...(site.typeId?.values ?? []), ...base.typeId.values])];
    return { ...site, discriminator, typeId: { ...base.typeId, values } };
  });
  return subtypes.length > 0 ? subtypes : [base];
}

/** The property of `@JsonTypeInfo` is the first field of a subtype. */
function findDiscriminator(subtype: PayloadType): PayloadSite['discriminator'] {
  const object = subtype.kind === 'reference' ? subtype.resolve()?.type : undefined;
  const field = object?.kind === 'object' ? object.fields[0] : undefined;
  if (field?.type.kind !== 'enum') return undefined;
  const [value, other] = field.type.values;
  if (value === undefined || other !== undefined) return undefined;
  return { kind: 'field', name: field.name, value };
}

/** The classes that Avro and Protobuf generate are usually in a build folder, which is not scanned. */
function isGenerated(type: JvmType, index: ClassIndex): boolean {
  const declared = index.resolve(type);
  if (declared !== undefined) return generatedPattern.test(declared.superclass?.name ?? '');
  const importedName = type.scope.file.imports.get(type.name) ?? type.name;
  return generatedPattern.test(getSimpleName(type)) || /avro|proto(?:buf|s)?\b/i.test(importedName);
}
