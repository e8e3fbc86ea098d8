/** The metadata of a schema version, as in Confluent's data contracts. */
export interface VersionMetadata {
  readonly tags?: Readonly<Record<string, readonly string[]>>;
  readonly properties?: Readonly<Record<string, string>>;
  /** The names of the properties that contain secrets. */
  readonly sensitive?: readonly string[];
}

/** Returns false for absent metadata or rules, and for those that have only empty parts. */
export function hasContent(contract: object | undefined): boolean {
  return Object.values(contract ?? {}).some((part) => Object.keys(part ?? {}).length > 0);
}

export function hasSecrets({ properties, sensitive }: VersionMetadata = {}): boolean {
  return Object.keys(properties ?? {}).some((name) => sensitive?.includes(name));
}

/** Also omits the empty parts, which only some registries return. */
export function omitSecrets({ tags, properties, sensitive }: VersionMetadata = {}): VersionMetadata {
  const kept = Object.entries(properties ?? {}).filter(([name]) => !sensitive?.includes(name));
  const parts = Object.entries({ tags, properties: Object.fromEntries(kept), sensitive });
  return Object.fromEntries(parts.filter(([, part]) => Object.keys(part ?? {}).length > 0));
}
