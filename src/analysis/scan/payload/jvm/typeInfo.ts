/** Applies `@JsonTypeInfo`, with which a message names its own subtype. */
import type { ObjectType, PayloadType } from '../payloadType.ts';
import { type Annotation, findAnnotation, getWord, listValues, readAnnotation } from './annotations.ts';
import type { BoundClass, ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import { readClassLiteral } from './expressions.ts';
import { getBinaryName, isAbstract, type JvmClass } from './jvmClass.ts';

export interface TypeInfo {
  /** The class that has the annotation. */
  readonly base: JvmClass;
  readonly annotation: Annotation;
  /** The classes in `@JsonSubTypes`, with the names that it gives them. */
  readonly subtypes: ReadonlyMap<JvmClass, string | undefined>;
}

const maxSubtypes = 30;

export function findTypeInfo(bound: BoundClass, index: ClassIndex): TypeInfo | undefined {
  const ancestors = index.listAncestors(bound).map(({ declared }) => declared);
  const base = ancestors.find((ancestor) => findAnnotation(ancestor, 'JsonTypeInfo'));
  const annotation = base && findAnnotation(base, 'JsonTypeInfo');
  if (base === undefined || annotation === undefined || getWord(annotation, 'use') === 'NONE')
    return undefined;
  const subtypes = new Map<JvmClass, string | undefined>();
  for (const owner of ancestors) {
    const entries = listValues(findAnnotation(owner, 'JsonSubTypes'), 'value').map(readAnnotation);
    for (const entry of entries.slice(0, maxSubtypes)) {
      const type = readClassLiteral(listValues(entry, 'value')[0], owner);
      const subtype = type && index.resolve(type);
      if (subtype !== undefined && !subtypes.has(subtype))
        subtypes.set(subtype, evaluateText(listValues(entry, 'name', 'names')[0], owner, index));
    }
  }
  return { base, annotation, subtypes };
}

/** Returns the concrete classes that a value of the declared class can have. */
export function listSubtypes(
  declared: JvmClass,
  { subtypes }: TypeInfo,
  index: ClassIndex,
): readonly JvmClass[] {
  if (subtypes.size === 0) return index.listSubclasses(declared).slice(0, maxSubtypes);
  const isAssignable = (subtype: JvmClass): boolean =>
    index
      .listAncestors({ declared: subtype, arguments: [] })
      .some((ancestor) => ancestor.declared === declared);
  return [...new Set([...subtypes.keys(), declared])].filter(
    (type) => !isAbstract(type) && isAssignable(type),
  );
}

export function addDiscriminator(
  object: ObjectType,
  subtype: JvmClass,
  typeInfo: TypeInfo,
  index: ClassIndex,
): PayloadType {
  const { annotation, base } = typeInfo;
  const use = getWord(annotation, 'use');
  const include = getWord(annotation, 'include');
  if (use === 'DEDUCTION') return object;
  // The contract has no tuples, and a custom resolver computes its IDs.
  if (use === 'CUSTOM' || include === 'WRAPPER_ARRAY') return { kind: 'any' };
  const [defaultProperty, id] = getTypeId(use, subtype, typeInfo, index);
  if (include === 'WRAPPER_OBJECT')
    return { kind: 'object', name: object.name, fields: [{ name: id, type: object, isRequired: true }] };
  const name = evaluateText(listValues(annotation, 'property')[0], base, index) ?? defaultProperty;
  const isRequired = !annotation.attributes.has('defaultImpl');
  const others = object.fields.filter((field) => field.name !== name);
  return { ...object, fields: [{ name, type: { kind: 'enum', values: [id] }, isRequired }, ...others] };
}

/** Returns the default name of the property, and its value. */
function getTypeId(
  use: string | undefined,
  subtype: JvmClass,
  { base, subtypes }: TypeInfo,
  index: ClassIndex,
): readonly [string, string] {
  const className = getBinaryName(subtype);
  if (use === 'CLASS') return ['@class', className];
  if (use === 'MINIMAL_CLASS') return ['@c', className.replace(`${base.file.packageName}.`, '.')];
  const ownName = evaluateText(
    listValues(findAnnotation(subtype, 'JsonTypeName'), 'value')[0],
    subtype,
    index,
  );
  const defaultName = use === 'SIMPLE_NAME' ? subtype.name : className.slice(className.lastIndexOf('.') + 1);
  return ['@type', subtypes.get(subtype) ?? ownName ?? defaultName];
}
