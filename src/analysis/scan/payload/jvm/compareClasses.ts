/** Compares the declared class of a value with a class for which the code tests it. */
import { finalScalarPattern } from './builtinTypes.ts';
import { type ClassIndex, isLibraryType } from './classIndex.ts';
import { getBinaryName, type JvmClass } from './jvmClass.ts';
import { getSimpleName, type JvmType } from './jvmType.ts';

/**
 * `supertype`: every value passes the test. `unrelated`: no class of the workspace has both types.
 * `possible`: some values may pass, or the hierarchy is unknown.
 */
type ClassRelation = 'supertype' | 'unrelated' | 'possible';

export function compareClasses(
  declaredType: JvmType | undefined,
  testedType: JvmType,
  index: ClassIndex,
): ClassRelation {
  const declared = resolveClass(declaredType, index);
  const tested = resolveClass(testedType, index);
  if (tested === undefined) return 'possible';
  if (declared === undefined) return isFinalScalar(declaredType) ? 'unrelated' : 'possible';
  if (isSameClass(declared, tested)) return 'possible';
  if (listHierarchy(declared, index).some((ancestor) => isSameClass(ancestor, tested))) return 'supertype';
  if (mayExtend(tested, declared, index)) return 'possible';
  // The implementations of an abstract type can all be outside the workspace.
  if (index.listSubclasses(declared).length === 0) return 'possible';
  const hasCommonSubclass = index.listSubclasses(tested).some((child) => mayExtend(child, declared, index));
  return hasCommonSubclass ? 'possible' : 'unrelated';
}

/** No class of the workspace can extend these types of the JDK and Kotlin. */
function isFinalScalar(type: JvmType | undefined): boolean {
  return type !== undefined && finalScalarPattern.test(getSimpleName(type));
}

/** Returns the target for an alias. */
function resolveClass(type: JvmType | undefined, index: ClassIndex): JvmClass | undefined {
  const start = type && index.resolve(type);
  return start && listHierarchy(start, index).find(({ kind }) => kind !== 'alias');
}

function listHierarchy(start: JvmClass, index: ClassIndex): readonly JvmClass[] {
  return index.listAncestors({ declared: start, arguments: [] }).map(({ declared }) => declared);
}

/** Several modules can have a copy of a class. */
function isSameClass(first: JvmClass, second: JvmClass): boolean {
  return getBinaryName(first) === getBinaryName(second);
}

/** A parent that Eddy has not read may extend the base, unless it belongs to the JDK or a framework. */
function mayExtend(child: JvmClass, base: JvmClass, index: ClassIndex): boolean {
  const hierarchy = listHierarchy(child, index);
  if (hierarchy.some((ancestor) => isSameClass(ancestor, base))) return true;
  const parents = hierarchy.flatMap(({ superclass }) => superclass ?? []);
  // An interface cannot extend a class.
  if (base.kind === 'interface') parents.push(...hierarchy.flatMap(({ interfaces }) => interfaces));
  return parents.some((type) => {
    const parent = index.resolve(type);
    return parent === undefined ? !isLibraryType(type) : !hierarchy.includes(parent);
  });
}
