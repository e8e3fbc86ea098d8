/** Reads the imports and top-level declarations of a Go file in gofmt's layout, without parsing it. */
import type { ModuleSource } from './moduleSources.ts';

interface GoOutline {
  readonly isMain: boolean;
  readonly imports: readonly string[];
  /** The functions, types and variables. */
  readonly names: readonly string[];
  /** Only the methods of types in other files. A method of an own type is reached through that type. */
  readonly methods: readonly string[];
  /** The exported names that follow a dot. */
  readonly selectors: ReadonlySet<string>;
}

const importLine = /^[ \t]*(?:import[ \t(]+)?(?:[\w.]+[ \t]+)?"([^"\n]+)"/gm;
const declaration = /^(?:func|type|var) (?:\((?:\w+ )?\*?(\w+)\b[^)\n]*\) )?(?!(?:init|_)\b)(\w+)/gm;

/** A record is replaced when its file changes, so later scans do not read unchanged files again. */
const outlinesByRecord = new WeakMap<object, GoOutline>();

export function readGoOutline(file: ModuleSource): GoOutline {
  const cached = outlinesByRecord.get(file.record);
  if (cached !== undefined) return cached;
  const text = file.readText();
  const [header = ''] = text.split(/^(?:func|type|var|const)\b/m, 1);
  const names = new Set<string>();
  const methods: string[] = [];
  for (const [, receiver, name = ''] of text.matchAll(declaration)) {
    if (receiver === undefined) names.add(name);
    else if (!names.has(receiver)) methods.push(name);
  }
  // A substring keeps its whole text in memory. The clone does not.
  const outline = structuredClone({
    isMain: /^package\s+main\b/m.test(header),
    imports: [...header.matchAll(importLine)].map(([, path = '']) => path),
    names: [...names],
    methods,
    selectors: new Set(text.match(/(?<=\.)[A-Z]\w*/g)),
  });
  outlinesByRecord.set(file.record, outline);
  return outline;
}
