/** Reads the options of System.Text.Json and Json.NET that change the JSON. */
export type NamingPolicy = (name: string) => string;

export interface JsonOptions {
  readonly isJsonNet: boolean;
  readonly ignoresCase: boolean;
  readonly includesFields: boolean;
  readonly toPropertyName: NamingPolicy;
  /** Undefined if enums are numbers. */
  readonly toEnumName: NamingPolicy | undefined;
}

const keepName: NamingPolicy = (name) => name;

/** @param code source code, or a summary of an options object in the same words */
export function readJsonOptions(code: string): JsonOptions | undefined {
  if (!/\bJson(?:Serializer|Convert)\b/.test(code)) return undefined;
  const isJsonNet = /\bJsonConvert\b/.test(code);
  const isWeb = /\bWeb\b/.test(code);
  const setting = isJsonNet
    ? /\w+NamingStrategy|CamelCasePropertyNames/.exec(code)?.[0]
    : /PropertyNamingPolicy\s*=\s*(?:new\s+)?([\w.]+)/.exec(code)?.[1];
  const toPropertyName = findNamingPolicy(setting ?? (isWeb ? 'CamelCase' : 'null'));
  if (toPropertyName === undefined) return undefined;
  return {
    isJsonNet,
    ignoresCase: isJsonNet || isWeb || /PropertyNameCaseInsensitive\s*=\s*true/.test(code),
    includesFields: isJsonNet || /IncludeFields\s*=\s*true/.test(code),
    toPropertyName,
    toEnumName: findEnumPolicy(code),
  };
}

/** Returns the policy of a converter that writes enums as strings, if the code has one. */
export function findEnumPolicy(code: string): NamingPolicy | undefined {
  const converter = /StringEnum(?:Member)?Converter(?:<\w+>)?(\([^)]*)?/.exec(code);
  return converter ? (findNamingPolicy(converter[1] ?? '') ?? keepName) : undefined;
}

/** Returns undefined for a custom policy. */
export function findNamingPolicy(name: string): NamingPolicy | undefined {
  if (/^null$|DefaultNamingStrategy/.test(name)) return keepName;
  // Leading capitals become lowercase, except for the one that starts the next word: `URLPath` → `urlPath`.
  if (/CamelCase/.test(name))
    return (text) => text.replace(/^[A-Z](?:[A-Z]*(?![a-z]))?/, (start) => start.toLowerCase());
  if (!/(?:Snake|Kebab)Case/.test(name)) return undefined;
  return (text) => {
    const words = text.replace(
      /(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g,
      /Snake/.test(name) ? '_' : '-',
    );
    return /Upper/.test(name) ? words.toUpperCase() : words.toLowerCase();
  };
}
