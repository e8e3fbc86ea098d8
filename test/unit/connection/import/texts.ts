/** Settings without the places where they stand. */
import type { ClientSettings, ConfigDocument } from '../../../../src/connection/import/settings.ts';

export function toClientSettings(document: ConfigDocument): ClientSettings {
  return new Map([...document].map(([key, { text }]) => [key, text]));
}
