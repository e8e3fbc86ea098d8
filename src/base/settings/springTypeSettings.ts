/** The settings with which Spring's JSON deserializer resolves the header `__TypeId__` to a class. */
import { matchesPattern } from '../text/wildcard.ts';

export interface TypeSettings {
  /** The class names by type ID. */
  readonly mappings: ReadonlyMap<string, string>;
  /** A pattern can contain `*`. */
  readonly trustedPackages: readonly string[];
  readonly defaultTypes: readonly string[];
}

/** @param listValues returns the values of a client property, which has its name in lowercase */
export function parseTypeSettings(listValues: (property: string) => readonly string[]): TypeSettings {
  const listItems = (name: string): readonly string[] =>
    listValues(`spring.json.${name}`).flatMap((text) =>
      text.replaceAll(/\s/g, '').split(',').filter(Boolean),
    );
  const pairs = listItems('type.mapping').map((pair) => pair.split(':'));
  return {
    mappings: new Map(pairs.map(([typeId = '', className = '']) => [typeId, className])),
    trustedPackages: listItems('trusted.packages'),
    defaultTypes: listItems('value.default.type'),
  };
}

/** Spring also trusts the packages of mapped classes and of the default type, with their subpackages. */
export function isTrustedType(typeId: string, settings: TypeSettings): boolean {
  const implied = [...settings.mappings.values(), ...settings.defaultTypes]
    .map(getPackageName)
    .flatMap((name) => [name, `${name}.*`]);
  const packageName = getPackageName(typeId);
  return ['java.util', 'java.lang', ...settings.trustedPackages, ...implied].some((pattern) =>
    matchesPattern(pattern, packageName),
  );
}

export function getPackageName(className: string): string {
  return className.slice(0, Math.max(0, className.lastIndexOf('.')));
}
