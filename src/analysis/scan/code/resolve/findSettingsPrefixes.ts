/** Finds the classes that a framework binds to a section of the configuration. */

/** Returns the prefixes that Spring, Micronaut and Quarkus annotations declare, by class name. */
export function findSettingsPrefixes(text: string): ReadonlyMap<string, string> {
  const annotatedClassPattern =
    /@(?:ConfigurationProperties|ConfigMapping)\b(?:\([^"()]{0,80}"([^"]*)")?[^{;]{0,600}?\b(?:class|record|interface)\s+(\w+)/g;
  return new Map(
    Array.from(text.matchAll(annotatedClassPattern), ([, prefix = '', name = '']) => [name, prefix]),
  );
}
