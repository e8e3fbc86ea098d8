/** Parses and formats configs as users type them: `cleanup.policy=compact,delete, retention.ms=1000`. */

/** Values can contain commas, so a comma is a separator only if a name and `=` follow it. */
const separator = /[,;]\s*(?=[a-z][a-z0-9.]*\s*=)/i;
const configPattern = /^\s*([a-z][a-z0-9.]*)\s*=\s*(.*?)\s*[,;]?\s*$/i;

/** Returns undefined if the text is invalid or repeats a config. An empty text gives an empty object. */
export function parseConfigs(text: string): Readonly<Record<string, string>> | undefined {
  if (text.trim() === '') return {};
  const configs = new Map<string, string>();
  for (const part of text.split(separator)) {
    const [, name, value = ''] = configPattern.exec(part) ?? [];
    if (name === undefined || configs.has(name)) return undefined;
    configs.set(name, value);
  }
  return Object.fromEntries(configs);
}

export function formatConfigs(configs: Readonly<Record<string, string>>): string {
  return Object.entries(configs)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ');
}
