/** The types for settings before and after their placeholders are resolved. */
import type { TextEncoding } from '../../../base/text/textEncoding.ts';

/** Setting values by key, without their source locations. */
export type ClientSettings = ReadonlyMap<string, string>;

export interface SettingValue {
  readonly text: string;
  /** File and line, such as `application.yml:12`. */
  readonly where: string;
}

/** One document of a file. Spring files can contain several. If a key is repeated, the last value wins. */
export type ConfigDocument = ReadonlyMap<string, SettingValue>;

export interface ConfigFile {
  /** The file name without its folder. */
  readonly name: string;
  readonly text: string;
  /** True if the file is not valid Unicode. */
  readonly isFallback?: boolean;
  readonly encoding?: TextEncoding;
}
