/** Settings as files write them, and as they are once placeholders are gone. Types only. */
import type { TextEncoding } from '../../base/decodeText.ts';

/** What a value is worth without its place. */
export type ClientSettings = ReadonlyMap<string, string>;

export interface SettingValue {
  readonly text: string;
  /** File and line, such as `application.yml:12`. */
  readonly where: string;
}

/**
 * One document of a file: Spring puts several into one. Of two settings with one key the later one counts.
 */
export type ConfigDocument = ReadonlyMap<string, SettingValue>;

export interface ConfigFile {
  /** Without the folder. */
  readonly name: string;
  readonly text: string;
  /** Nothing says which encoding it has: letters outside ASCII may be wrong. */
  readonly isGuessed?: boolean;
  readonly encoding?: TextEncoding;
}
