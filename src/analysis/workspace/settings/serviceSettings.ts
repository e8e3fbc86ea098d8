/**
 * The settings of one service, as it runs on a developer's machine with the profiles that its files activate.
 * Other ways to start it (a further profile, Compose, `.env.example`) are variants. A variant only fills in
 * a missing value, and the result is then inferred.
 */

import { type Placeholder, parsePlaceholder } from '../../../base/settings/parsePlaceholder.ts';
import { relaxKey } from '../../../base/settings/settingKeys.ts';
import { type Fact, getValue, type SourceLine } from '../model/fact.ts';
import { matchesProfiles } from './profiles.ts';

export interface Setting {
  /** The key as written, with dots instead of brackets. */
  readonly key: string;
  /** Undefined for a secret, and in an unreadable file. */
  readonly text: string | undefined;
  readonly source: SourceLine;
}

/** Settings by relaxed key. */
export interface SettingsDocument extends ReadonlyMap<string, Setting> {
  /** Set if the file is invalid or exceeds a limit. It may then override any key. */
  readonly unreadable?: SourceLine;
}

export interface SettingsSources {
  /** The last document has the highest precedence. */
  readonly documents: readonly SettingsDocument[];
  /** Variables, which override the documents. `APP_GROUP_ID` sets `app.group-id`. */
  readonly environment?: readonly SettingsDocument[];
  /** The variables of files such as `.env.example`. They apply only to a key without a value or default. */
  readonly examples?: readonly SettingsDocument[];
  /** The reference to a source that Eddy cannot read, such as a remote config server. */
  readonly unreadable?: SourceLine | undefined;
  /** The selected profiles. They are unknown if the build or the environment must select them. */
  readonly profiles?: readonly string[] | 'unknown';
  /** The selected Spring profiles, with the included ones and the members of their groups. */
  readonly activeProfiles?: ReadonlySet<string>;
  /** All profiles for which the application has settings. */
  readonly declaredProfiles?: ReadonlySet<string>;
  readonly listVariants?: () => readonly ServiceSettings[];
  /** Returns the value of Maven's `@name@`. */
  readonly getBuildProperty?: (name: string) => string | undefined;
  /** True if `${NAME:-default}` has the meaning that it has in a shell. */
  readonly hasShellDefaults?: boolean;
}

/** The number of placeholders that one value may still expand. */
interface Budget {
  remaining: number;
}

/** The limits for one value. They also end circular references. */
const maxPlaceholders = 200;
const maxValueLength = 20_000;
const variableName = /^[A-Z][A-Z\d_]*$/;
/** The keys whose values differ between runs or machines. */
const runtimeKey = /^random\.|^HOSTNAME$|^user\.name$/;
/** Matches `key` in `${key:default}`. */
const keyWithDefault = /(?<=\$\{)[^{}:]+(?=:)/g;
const developmentProfile = /^(?:dev|development|local)$/;

export class ServiceSettings {
  readonly #sources: SettingsSources;
  readonly #listOwners = new Map<string, SettingsDocument | undefined>();
  #variants: readonly ServiceSettings[] | undefined;

  constructor(sources: SettingsSources = { documents: [] }) {
    this.#sources = sources;
  }

  get variants(): readonly ServiceSettings[] {
    this.#variants ??= this.#sources.listVariants?.() ?? [];
    return this.#variants;
  }

  /** False if a source that Eddy cannot read may set further keys. */
  get isComplete(): boolean {
    const { unreadable, documents } = this.#sources;
    return unreadable === undefined && documents.every((document) => !document.unreadable);
  }

  /** Returns the settings that apply if the source that Eddy cannot read sets nothing. */
  withoutUnreadable(): ServiceSettings {
    return new ServiceSettings({
      ...this.#sources,
      unreadable: undefined,
      listVariants: () => this.variants,
    });
  }

  declaresProfile(name: string): boolean {
    return this.#sources.declaredProfiles?.has(name) ?? false;
  }

  /** Evaluates a Spring profile expression. Returns undefined if the active profiles are unknown. */
  matchesProfiles(condition: string): boolean | undefined {
    const { profiles, activeProfiles = new Set(['default']) } = this.#sources;
    return profiles === 'unknown' ? undefined : matchesProfiles(condition, activeProfiles);
  }

  /** Returns undefined if the key is certainly not set. The items of a list are separated by commas. */
  get(key: string): Fact<string> | undefined {
    return this.#combine((settings) => settings.#getOwn(key));
  }

  /** Replaces the placeholders in a text, such as `${a:${b:c}}-x`. */
  expand(text: string, source: SourceLine): Fact<string> {
    const read = (settings: ServiceSettings): Fact<string> => settings.#expandOwn(text, source);
    const fact = this.#combine(read) ?? { kind: 'unknown', source };
    // The value may come from a default, which a development profile overrides unless another is selected.
    const mayBeOverridden = fact.kind === 'known' && !this.#hasProfile();
    if (!mayBeOverridden) return fact;
    return inferFromVariants(this.#listDevelopmentOverrides(text).map(read)) ?? fact;
  }

  /** Returns the settings below a prefix, by the rest of their keys as written. '' selects all settings. */
  getBelow(prefix: string): ReadonlyMap<string, Fact<string>> {
    const start = prefix === '' ? '' : `${relaxKey(prefix).replace(/\.$/, '')}.`;
    const keys = new Map<string, string>();
    for (const settings of [...this.variants, this])
      for (const { key } of settings.list(start)) keys.set(relaxKey(key), key);
    const depth = start.split('.').length - 1;
    const facts = new Map<string, Fact<string>>();
    for (const key of keys.values()) {
      const fact = this.get(key);
      if (fact !== undefined && !this.#isInReplacedList(key))
        facts.set(key.split('.').slice(depth).join('.'), fact);
    }
    return facts;
  }

  /** Lists the unexpanded settings whose relaxed keys begin with `start`, including overridden ones. */
  list(start = ''): readonly Setting[] {
    const { documents, environment = [], examples = [] } = this.#sources;
    const found: Setting[] = [];
    for (const document of [...examples, ...documents, ...environment])
      for (const [key, setting] of document) if (key.startsWith(start)) found.push(setting);
    return found;
  }

  /** Lists the settings of a file that apply, because no readable setting overrides them. */
  listEffective(path: string): readonly Setting[] {
    return this.list().filter((setting) => {
      if (setting.source.path !== path || this.#isInReplacedList(setting.key)) return false;
      const winner = this.find(setting.key);
      // The text of a secret or of an unreadable file is unknown, so it does not count as an override.
      return winner === setting || winner?.text === undefined;
    });
  }

  /** Returns the unexpanded setting with the highest precedence. It ignores the variants. */
  find(key: string): Setting | undefined {
    const { documents, environment = [] } = this.#sources;
    return findSetting(key, documents, environment);
  }

  #findExample(key: string): Setting | undefined {
    const { examples } = this.#sources;
    return examples && findSetting(key, [], examples);
  }

  /** Lists are not merged: the document with the highest precedence supplies all items. */
  #isInReplacedList(key: string): boolean {
    const relaxed = relaxKey(key);
    const list = /^(.*?)\.\d+(?:\.|$)/.exec(relaxed)?.[1];
    if (list === undefined) return false;
    if (!this.#listOwners.has(list)) {
      const hasList = (document: SettingsDocument) =>
        [...document.keys()].some((other) => `${other}.`.startsWith(`${list}.0.`));
      this.#listOwners.set(list, this.#sources.documents.findLast(hasList));
    }
    return this.#listOwners.get(list)?.has(relaxed) === false;
  }

  #hasProfile(pattern = /./): boolean {
    const { profiles = [] } = this.#sources;
    return profiles !== 'unknown' && profiles.some((name) => pattern.test(name));
  }

  /**
   * Lists the development profiles that set a key for which the text uses its default. Developers select such
   * a profile in their IDE, so its value is more likely than the default.
   */
  #listDevelopmentOverrides(text: string): readonly ServiceSettings[] {
    const defaultedKeys = text.match(keyWithDefault)?.filter((key) => !this.find(key)) ?? [];
    // Avoid building the variants.
    if (defaultedKeys.length === 0) return [];
    return this.variants.filter(
      (other) => other.#hasProfile(developmentProfile) && defaultedKeys.some((key) => other.find(key)),
    );
  }

  /** Reads a value from these settings, and from the variants if these settings do not decide it. */
  #combine(read: (settings: ServiceSettings) => Fact<string> | undefined): Fact<string> | undefined {
    const own = read(this);
    const readVariants = (): readonly Fact<string>[] =>
      this.variants.flatMap((variant) => read(variant) ?? []);
    if (own === undefined) {
      // The files select a profile, so the service is not expected to start with another one.
      return this.#hasProfile() ? undefined : inferFromVariants(readVariants());
    }
    if (own.kind === 'unknown') {
      // A variant may define the placeholder that is missing here.
      return inferFromVariants(readVariants().filter(({ kind }) => kind !== 'unknown')) ?? own;
    }
    if (this.#sources.profiles !== 'unknown') return own;
    // Any profile may be active, so the value is certain only if no variant changes it.
    const others = readVariants();
    return others.every((other) => getValue(other) === own.value) ? own : inferFromVariants(others);
  }

  #getOwn(key: string): Fact<string> | undefined {
    const setting = this.find(key) ?? this.#findExample(key);
    if (setting !== undefined) return this.#expandOwn(setting.text, setting.source);
    return this.isComplete ? undefined : { kind: 'unknown', source: this.#sources.unreadable };
  }

  #expandOwn(text: string | undefined, source: SourceLine): Fact<string> {
    const value = this.#substitute(text, { remaining: maxPlaceholders });
    return value === undefined ? { kind: 'unknown', source } : { kind: 'known', value, source };
  }

  /** Replaces all placeholders. Returns undefined if one of them is unknown, or if a limit is reached. */
  #substitute(text: string | undefined, budget: Budget): string | undefined {
    if (text === undefined || text.length > maxValueLength) return undefined;
    const match = /\$\{|@([\w.-]+)@/.exec(text);
    if (match === null) return text;
    if (--budget.remaining < 0) return undefined;
    const { 0: opening, 1: property, index } = match;
    const placeholder = parsePlaceholder(text, index);
    const replacement = property
      ? this.#sources.getBuildProperty?.(property)
      : placeholder && this.#lookUpPlaceholder(placeholder, budget);
    if (replacement === undefined) return undefined;
    const end = placeholder?.end ?? index + opening.length;
    const parts = [replacement, text.slice(end)].map((part) => this.#substitute(part, budget));
    return parts.includes(undefined) ? undefined : text.slice(0, index) + parts.join('');
  }

  /** Returns the unexpanded text that replaces a placeholder, or undefined if it is unknown. */
  #lookUpPlaceholder(placeholder: Placeholder, budget: Budget): string | undefined {
    const key = this.#substitute(placeholder.key, budget);
    if (key === undefined || runtimeKey.test(key)) return undefined;
    const setting = this.find(key);
    if (setting !== undefined) return setting.text;
    const { fallback } = placeholder;
    if (fallback === undefined) return this.#findExample(key)?.text;
    // An unreadable source may set a key and so replace its default. It is assumed to set no variable.
    if (!this.isComplete && !variableName.test(key)) return undefined;
    return this.#sources.hasShellDefaults ? this.#readShellDefault(key, fallback) : fallback;
  }

  /** Evaluates the text after the colon as a shell does, for a variable that no file sets. */
  #readShellDefault(key: string, fallback: string): string | undefined {
    // `${NAME:?message}` has no default.
    if (fallback.startsWith('?')) return this.#findExample(key)?.text;
    // `${NAME:+text}` has its text only if the variable is set at run time.
    if (fallback.startsWith('+')) return undefined;
    return fallback.replace(/^-/, '');
  }
}

function findSetting(
  key: string,
  documents: readonly SettingsDocument[],
  environment: readonly SettingsDocument[],
): Setting | undefined {
  const relaxed = relaxKey(key.replaceAll(':', '.'));
  const variable = relaxed.replaceAll('.', '');
  const candidates = [
    ...documents.map((document) => findInDocument(document, relaxed)),
    ...environment.map((document) => document.get(variable) ?? document.get(relaxed)),
  ];
  // `port: ${PORT}` does not refer to itself.
  return candidates.findLast((setting) => setting && (setting.key === key || !variableName.test(key)));
}

function findInDocument(document: SettingsDocument, key: string): Setting | undefined {
  const source = document.unreadable;
  return source === undefined ? document.get(key) : { key, text: undefined, source };
}

/** Returns the value on which all variants agree, or an unknown fact. Returns undefined without any fact. */
function inferFromVariants(facts: readonly Fact<string>[]): Fact<string> | undefined {
  if (facts.length === 0) return undefined;
  const [value, ...others] = new Set(facts.map(getValue));
  if (value !== undefined && others.length === 0)
    return { kind: 'inferred', value, reason: 'inactive-profile' };
  return { kind: 'unknown', source: facts.find((fact) => fact.kind !== 'inferred')?.source };
}
