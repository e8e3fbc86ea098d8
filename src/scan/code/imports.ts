/**
 * Which file of a folder a name means that is used in another: by the imports that say so, or since both are
 * of one package. Languages differ in how they write a module, hardly in what it tells: the path of a file or
 * the name of a package, and at the end of it perhaps names within.
 */
import { nearestFiles } from '../../naming/services.ts';
import type { Family, Outline } from './outline.ts';
import type { Import } from './program.ts';

/** What there is to see from a file. */
export interface Viewpoint {
  readonly path: string;
  readonly family: Family;
  readonly package: string | undefined;
  readonly imports: readonly Import[];
}

/** The outlines of a folder. */
export interface Outlines {
  /** Files of the family that may declare the name. */
  declaring(name: string, family: Family): readonly Outline[];
  /** Files of the family that pass on what others declare. */
  passing(family: Family): readonly Outline[];
}

/** A file, and the name there of what is meant: `ORDERS`, or `Topics.ORDERS`. */
export interface Meant {
  readonly path: string;
  /** Empty where the name means the file itself, or its package: what follows it is declared there. */
  readonly names: readonly string[];
}

/** Exported names that stand for what a file exports without a name. */
const unnamed = 'default';
const sharesPackage: ReadonlySet<Family> = new Set(['jvm', 'go', 'csharp', 'php']);

/** @param next what follows the name: `ORDERS` in `Topics.ORDERS` */
export function meantBy(
  name: string,
  next: string | undefined,
  from: Viewpoint,
  outlines: Outlines,
): readonly Meant[] {
  const meant = from.imports.flatMap(({ module, local }) => {
    if (local === name && module === 'django.conf.settings') return djangoSettings(next, from, outlines);
    if (local === name) return importedBy(module, next, from, outlines);
    // A module whose names are all known here.
    return local === undefined ? declaredIn(partsOf(module, from), name, [name], from, outlines) : [];
  });
  const all = meant.length > 0 ? meant : besides(name, from, outlines);
  const seen = new Set<string>([from.path]);
  // Several services of a repository may have a module or a package of the same name.
  return nearestFiles(
    from.path,
    all.filter(({ path }) => !seen.has(path) && seen.add(path)),
  );
}

/** Django's `settings` object has the variables of `settings.py`, or of the files in a `settings` folder. */
function djangoSettings(name: string | undefined, from: Viewpoint, outlines: Outlines): readonly Meant[] {
  return outlines
    .declaring(name ?? '', from.family)
    .filter(({ module }) => module.slice(-2).includes('settings'))
    .map(({ path }) => ({ path, names: [] }));
}

/** Of the same package, or of a language whose names are known everywhere. */
function besides(name: string, from: Viewpoint, outlines: Outlines): readonly Meant[] {
  const isBeside = (other: Outline): boolean => {
    if (from.family === 'ruby') return true;
    if (!sharesPackage.has(from.family)) return false;
    if (from.family === 'go') return folderOf(other.path) === folderOf(from.path);
    const isAround = from.family === 'csharp' && from.package?.startsWith(`${other.package}.`) === true;
    return other.package === from.package || isAround;
  };
  const declaring = outlines.declaring(name, from.family);
  const beside = declaring.filter(isBeside);
  // C# may import namespaces for all files of a project at once.
  const found =
    beside.length === 0 && from.family === 'csharp' && declaring.length === 1 ? declaring : beside;
  return found.map(({ path }) => ({ path, names: [name] }));
}

/** The whole module, a name in it, or a member of such a name. */
function importedBy(
  module: string,
  next: string | undefined,
  from: Viewpoint,
  outlines: Outlines,
): readonly Meant[] {
  const parts = partsOf(module, from);
  const [last = '', owner = ''] = parts.toReversed();
  const found = [
    ...declaredIn(parts.slice(0, -1), last, [last], from, outlines),
    ...(next === undefined ? [] : declaredIn(parts, next, [], from, outlines)),
    ...declaredIn(parts.slice(0, -2), owner, [owner, last], from, outlines),
  ];
  if (found.length > 0 || from.family !== 'javascript') return found;
  return declaredIn(parts, unnamed, [unnamed], from, outlines);
}

function declaredIn(
  home: readonly string[],
  name: string,
  names: readonly string[],
  from: Viewpoint,
  outlines: Outlines,
): readonly Meant[] {
  if (home.length === 0) return [];
  const declaring = outlines.declaring(name, from.family);
  if (declaring.length === 0) return [];
  const barrels = outlines.passing(from.family).filter((barrel) => isFileOf(home, barrel));
  const homes = [home, ...barrels.flatMap(passedOnBy)];
  return declaring
    .filter((file) => homes.some((one) => isFileOf(one, file)))
    .map(({ path }) => ({ path, names }));
}

/** `index.ts` has what it exports from `topics.ts`: a module, or a name in one. */
function passedOnBy(barrel: Outline): readonly (readonly string[])[] {
  return barrel.passesOn.flatMap((module) => {
    const parts = partsOf(module, barrel);
    return [parts, parts.slice(0, -1)];
  });
}

/**
 * A module by its parts. One that is told from the file's own place begins with the folder, and is marked by
 * an empty part.
 */
function partsOf(module: string, { path, family }: Pick<Viewpoint, 'path' | 'family'>): readonly string[] {
  const here = folderOf(path);
  switch (family) {
    case 'go':
      return module.split('/');
    case 'javascript': {
      const parts = module.replace(/\.[cm]?[jt]sx?(?=$|\/)/, '').split('/');
      if (parts[0] === '.' || parts[0] === '..') return absolute(here, parts);
      return /^[@~#]$/.test(parts[0] ?? '') ? parts.slice(1) : parts;
    }
    case 'python': {
      const dots = /^\.*/.exec(module)?.[0].length ?? 0;
      const parts = module.slice(dots).split('.');
      return dots === 0 ? parts : absolute(here, [...Array<string>(dots - 1).fill('..'), ...parts]);
    }
    case 'rust':
      return module.split('::').filter((part) => !/^(?:crate|self|super)$/.test(part));
    default:
      return module.split(/[.\\:]+/).filter((part) => part !== '');
  }
}

function absolute(folder: string, parts: readonly string[]): readonly string[] {
  const whole = folder === '' ? [] : folder.split('/');
  for (const part of parts) {
    if (part === '..') whole.pop();
    else if (part !== '.' && part !== '') whole.push(part);
  }
  return ['', ...whole];
}

/** Whether the parts name the file, the folder whose main file it is, or its package. */
function isFileOf(parts: readonly string[], { module: file, family, package: package_ }: Outline): boolean {
  if (parts[0] === '') return parts.length === file.length + 1 && isEndOf(file, parts);
  if (family === 'go')
    return isEndOf(file.slice(0, -1), parts) && (file.length > 1 || package_ === parts.at(-1));
  if (package_ !== undefined) {
    const [wanted, own] = [parts.join('.'), package_.replaceAll('\\', '.')];
    // A nested class is imported through the top-level class, which is named like the file.
    return wanted === own || (family === 'jvm' && wanted === `${own}.${file.at(-1)}`);
  }
  return isEndOf(parts, file) || (family === 'javascript' && isInPackage(parts, file));
}

/** `@shop/topics` is a package of the same repository, in a folder of that name. */
function isInPackage(parts: readonly string[], file: readonly string[]): boolean {
  const [scope = '', name = ''] = parts;
  return scope.startsWith('@') && scope.length > 1 && parts.length === 2 && file.slice(0, -1).includes(name);
}

function isEndOf(end: readonly string[], whole: readonly string[]): boolean {
  if (end.length > whole.length) return false;
  return end.every((part, index) => part === whole[whole.length - end.length + index]);
}

function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
