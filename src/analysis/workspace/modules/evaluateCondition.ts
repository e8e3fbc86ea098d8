/** Evaluates the Spring annotations that decide whether a bean exists. */
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { listValues, type MemberAnnotation } from './jvmMembers.ts';

export type Activation = 'active' | 'possible' | 'inactive';

/** Returns `active` for an annotation that is not a condition. */
export function evaluateCondition(
  annotation: MemberAnnotation,
  getSettings: () => ServiceSettings,
): Activation {
  const { name, attributes } = annotation;
  if (/^Conditional(?:OnExpression|OnBean)?$/.test(name)) return 'possible';
  if (!/^(?:Profile|ConditionalOn(?:Boolean)?Property)$/.test(name)) return 'active';
  if ([...attributes.values()].flat().includes(undefined)) return 'possible';
  if (name === 'Profile') return evaluateProfiles(listValues(annotation, 'value').join(), getSettings());
  return evaluateProperties(annotation, getSettings());
}

function evaluateProfiles(condition: string, settings: ServiceSettings): Activation {
  if (settings.matchesProfiles(condition)) return 'active';
  const mayMatch = [settings, ...settings.variants].some(
    (variant) => variant.matchesProfiles(condition) !== false,
  );
  return mayMatch ? 'possible' : 'inactive';
}

function evaluateProperties(annotation: MemberAnnotation, settings: ServiceSettings): Activation {
  const [prefix = ''] = listValues(annotation, 'prefix');
  const [expected = ''] = listValues(annotation, 'havingValue');
  let result: Activation = 'active';
  for (const name of listValues(annotation, 'name', 'value')) {
    const setting = settings.get(prefix.replace(/[^.]$/, '$&.') + name);
    if (setting === undefined) {
      if (!listValues(annotation, 'matchIfMissing').includes('true')) return 'inactive';
    } else if (setting.kind !== 'known') result = 'possible';
    else if (!matchesValue(setting.value.toLowerCase(), expected.toLowerCase())) return 'inactive';
  }
  return result;
}

function matchesValue(value: string, expected: string): boolean {
  return expected === '' ? value !== 'false' : value === expected;
}
