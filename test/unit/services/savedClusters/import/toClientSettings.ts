/** Returns the settings of a document without their source locations. */
import type {
  ClientSettings,
  ConfigDocument,
} from '../../../../../src/services/savedClusters/import/settings.ts';

export function toClientSettings(document: ConfigDocument): ClientSettings {
  return new Map([...document].map(([key, { text }]) => [key, text]));
}
