/**
 * What the files of a folder say of each other: they use names that another one declares, call functions that take a topic, and
 * tell the broker of a whole project. A file about which others say something else than before is to be looked at again.
 */
import type { FoundInProgram, Question } from '../naming/source/code/findNames.ts';
import { familyOf } from '../naming/source/code/outline.ts';
import { said } from '../naming/source/code/program.ts';
import type { Dialect } from '../naming/source/code/rules.ts';
import type { Wrapper } from '../naming/source/code/wrappers.ts';
import { recogniserOf } from '../naming/source/recognisers.ts';
import type { FolderPrograms, SaidByOthers } from './folderPrograms.ts';

/** What one file says of others. */
export type Sayings = Pick<FoundInProgram, 'elsewhere' | 'wrappers' | 'shared'>;

const nothing: readonly Question[] = [];

export class Hearsay {
  readonly #programs: FolderPrograms;
  #questions: ReadonlyMap<string, readonly Question[]> = new Map();
  /** Modules that hold below a folder, by that folder. */
  #shared: ReadonlyMap<string, ReadonlySet<string>> = new Map();
  #callerWords = callerWordsOf([]);
  #known: ReadonlyMap<string, Wrapper> = new Map();

  constructor(programs: FolderPrograms) {
    this.#programs = programs;
  }

  /** What others say of a file; undefined for nothing, which most files hear. */
  of(path: string, text: string): SaidByOthers | undefined {
    const questions = this.#questions.get(path) ?? nothing;
    const modules = this.#modulesFor(path, text);
    const isTold = questions.length > 0 || modules.length > 0 || this.#callerWords(path)?.test(text) === true;
    return isTold ? { questions, modules } : undefined;
  }

  /** Listens to all files. @returns the files about which something else is said than before */
  async listen(files: ReadonlyMap<string, Sayings>): Promise<ReadonlySet<string>> {
    return new Set([
      ...this.#hearQuestions(files),
      ...(await this.#hearShared(files)),
      ...(await this.#hearWrappers([...files.values()].flatMap(({ wrappers }) => wrappers))),
    ]);
  }

  #hearQuestions(files: ReadonlyMap<string, Sayings>): readonly string[] {
    const questions = new Map<string, Question[]>();
    for (const [asker, { elsewhere }] of files) {
      for (const { path, by } of elsewhere) {
        const question = { by, through: { name: said(by), path: asker } };
        const same = questions.get(path);
        if (same === undefined) questions.set(path, [question]);
        else same.push(question);
      }
    }
    const before = this.#questions;
    this.#questions = questions;
    const isOther = (path: string) =>
      JSON.stringify(before.get(path) ?? nothing) !== JSON.stringify(questions.get(path) ?? nothing);
    return [...new Set([...before.keys(), ...questions.keys()])].filter(isOther);
  }

  /** Functions that take a topic: who calls one that is new, or gone, is looked at again. */
  async #hearWrappers(wrappers: readonly Wrapper[]): Promise<readonly string[]> {
    const keyOf = ({ path, owner, above = [], name, parameter }: Wrapper) =>
      `${[owner ?? name, ...above].join('|')} ${owner}.${name} ${parameter.parameter?.index} ${path}`;
    const before = this.#known;
    const known = new Map(wrappers.map((wrapper) => [keyOf(wrapper), wrapper]));
    const changed = [...known, ...before].filter(([key]) => known.has(key) !== before.has(key));
    if (changed.length === 0) return [];
    const byName = new Map<string, Wrapper[]>();
    for (const wrapper of wrappers) byName.set(wrapper.name, [...(byName.get(wrapper.name) ?? []), wrapper]);
    this.#programs.wrappers = byName;
    this.#known = known;
    this.#callerWords = callerWordsOf(wrappers);
    return this.#programs.mentioning(callerWordsOf(changed.map(([, wrapper]) => wrapper)));
  }

  async #hearShared(files: ReadonlyMap<string, Sayings>): Promise<readonly string[]> {
    const shared = new Map<string, Set<string>>();
    for (const [path, sayings] of files) {
      for (const module of sayings.shared) {
        const folder = projectOf(path);
        shared.set(folder, (shared.get(folder) ?? new Set()).add(module));
      }
    }
    const before = this.#shared;
    this.#shared = shared;
    const isShared = (path: string) => [...shared.keys()].some((folder) => path.startsWith(folder));
    const others =
      shared.size === 0
        ? []
        : await this.#programs.mentioning((path) =>
            isShared(path) ? projectWideOf(path)?.others : undefined,
          );
    for (const folder of shared.keys())
      if (others.some((path) => path.startsWith(folder))) shared.delete(folder);
    const changed = [...new Set([...before.keys(), ...shared.keys()])].filter(
      (folder) => [...(before.get(folder) ?? [])].join() !== [...(shared.get(folder) ?? [])].join(),
    );
    if (changed.length === 0) return [];
    const isBelow = (path: string) => changed.some((folder) => path.startsWith(folder));
    return this.#programs.mentioning((path) => (isBelow(path) ? projectWideOf(path)?.gate : undefined));
  }

  #modulesFor(path: string, text: string): readonly string[] {
    if (this.#shared.size === 0) return [];
    if (projectWideOf(path)?.gate.test(text) !== true) return [];
    return [...this.#shared].flatMap(([folder, modules]) => (path.startsWith(folder) ? [...modules] : []));
  }
}

function projectWideOf(path: string): Dialect['projectWide'] {
  return recogniserOf(path)?.language?.projectWide;
}

/** The sources around a file, `apps/shop/src/`, which are one application; else its folder. */
function projectOf(path: string): string {
  return /^.*\bsrc\//.exec(path)?.[0] ?? path.slice(0, path.lastIndexOf('/') + 1);
}

/** What a file says that may call one of the wrappers in its own language. */
function callerWordsOf(wrappers: readonly Wrapper[]): (path: string) => RegExp | undefined {
  const families = new Set(wrappers.map(({ path }) => familyOf(path)));
  const patterns = new Map(
    Array.from(families, (family) => {
      const own = wrappers.filter(({ path }) => familyOf(path) === family);
      return [family, saysOneOf(own.flatMap(({ owner, name, above = [] }) => [owner ?? name, ...above]))];
    }),
  );
  return (path) => patterns.get(familyOf(path));
}

function saysOneOf(words: readonly string[]): RegExp | undefined {
  // C# leaves out the end of `SentToAttribute` where it uses one.
  const escaped = [...new Set(words)].map((word) =>
    word.replace(/[^\w]/g, '\\$&').replace(/Attribute$/, '(?:Attribute)?'),
  );
  return escaped.length === 0 ? undefined : new RegExp(`\\b(?:${escaped.join('|')})\\b`);
}
