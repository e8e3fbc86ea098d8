/**
 * Determines the header `__TypeId__` that a Spring listener resolves to a class, or that a publisher sends.
 */
import {
  isTrustedType,
  parseTypeSettings,
  type TypeSettings,
} from '../../../../base/settings/springTypeSettings.ts';
import type { DeclaredTypeId } from '../../../../formats/messages/shape/declaredPayload.ts';
import { type ClientProperties, getSerializerClass, unknownValue } from './clientProperties.ts';

/** A class name without a package comes from a wildcard import. */
const springJsonPattern = /^(?:org\.springframework\.[\w.]+\.)?(?:Jackson)?Json(?:Serializer|Deserializer)$/;

export function usesSpringJson(properties: ClientProperties, kind: 'serializer' | 'deserializer'): boolean {
  return springJsonPattern.test(getSerializerClass(properties, 'value', kind) ?? '');
}

export function getTypeSettings({ values }: ClientProperties): TypeSettings {
  return parseTypeSettings((property) => [values.get(property) ?? '']);
}

/**
 * The deserializer tries a type method, then the header, and then the default type. It looks the header up in
 * the mappings, and otherwise loads the class if its package is trusted.
 */
export function findListenerTypeId(
  className: string,
  properties: ClientProperties,
  supertypes: readonly string[] = [],
): DeclaredTypeId | undefined {
  if (properties.mayUseSpringJson) return { values: [className], isRequired: false, isIgnored: false };
  if (!usesSpringJson(properties, 'deserializer')) return undefined;
  const { values } = properties;
  if (values.get('spring.json.use.type.headers') === 'false' || values.has('spring.json.value.type.method'))
    return { values: [], isRequired: false, isIgnored: true };
  const settings = getTypeSettings(properties);
  const isUnknown = (text: string): boolean => text === unknownValue || text.includes('${');
  const mayBeTrusted = [...settings.trustedPackages, ...settings.defaultTypes].some(isUnknown);
  const isLoadable =
    !settings.mappings.has(className) && (mayBeTrusted || isTrustedType(className, settings));
  const typeId: DeclaredTypeId = {
    values: [...listTokens(className, settings), ...(isLoadable ? [className] : [])],
    isRequired: !settings.defaultTypes.includes(className),
    isIgnored: false,
  };
  // Jackson can select a subtype of the default type, for example with `@JsonTypeInfo`.
  const mayUseDefaultType = settings.defaultTypes.some(
    (name) => isUnknown(name) || supertypes.includes(name),
  );
  return typeId.isRequired && mayUseDefaultType ? { ...typeId, mayUseDefaultType } : typeId;
}

export function findPublisherTypeId(
  className: string,
  properties: ClientProperties,
): DeclaredTypeId | undefined {
  const addsHeader = properties.values.get('spring.json.add.type.headers') !== 'false';
  if (!addsHeader || !usesSpringJson(properties, 'serializer')) return undefined;
  const [token = className] = listTokens(className, getTypeSettings(properties));
  return { values: [token], isRequired: false, isIgnored: false };
}

function listTokens(className: string, { mappings }: TypeSettings): readonly string[] {
  return [...mappings].flatMap(([token, mapped]) =>
    mapped === className && token !== unknownValue ? token : [],
  );
}
