/**
 * The programs of a folder as they see each other. One that uses a name which another file declares is read together with that
 * file; what is not there yet is read, and the question asked again, since the search itself cannot wait.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Language } from '../naming/source/code/codeRecogniser.ts';
import { type FoundInProgram, findNames, type Question } from '../naming/source/code/findNames.ts';
import { type Meant, meantBy, type Viewpoint } from '../naming/source/code/imports.ts';
import {
  type Family,
  familyOf,
  mayExport,
  type Outline,
  outlineOf,
  typesAbove,
} from '../naming/source/code/outline.ts';
import { type Folder, Outside, type ReadFile } from '../naming/source/code/outside.ts';
import type { Program } from '../naming/source/code/program.ts';
import { readProgram } from '../naming/source/code/readProgram.ts';
import { Scopes } from '../naming/source/code/scopes.ts';
import { Values } from '../naming/source/code/values.ts';
import type { Wrapper } from '../naming/source/code/wrappers.ts';
import { recogniserOf } from '../naming/source/recognisers.ts';
import type { SyntaxTree } from '../naming/source/syntaxTree.ts';
import { decodeText } from '../text/decodeText.ts';
import type { Parser } from './grammars.ts';

/** A name leads from file to file at most so often. */
const mostRounds = 8;
/** Programs that are kept for the next file that needs them. */
const mostKept = 300;
const atAStretch = 64;
const unreadable: Program = { imports: [], declarations: new Map(), calls: [], structs: [] };

/** What other files of the folder say of one. */
export interface SaidByOthers {
  /** They use names that it declares. */
  readonly questions: readonly Question[];
  /** Modules that hold for all of its project. */
  readonly modules: readonly string[];
}

interface Outlined {
  readonly stamp: string;
  readonly outline: Outline | undefined;
}

export class FolderPrograms implements Folder {
  wrappers: ReadonlyMap<string, readonly Wrapper[]> = new Map();
  readonly #outlines = {
    declaring: (name: string, family: Family) => this.#declaring(`${family} ${name}`),
    passing: (family: Family) => this.#declaring(`${family} `),
  };
  readonly #folder: string;
  readonly #parser: Parser;
  #paths: readonly string[] = [];
  readonly #outlined = new Map<string, Outlined>();
  /** By family and name; undefined until somebody asks. */
  #byName: ReadonlyMap<string, readonly Outline[]> | undefined;
  readonly #programs = new Map<string, Program>();
  readonly #files = new Map<string, ReadFile>();
  /** What the question that is being answered has found missing, and the files that it has gone through. */
  #missing = new Set<string>();
  #areOutlinesMissing = false;
  readonly #asked = new Set<string>();
  /** Which files have looked for a name in others. */
  readonly #readers = new Map<string, Set<string>>();
  #lastSearch: Promise<unknown> | undefined;

  constructor(folder: string, parser: Parser) {
    this.#folder = folder;
    this.#parser = parser;
  }

  /**
   * Takes note of which files there are, and which of them are not as they were.
   * @returns the files whose names may be others since then, though they are as they were
   */
  begin(paths: readonly string[], changed: readonly string[]): ReadonlySet<string> {
    this.#paths = paths.filter((path) => familyOf(path) !== undefined);
    if (changed.length === 0) return new Set();
    this.#byName = undefined;
    this.#files.clear();
    const affected = new Set<string>();
    // Nobody has looked for anything yet.
    const waiting = this.#readers.size === 0 ? [] : [...changed];
    for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
      this.#programs.delete(path);
      const before = this.#outlined.get(path)?.outline?.names ?? [];
      for (const name of new Set([...before, ...(this.#outlineOf(path)?.names ?? [])])) {
        for (const reader of this.#readers.get(name) ?? []) {
          if (!affected.has(reader)) waiting.push(reader);
          affected.add(reader);
        }
      }
    }
    return affected;
  }

  meantBy(name: string, next: string | undefined, from: Viewpoint): readonly Meant[] {
    const imported = from.imports.filter(({ local }) => local === name);
    const names = imported.map(({ module }) => module.split(/[./\\:]+/).at(-1) ?? '');
    for (const one of new Set([name, next ?? name, ...names])) {
      const readers = this.#readers.get(one) ?? new Set();
      this.#readers.set(one, readers.add(from.path));
    }
    return meantBy(name, next, from, this.#outlines);
  }

  /** Texts are parsed at once, and searched in the order of the calls: what is found does not depend on who is faster. */
  find(path: string, text: string, language: Language, said: SaidByOthers): Promise<FoundInProgram> {
    const tree = this.#parser.parse(language.grammar, text);
    const found = Promise.allSettled([tree, this.#lastSearch]).then(async () =>
      this.#search(path, await tree, language, said),
    );
    this.#lastSearch = found;
    return found;
  }

  async #search(
    path: string,
    tree: SyntaxTree,
    language: Language,
    { questions, modules }: SaidByOthers,
  ): Promise<FoundInProgram> {
    const program = readProgram(tree, language.syntax);
    const whole = { ...program, imports: [...program.imports, ...modules.map((module) => ({ module }))] };
    const view = viewOf(path, whole);
    const found = await this.#answer(() => findNames(whole, language, { view, folder: this, questions }));
    const wrappers = found.wrappers
      .filter(({ owner, name }) => owner !== undefined || mayExport(name, path, tree.text))
      .map((wrapper) =>
        wrapper.owner === undefined ? wrapper : { ...wrapper, above: typesAbove(wrapper.owner, tree.text) },
      );
    return { ...found, wrappers };
  }

  read(path: string): ReadFile | undefined {
    this.#asked.add(path);
    const known = this.#files.get(path);
    if (known !== undefined) return known;
    const program = this.#programs.get(path);
    if (program === undefined) {
      this.#missing.add(path);
      return undefined;
    }
    const scopes = new Scopes(program);
    const values = new Values(scopes, new Outside(viewOf(path, program), scopes, this));
    const file = { path, program, scopes, values };
    this.#files.set(path, file);
    return file;
  }

  /** Files whose text matches what is looked for in them, in the order of the folder. */
  async mentioning(patternFor: (path: string) => RegExp | undefined): Promise<readonly string[]> {
    const found: string[] = [];
    for (const [index, path] of this.#paths.entries()) {
      if (index % atAStretch === 0) await setImmediate();
      if (patternFor(path)?.test(this.#textOf(path)) === true) found.push(path);
    }
    return found;
  }

  async #answer<T>(ask: () => T): Promise<T> {
    for (let round = 1; ; round += 1) {
      this.#missing = new Set();
      this.#areOutlinesMissing = false;
      this.#asked.clear();
      const answer = ask();
      const missing = this.#missing;
      if ((missing.size === 0 && !this.#areOutlinesMissing) || round === mostRounds) return answer;
      // They remember what they could not find.
      for (const file of this.#asked) this.#files.delete(file);
      if (this.#areOutlinesMissing) await this.#outline();
      for (const file of missing) await this.#load(file);
    }
  }

  async #load(path: string): Promise<void> {
    const language = recogniserOf(path)?.language;
    const text = this.#textOf(path);
    const program =
      language === undefined ? unreadable : await this.#parse(text, language).catch(() => unreadable);
    this.#programs.set(path, program);
    const [oldest] = this.#programs.keys();
    if (this.#programs.size <= mostKept || oldest === undefined) return;
    this.#programs.delete(oldest);
    this.#files.delete(oldest);
  }

  async #parse(text: string, { grammar, syntax }: Language): Promise<Program> {
    return readProgram(await this.#parser.parse(grammar, text), syntax);
  }

  #declaring(key: string): readonly Outline[] {
    if (this.#byName === undefined) this.#areOutlinesMissing = true;
    return this.#byName?.get(key) ?? [];
  }

  async #outline(): Promise<void> {
    const byName = new Map<string, Outline[]>();
    for (const [index, path] of this.#paths.entries()) {
      if (index % atAStretch === 0) await setImmediate();
      const outline = this.#outlineOf(path);
      if (outline === undefined) continue;
      const names = outline.passesOn.length === 0 ? outline.names : [...outline.names, ''];
      for (const name of names) {
        const key = `${outline.family} ${name}`;
        const same = byName.get(key);
        if (same === undefined) byName.set(key, [outline]);
        else same.push(outline);
      }
    }
    this.#byName = byName;
  }

  #outlineOf(path: string): Outline | undefined {
    const stamp = stampOf(join(this.#folder, path));
    const known = this.#outlined.get(path);
    if (known?.stamp === stamp) return known.outline;
    // A copy: a part of a text would keep all of it in memory.
    const outline = structuredClone(outlineOf(path, this.#textOf(path)));
    this.#outlined.set(path, { stamp, outline });
    return outline;
  }

  /** Nothing for what cannot be read: whoever looks through the folder says so. */
  #textOf(path: string): string {
    try {
      return decodeText(readFileSync(join(this.#folder, path)))?.text ?? '';
    } catch {
      return '';
    }
  }
}

/** Changes with the file; empty for one that is gone, or that nobody may look at. */
export function stampOf(file: string): string {
  try {
    const { size, mtimeMs } = statSync(file);
    return `${size} ${mtimeMs}`;
  } catch {
    return '';
  }
}

function viewOf(path: string, program: Program): Viewpoint {
  return { path, family: familyOf(path) ?? 'javascript', package: program.package, imports: program.imports };
}
